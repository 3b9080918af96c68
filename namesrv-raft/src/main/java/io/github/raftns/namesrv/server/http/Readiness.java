package io.github.raftns.namesrv.server.http;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.Objects;

/**
 * Says whether clients should use this node and, if not, why. It is the body of {@code /readyz}.
 *
 * @param why empty when ready, unless the node is ready only because no other can answer better
 * @param role of the node in its cluster
 * @param leader id of the leader, empty when none is known
 */
public record Readiness(boolean ready, String why, String role, long term, String leader, long appliedIndex) {
    public Readiness {
        Objects.requireNonNull(why, "why");
        Objects.requireNonNull(role, "role");
        Objects.requireNonNull(leader, "leader");
    }

    /** Returns whether the node is ready by itself, and not only because no other can answer better. */
    @JsonIgnore
    public boolean isFullyReady() {
        return ready && why.isEmpty();
    }
}
