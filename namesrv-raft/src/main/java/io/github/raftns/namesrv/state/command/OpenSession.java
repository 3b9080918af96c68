package io.github.raftns.namesrv.state.command;

import io.github.raftns.namesrv.state.cluster.Membership;

/** Opens a session for writes that are to be applied once; the index of its entry names it. */
public record OpenSession() implements Command {
    @Override
    public int requiredLevel() {
        return Membership.FIRST_FEATURE_LEVEL;
    }
}
