package io.github.raftns.namesrv.broker.provisional;

/** Lists the values of {@code raft.withoutQuorum}, which says what a node does while it has no leader. */
public enum WithoutQuorum {
    /** It serves provisional routes, and closes its clients' connections once, since another node may have a leader. */
    AUTO,
    /**
     * It serves provisional routes, keeps its clients, denies unknown topics at once, and starts with a state of any
     * age.
     */
    FOLLOW_BROKERS,
    /** It serves the committed routes, and closes its clients' connections once. */
    KEEP_ROUTES;

    public boolean hasProvisionalRoutes() {
        return this != KEEP_ROUTES;
    }

    public boolean keepsClients() {
        return this == FOLLOW_BROKERS;
    }

    /** Returns whether an unknown topic gets {@code TOPIC_NOT_EXIST} before the brokers have registered again. */
    public boolean deniesTopicsAtOnce() {
        return this == FOLLOW_BROKERS;
    }

    public boolean startsWithStateOfAnyAge() {
        return this == FOLLOW_BROKERS;
    }
}
