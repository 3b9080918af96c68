package io.github.raftns.e2e.applications;

import io.github.raftns.lab.comparison.BrokerPair;
import io.github.raftns.lab.comparison.Counts;
import io.github.raftns.lab.comparison.Traffic;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Holds the figures of one cell on one side.
 *
 * @param hadTraffic whether it read before the event, unless it had nothing to read, read what was sent after the event, and
 *     read from both brokers
 * @param skipped those lost messages after which a later one of their key was read
 * @param movedKeys the keys whose messages were stored on both brokers
 * @param copies the most copies that were stored for one send
 * @param copiedSends the sends of which more than one copy was stored
 * @param healthyDelayMillis the longest wait of a message on the healthy broker
 * @param affectedDelayMillis the same for the affected broker, without the time in which that did not run
 * @param recoveryMillis from the start of the event to the start of the last failed send
 */
record Outcome(
        boolean hadTraffic,
        Counts counts,
        int skipped,
        int movedKeys,
        int copies,
        int copiedSends,
        long healthyDelayMillis,
        long affectedDelayMillis,
        long recoveryMillis) {
    /** The default timeout of a remoting client's send. */
    private static final long SEND_TIMEOUT_MILLIS = 3_000;

    /** The application reads its clock before the client does, and a busy machine can come in between. */
    private static final long CLOCK_GAP_MAX_MILLIS = 200;

    private record Wait(boolean atHealthyBroker, long millis) {}

    /**
     * A skipped message waits until a later one of its key is read, and an unread one until now. So a side that loses
     * messages does not seem faster for it.
     */
    static Outcome of(Traffic traffic, Cell cell, Event event, Timeline timeline, long nowMillis) {
        Workload workload = cell.workload();
        Traffic counted = traffic.begunBetween(timeline.countFromMillis(), Long.MAX_VALUE);
        long affectedRunsFrom = event == Event.DRAIN ? 0 : timeline.eventEndMillis();
        Function<Send, Wait> waitOf = send -> {
            Optional<Receipt> read = traffic.firstReadOrNewer(send);
            boolean healthy = read.map(Receipt::broker).orElse(send.broker()).equals(BrokerPair.HEALTHY);
            long from = Math.max(send.endMillis(), healthy ? 0 : affectedRunsFrom);
            return new Wait(healthy, read.map(Receipt::millis).orElse(nowMillis) - from);
        };
        Map<Boolean, Long> longest = counted.acknowledged().stream()
                .map(waitOf)
                .collect(Collectors.partitioningBy(
                        Wait::atHealthyBroker, Collectors.reducing(0L, Wait::millis, Math::max)));
        Traffic retried = cell.client() == Client.GRPC ? counted : withoutRetriesAtTheTimeout(counted);
        Traffic stored = event.killsTheBroker() ? withoutSendsAtTheKill(retried, timeline) : retried;
        return new Outcome(
                hadTraffic(traffic, workload, timeline),
                traffic.countSince(
                        timeline.countFromMillis(), send -> waitOf.apply(send).millis()),
                (int) counted.lost().stream()
                        .flatMap(send -> traffic.firstReadOrNewer(send).stream())
                        .count(),
                workload.sendsByKey() ? traffic.movedKeys().size() : 0,
                stored.mostCopiesOfOneSend(),
                stored.copiedSends(),
                longest.get(true),
                longest.get(false),
                counted.failed().stream()
                        .mapToLong(send -> send.startMillis() - timeline.eventMillis())
                        .reduce(0, Math::max));
    }

    /** A remoting client retries a send that has timed out only if its clock still shows the same millisecond. */
    private static Traffic withoutRetriesAtTheTimeout(Traffic traffic) {
        Map<String, Long> starts =
                traffic.sends().stream().collect(Collectors.toMap(Send::id, Send::startMillis, Math::max));
        return new Traffic(
                traffic.sends(),
                traffic.receipts().stream()
                        .filter(receipt -> receipt.attempt().stream()
                                .map(attempt -> attempt.bornMillis() - starts.getOrDefault(receipt.id(), 0L))
                                .noneMatch(Outcome::isAtTheTimeout))
                        .toList());
    }

    private static boolean isAtTheTimeout(long millis) {
        return millis >= SEND_TIMEOUT_MILLIS - 2 && millis <= SEND_TIMEOUT_MILLIS + CLOCK_GAP_MAX_MILLIS;
    }

    /** Chance decides whether a broker has stored such a message before it died, and so whether a retry is a copy. */
    private static Traffic withoutSendsAtTheKill(Traffic traffic, Timeline timeline) {
        Set<String> ids = traffic.sends().stream()
                .filter(send -> send.startMillis() < timeline.eventMillis() + Timeline.EVENT_DELAY_MAX_MILLIS
                        && send.endMillis() >= timeline.eventMillis())
                .map(Send::id)
                .collect(Collectors.toSet());
        return traffic.where(send -> !ids.contains(send.id()));
    }

    private static boolean hadTraffic(Traffic traffic, Workload workload, Timeline timeline) {
        Set<String> read = traffic.firstReads().keySet();
        boolean before = traffic.receipts().stream().anyMatch(receipt -> receipt.millis() < timeline.eventMillis());
        boolean after = traffic.sends().stream()
                .anyMatch(send -> send.startMillis() > timeline.eventEndMillis() && read.contains(send.id()));
        return (before || workload.isNewGroup() || workload.startsInTheEvent())
                && after
                && traffic.receipts().stream().map(Receipt::broker).distinct().count() == 2;
    }

    int lost() {
        return counts.of(Counts.Kind.LOST);
    }

    /** Returns how many of the lost messages may still come to a consumer that reads its queues in order. */
    int unread() {
        return lost() - skipped;
    }
}
