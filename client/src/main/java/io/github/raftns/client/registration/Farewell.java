package io.github.raftns.client.registration;

/** Says whether the cluster has confirmed that a broker was unregistered. */
public enum Farewell {
    /** Confirmed: the broker is in no route any more. */
    HEARD,
    /**
     * Not confirmed in time. The broker may stay in the routes until its heartbeat timeout passes or its address
     * refuses connections.
     */
    MAYBE_UNHEARD
}
