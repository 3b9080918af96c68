package io.github.raftns.namesrv.state.outcome;

import io.github.raftns.rpc.model.ClusterSetting;

/** Lists the reasons why a command can be refused. The number is part of the wire and log formats and never reused. */
public enum Refusal {
    /**
     * The broker has registered anew since, or is gone: the expiry, fence or unregister was meant for an older epoch.
     */
    STALE_EPOCH(1),
    /** A decision that the leader made in one term arrived in an entry of another term. */
    WRONG_TERM(2),
    /** The rows that a difference was computed from have changed. */
    BASE_MOVED(3),
    /** The id is held by another address that reports a later state version (a newer master epoch). */
    NEWER_STATE_VERSION(4),
    /** There is no such broker. */
    UNKNOWN_BROKER(5),
    /**
     * The request exceeds the size of a log entry or of a message between nodes, or a broker name would have too many
     * replicas.
     */
    TOO_LARGE(6),
    /**
     * The broker name or id is held by another broker, which still answers, or names are strict
     * ({@link ClusterSetting#STRICT_BROKER_NAMES}).
     */
    NAME_TAKEN(7),
    /** The state has reached {@code raft.tableBytesMax}, or the key-value items or the sessions are at their limit. */
    TABLE_FULL(8),
    /**
     * The session no longer exists, or the write's sequence is below its window, so it is unknown whether the write was
     * applied before.
     */
    SESSION_EXPIRED(9),
    /** The leader needs the whole registration, of which it was sent only a difference or an offer. */
    BODY_REQUIRED(10),
    /**
     * An unregistration or a new epoch may have overtaken the registration. If the broker still runs, its registration
     * is sent again.
     */
    OVERTAKEN(11),
    /** A leader of 0.7.0 has not proposed the request, because it needs a higher feature level than the cluster has. */
    FEATURE_LEVEL_TOO_LOW(12),
    /** The leader has not proposed the change of a cluster setting, because stored data relies on its present value. */
    SETTING_IN_USE(13);

    private final int number;

    Refusal(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }

    /** @throws IllegalArgumentException for a number that no release has used */
    public static Refusal of(int number) {
        for (Refusal refusal : values()) {
            if (refusal.number == number) {
                return refusal;
            }
        }
        throw new IllegalArgumentException("unknown refusal " + number);
    }
}
