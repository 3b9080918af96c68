package io.github.raftns.namesrv.state.command;

import io.github.raftns.namesrv.state.cluster.Membership;
import java.util.Objects;

/**
 * Replaces the cluster's membership if {@code next} is the revision after the stored one. Proposing the stored
 * membership again changes nothing.
 */
public record ChangeMembership(Membership next) implements Command {
    public ChangeMembership {
        Objects.requireNonNull(next, "next");
    }
}
