package io.github.raftns.namesrv.http;

import java.util.Objects;

/**
 * Says whether clients should use this node and, if not, why. It is the body of {@code /readyz}.
 *
 * @param why empty when ready
 * @param role of the node in its cluster
 * @param leader id of the leader, empty when none is known
 */
public record Readiness(boolean ready, String why, String role, long term, String leader, long appliedIndex) {
    public Readiness {
        Objects.requireNonNull(why, "why");
        Objects.requireNonNull(role, "role");
        Objects.requireNonNull(leader, "leader");
    }

    String toJson() {
        return "{\"ready\":" + ready + ",\"why\":\"" + JsonText.escaped(why) + "\",\"role\":\"" + role + "\",\"term\":"
                + term + ",\"leader\":\"" + leader + "\",\"appliedIndex\":" + appliedIndex + "}";
    }
}
