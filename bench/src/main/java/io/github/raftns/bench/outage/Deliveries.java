package io.github.raftns.bench.outage;

import io.github.raftns.bench.scenario.Value;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Counts what became of some sends.
 *
 * @param receipts by the id of the message, the earliest first
 * @param consumedTopics those that one group reads
 */
record Deliveries(List<Send> sends, Map<String, List<Receipt>> receipts, Set<String> consumedTopics) {
    double count(Predicate<Send> wanted) {
        return (double) sends.stream().filter(wanted).count();
    }

    double messages() {
        return count(this::isToBeRead);
    }

    double repeated() {
        return count(send ->
                isToBeRead(send) && receipts.getOrDefault(send.id(), List.of()).size() > 1);
    }

    double unread() {
        return count(send -> isToBeRead(send) && !receipts.containsKey(send.id()));
    }

    /** Returns the longest time in seconds from the end of a send to its first read. It is cut short if one is unread. */
    Value longestDelay(long nowMillis) {
        long millis = sends.stream()
                .filter(this::isToBeRead)
                .mapToLong(send -> (receipts.containsKey(send.id())
                                ? receipts.get(send.id()).get(0).millis()
                                : nowMillis)
                        - send.endMillis())
                .reduce(0, Math::max);
        return new Value(millis / 1e3, unread() > 0);
    }

    private boolean isToBeRead(Send send) {
        return !send.failed() && consumedTopics.contains(send.topic());
    }
}
