package io.github.raftns.namesrv.liveness;

import io.github.raftns.rpc.model.Epoch;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What an office knew of one registration at its last tick, for people. Taken for everybody at each tick, so it is
 * told in words only when somebody asks. Immutable; any thread.
 *
 * @param deadlineNanos when its lease runs out, on the clock of this node
 * @param eviction the cause of one that is on its way
 * @param unanswered questions in a row without an answer
 */
record LivenessSnapshot(
        Epoch epoch,
        long deadlineNanos,
        ProbePath path,
        Optional<EvictionCause> eviction,
        boolean disconnected,
        int unanswered,
        boolean refusing,
        boolean contacted,
        boolean spared) {
    /** What is held against it; empty when nothing is. */
    String notes() {
        List<String> notes = new ArrayList<>();
        eviction.ifPresent(cause -> notes.add("verdict " + cause.name().toLowerCase(Locale.ROOT)));
        if (disconnected) {
            notes.add("channel closed");
        }
        if (unanswered > 0) {
            notes.add((refusing ? "refuses, " : "silent, ") + unanswered + " questions");
        }
        if (!contacted) {
            notes.add("unconfirmed");
        }
        if (spared) {
            notes.add("spared by the guard");
        }
        return String.join("; ", notes);
    }
}
