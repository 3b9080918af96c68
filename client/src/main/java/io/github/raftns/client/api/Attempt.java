package io.github.raftns.client.api;

import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.Objects;

/**
 * Describes one request of a call to one node, and its outcome.
 *
 * @param after from the start of the call to this outcome
 * @param outcome a text for people, such as {@code no answer within 1000 ms}
 */
public record Attempt(HostPort node, Duration after, String outcome) {
    public Attempt {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(after, "after");
        Objects.requireNonNull(outcome, "outcome");
    }

    @Override
    public String toString() {
        return node + " after " + after.toMillis() + " ms: " + outcome;
    }
}
