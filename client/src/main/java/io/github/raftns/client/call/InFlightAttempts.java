package io.github.raftns.client.call;

import io.github.raftns.client.api.NodeHealth;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Holds the attempts of one call that have no outcome yet, in the order of sending. Guarded by the call. */
final class InFlightAttempts {
    private final List<PendingAttempt> all = new ArrayList<>(2);

    void add(PendingAttempt sent) {
        all.add(sent);
    }

    void remove(PendingAttempt ended) {
        all.remove(ended);
    }

    /** Removes the answered attempt, and returns those that were sent before it. */
    List<PendingAttempt> before(PendingAttempt answered) {
        int place = all.indexOf(answered);
        all.remove(place);
        return place == 0 ? List.of() : List.copyOf(all.subList(0, place));
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** Whether one of the nodes still has time to answer. */
    boolean isAwaited() {
        for (PendingAttempt each : all) {
            if (!each.isOverdue()) {
                return true;
            }
        }
        return false;
    }

    /** Whether all attempts are on nodes that are known to be unresponsive. */
    boolean isStuck() {
        for (PendingAttempt each : all) {
            if (each.node.health().isBetterThan(NodeHealth.SILENT)) {
                return false;
            }
        }
        return true;
    }

    /** Marks the attempt as overdue. Returns false if it already was, or has ended. */
    boolean markOverdue(PendingAttempt late) {
        return all.contains(late) && late.markOverdue();
    }

    /** Marks and returns the attempts that have become overdue since the last check. */
    List<PendingAttempt> overdue(long now) {
        List<PendingAttempt> late = List.of();
        for (PendingAttempt each : all) {
            if (each.becomesOverdue(now)) {
                late = late.isEmpty() ? new ArrayList<>(2) : late;
                late.add(each);
            }
        }
        return late;
    }

    void forEach(Consumer<PendingAttempt> action) {
        all.forEach(action);
    }
}
