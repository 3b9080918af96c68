package io.github.raftns.namesrv.state.cluster;

import java.util.Locale;

/** Says whether a member takes part in elections and commits. */
public enum MemberRole {
    VOTER,
    /** Receives the log, serves lookups and forwards writes, but does not vote. Raft calls it a learner. */
    REPLICA;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
