package io.github.raftns.cli.command.compare;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.StockQueueOrder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Compares the order in which two routes list their queues, because a Go producer maps keys to queues in that order. A
 * mismatch counts as a difference if {@code raft.stockQueueOrder} would remove it. Otherwise it results from the stock
 * server's past registrations, in which stock servers also differ from each other, and is only a warning.
 */
final class QueueOrderCheck {

    private final HostPort stock;
    private final SortedSet<String> unmatchableTopics = new TreeSet<>();

    QueueOrderCheck(HostPort stock) {
        this.stock = stock;
    }

    /** Takes the broker names of each side's queues. Routes with different names are left to the other checks. */
    Optional<Difference> compare(String topic, List<String> atStock, List<String> here) {
        if (atStock.equals(here) || !Set.copyOf(atStock).equals(Set.copyOf(here))) {
            return Optional.empty();
        }
        if (!StockQueueOrder.isFollowedBy(atStock) || StockQueueOrder.isFollowedBy(here)) {
            unmatchableTopics.add(topic);
            return Optional.empty();
        }
        return Optional.of(new Difference(
                stock,
                Difference.Part.ROUTE,
                topic,
                "queue order",
                String.join(", ", atStock),
                String.join(", ", here),
                "stop Go producers, then set raft.stockQueueOrder=true"));
    }

    Optional<String> warning() {
        return unmatchableTopics.stream()
                .findFirst()
                .map(first -> stock + " lists the queues of " + first
                        + (unmatchableTopics.size() > 1 ? " and " + (unmatchableTopics.size() - 1) + " more" : "")
                        + " in an order that depends on its past registrations, so Go producers will map keys to other queues here;"
                        + " stop them and let the consumers catch up before you move them");
    }
}
