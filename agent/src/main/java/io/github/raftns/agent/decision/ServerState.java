package io.github.raftns.agent.decision;

/** Says what the latest check found out about a NameServer. */
enum ServerState {
    /** No recent check has a result. */
    UNKNOWN,
    /** It refuses connections, or did not answer in time. */
    SILENT,
    /** It is a raftns node that answers, but whose routes may be out of date. */
    NO_LEADER,
    /** It answers, and cannot push routes: a stock NameServer or {@code ns proxy}. */
    STOCK,
    /** It is a raftns node in contact with a leader. */
    HAS_LEADER;

    boolean isGood() {
        return this == STOCK || this == HAS_LEADER;
    }

    boolean isNode() {
        return this == NO_LEADER || this == HAS_LEADER;
    }
}
