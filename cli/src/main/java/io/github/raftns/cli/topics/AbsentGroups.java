package io.github.raftns.cli.topics;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the subscriptions that have not been read for long, for {@code --absent-for}. A consumer behind a proxy is not
 * connected to the broker, so a subscription whose offsets have moved since the first count is never absent.
 */
final class AbsentGroups {
    private final Duration age;
    private Optional<Map<Subscription, Map<Integer, Long>>> firstOffsets = Optional.empty();

    AbsentGroups(Duration age) {
        this.age = age;
    }

    /**
     * Returns the remainders to leave out: all those of a group that is gone, and those of a running group in a topic
     * that it no longer reads.
     *
     * @param longestWait gives the age of a subscription's oldest unread message
     */
    Set<Remainder> among(List<Remainder> all, BacklogFacts facts, Function<Subscription, Duration> longestWait) {
        Map<Subscription, Map<Integer, Long>> offsets = facts.consumers().offsets();
        Map<Subscription, Map<Integer, Long>> first = firstOffsets.orElse(offsets);
        firstOffsets = Optional.of(first);
        Set<Subscription> reading = offsets.keySet().stream()
                .filter(each -> !offsets.get(each).equals(first.get(each)))
                .collect(Collectors.toCollection(HashSet::new));
        Set<String> running = reading.stream().map(Subscription::group).collect(Collectors.toCollection(HashSet::new));
        running.addAll(facts.connected().keySet());

        List<Remainder> ofGroups =
                all.stream().filter(Remainder::belongsToItsGroup).toList();
        Set<Remainder> absent = new HashSet<>();
        Set<String> gone = new HashSet<>();
        for (Remainder each : ofGroups) {
            Subscription subscription = new Subscription(each.topic(), each.group());
            boolean isRunning = running.contains(each.group());
            Broker.Members members = facts.connected().get(each.group());
            boolean isRead = reading.contains(subscription)
                    || (members == null ? isRunning && subscription.isOfRetries() : members.mayRead(subscription));
            if (each.messages() > 0
                    && !isRead
                    && !gone.contains(each.group())
                    && longestWait.apply(subscription).compareTo(age) > 0) {
                absent.add(each);
                if (!isRunning) {
                    gone.add(each.group());
                }
            }
        }
        ofGroups.stream().filter(each -> gone.contains(each.group())).forEach(absent::add);
        return absent;
    }
}
