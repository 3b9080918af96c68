package io.github.raftns.client.call;

import io.github.raftns.client.api.Standing;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The requests of one call that have no outcome yet, in the order in which they were sent. Guarded by the call. */
final class InFlightAttempts {
    private final List<PendingAttempt> all = new ArrayList<>(2);

    void add(PendingAttempt sent) {
        all.add(sent);
    }

    void remove(PendingAttempt ended) {
        all.remove(ended);
    }

    /** Removes it as well. @return those that were sent before it */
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

    /** Whether every node that has it is known to owe answers. */
    boolean isStuck() {
        for (PendingAttempt each : all) {
            if (each.node.standing().isBetterThan(Standing.SILENT)) {
                return false;
            }
        }
        return true;
    }

    /** It has had its time. @return false when it had before, or has ended */
    boolean passOver(PendingAttempt late) {
        return all.contains(late) && late.passOver();
    }

    /** Those that have become overdue since the last look. */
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

    void forEach(Consumer<PendingAttempt> look) {
        all.forEach(look);
    }
}
