package io.github.raftns.lab.comparison;

import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.StockApplication;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Counts what became of some sends at the consumers of one group. Messages have an order if their ids are
 * {@code KEY:NUMBER}.
 *
 * @param receipts in the order of delivery; they may include other messages
 */
public record Traffic(List<Send> sends, List<Receipt> receipts) {
    /** A broker may hold a pull for 5 s too long. A consumer that waits for its own timer or timeout needs 20 s or more. */
    public static final Duration LATE_AFTER = Duration.ofSeconds(10);

    private static final Pattern KEY_AND_NUMBER = Pattern.compile("(.+):(\\d+)");

    /** Takes what these applications have reported so far. */
    public static Traffic of(StockApplication producer, StockApplication... consumers) {
        return new Traffic(
                producer.sends(),
                Stream.of(consumers)
                        .flatMap(consumer -> consumer.receipts().stream())
                        .sorted(Comparator.comparingLong(Receipt::millis))
                        .toList());
    }

    /** Takes what one application has sent to a topic and read from it so far. */
    public static Traffic ofTopic(StockApplication application, String topic) {
        return new Traffic(
                application.sends().stream()
                        .filter(send -> send.topic().equals(topic))
                        .toList(),
                application.receipts().stream()
                        .filter(read -> read.topic().equals(topic))
                        .toList());
    }

    /** Keeps only these sends. */
    public Traffic where(Predicate<Send> wanted) {
        return new Traffic(select(wanted), receipts);
    }

    public Traffic begunBetween(long fromMillis, long untilMillis) {
        return where(send -> send.startMillis() >= fromMillis && send.startMillis() < untilMillis);
    }

    public List<Send> select(Predicate<Send> wanted) {
        return sends.stream().filter(wanted).toList();
    }

    public List<Send> acknowledged() {
        return select(send -> !send.failed());
    }

    public List<Send> failed() {
        return select(Send::failed);
    }

    public List<Send> slow() {
        return select(Send::isSlow);
    }

    /** Returns the acknowledged sends whose messages have not been read so far. */
    public List<Send> lost() {
        Map<String, Receipt> read = firstReads();
        return select(send -> !send.failed() && !read.containsKey(send.id()));
    }

    /** Returns the second delivery of each acknowledged message that was read more than once. */
    public List<Receipt> repeated() {
        Map<String, Integer> deliveries = new HashMap<>();
        return ofAcknowledged(receipt -> deliveries.merge(receipt.id(), 1, Integer::sum) == 2);
    }

    /** Returns the deliveries that came after one of a newer message of their key, which may be repeated ones. */
    public List<Receipt> reordered() {
        Map<String, Long> newest = new HashMap<>();
        return ofAcknowledged(receipt -> Position.of(receipt.id())
                .filter(at -> newest.merge(at.key(), at.number(), Math::max) > at.number())
                .isPresent());
    }

    /** Returns the keys whose messages were read from more than one broker. */
    public Set<String> movedKeys() {
        Map<String, String> firstBrokers = new HashMap<>();
        Set<String> moved = new TreeSet<>();
        for (Receipt receipt : receipts) {
            Position.of(receipt.id())
                    .map(Position::key)
                    .filter(key -> !firstBrokers
                            .computeIfAbsent(key, _ -> receipt.broker())
                            .equals(receipt.broker()))
                    .ifPresent(moved::add);
        }
        return moved;
    }

    /**
     * Returns the most copies that the brokers have stored for one send, whether it has failed or not. Only a client's own
     * retries make such copies. A redelivery is none, and an application that repeats a message makes another send.
     */
    public int mostCopiesOfOneSend() {
        return copiesOfEachSend().max().orElse(0);
    }

    /** Counts the sends that have more than one such copy. */
    public int copiedSends() {
        return (int) copiesOfEachSend().filter(copies -> copies > 1).count();
    }

    private IntStream copiesOfEachSend() {
        Set<String> ids = sends.stream().map(Send::id).collect(Collectors.toSet());
        Map<String, Set<String>> copies = new HashMap<>();
        for (Receipt receipt : receipts) {
            receipt.attempt()
                    .filter(_ -> ids.contains(receipt.id()))
                    .ifPresent(attempt -> copies.computeIfAbsent(attempt.messageId(), _ -> new HashSet<>())
                            .add(receipt.broker() + " " + attempt.bornMillis()));
        }
        return copies.values().stream().mapToInt(Set::size);
    }

    /** The condition sees all receipts, in their order. */
    private List<Receipt> ofAcknowledged(Predicate<Receipt> condition) {
        Set<String> ids = acknowledged().stream().map(Send::id).collect(Collectors.toSet());
        List<Receipt> found = new ArrayList<>();
        for (Receipt receipt : receipts) {
            if (condition.test(receipt) && ids.contains(receipt.id())) {
                found.add(receipt);
            }
        }
        return found;
    }

    /** Returns the first delivery of each message, by its id. */
    public Map<String, Receipt> firstReads() {
        return receipts.stream()
                .collect(Collectors.toMap(Receipt::id, receipt -> receipt, (earlier, later) -> earlier));
    }

    /** Returns the first delivery of this message, or else that of a newer one of its key, which shows that it was skipped. */
    public Optional<Receipt> firstReadOrNewer(Send send) {
        Optional<Position> sent = Position.of(send.id());
        return receipts.stream()
                .filter(receipt -> receipt.id().equals(send.id()))
                .findFirst()
                .or(() -> receipts.stream()
                        .filter(receipt -> Position.of(receipt.id())
                                .filter(read -> sent.filter(read::isNewerThan).isPresent())
                                .isPresent())
                        .findFirst());
    }

    /** Returns the longest time from the end of a send to its first read. An unread message waits until now. */
    public long longestDelayMillis(long nowMillis) {
        Map<String, Receipt> read = firstReads();
        return acknowledged().stream()
                .mapToLong(send ->
                        (read.containsKey(send.id()) ? read.get(send.id()).millis() : nowMillis) - send.endMillis())
                .reduce(0, Math::max);
    }

    /**
     * Counts the sends that began since that time, and the deliveries since then.
     *
     * @param delayMillis for how long the message of an acknowledged send has waited although it could have been read
     */
    public Counts countSince(long millis, ToLongFunction<Send> delayMillis) {
        Traffic recent = begunBetween(millis, Long.MAX_VALUE);
        ToIntFunction<List<Receipt>> recently = found -> (int)
                found.stream().filter(receipt -> receipt.millis() >= millis).count();
        return new Counts(
                recent.acknowledged().size(),
                Map.of(
                        Counts.Kind.FAILED, recent.failed().size(),
                        Counts.Kind.SLOW, recent.slow().size(),
                        Counts.Kind.LOST, recent.lost().size(),
                        Counts.Kind.REPEATED, recently.applyAsInt(repeated()),
                        Counts.Kind.REORDERED, recently.applyAsInt(reordered()),
                        Counts.Kind.LATE,
                                recent.select(send ->
                                                !send.failed() && delayMillis.applyAsLong(send) > LATE_AFTER.toMillis())
                                        .size()));
    }

    private record Position(String key, long number) {
        static Optional<Position> of(String id) {
            return Optional.of(KEY_AND_NUMBER.matcher(id))
                    .filter(Matcher::matches)
                    .map(parts -> new Position(parts.group(1), Long.parseLong(parts.group(2))));
        }

        boolean isNewerThan(Position other) {
            return key.equals(other.key) && number > other.number;
        }
    }
}
