package io.github.raftns.namesrv.liveness;

/**
 * Describes one broker's liveness to operators, as this node sees it.
 *
 * @param leaseLeftMillis on the leader, never below 0; -1 elsewhere
 * @param contactAgeMillis the age of the last heartbeat at this node (on the leader: at any node); -1 if none
 * @param contactNode the id of the node that received it; empty if none
 * @param path on the leader, where the broker has answered its probes
 * @param notes on the leader, what is wrong with the broker; otherwise empty
 */
public record BrokerLiveness(
        long leaseLeftMillis, long contactAgeMillis, String contactNode, ProbePath path, String notes) {}
