package io.github.raftns.namesrv.simulation.failover;

/** Says which replicas must have a message before a modelled master acknowledges it. */
public enum Acknowledgement {
    /**
     * {@code allAckInSyncStateSet} in 5.3.3, which waits for a slave until the controller has dropped it from the set.
     */
    ALL_IN_SYNC,
    /** {@code allAckInSyncStateSet} in 5.5, which stops waiting for a slave as soon as that disconnects. */
    ALL_CONNECTED,
    /** {@code inSyncReplicas=2} in a group of three. */
    TWO_OF_THREE,
    /** RocketMQ's default. */
    MASTER_ALONE
}
