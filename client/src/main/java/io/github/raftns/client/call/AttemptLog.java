package io.github.raftns.client.call;

import io.github.raftns.client.api.Attempt;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Records the outcomes of a call's failed attempts, for its error message. It is guarded by the call, and most calls
 * never write to it.
 */
final class AttemptLog {
    /** Later outcomes are dropped; the first ones explain most. */
    private static final int ENTRIES_MAX = 32;

    private List<Attempt> attempts = List.of();

    /** Records an outcome, unless the same node has had it before. */
    void note(HostPort node, Duration after, String outcome) {
        for (Attempt known : attempts) {
            if (known.node().equals(node) && known.outcome().equals(outcome)) {
                return;
            }
        }
        if (attempts.isEmpty()) {
            attempts = new ArrayList<>(4);
        }
        if (attempts.size() < ENTRIES_MAX) {
            attempts.add(new Attempt(node, after, outcome));
        }
    }

    List<Attempt> attempts() {
        return attempts;
    }
}
