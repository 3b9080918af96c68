package io.github.raftns.namesrv.liveness;

/**
 * What a node can say of one broker's liveness, for people.
 *
 * @param leaseLeftMillis on the leader, never below 0; -1 elsewhere
 * @param contactAgeMillis since this node (on the leader: any node) last heard from it; -1 = never
 * @param contactNode id of the node that heard it, empty when never
 * @param path on which the broker has answered this node, which leads
 * @param notes what is held against it now, in words; empty when nothing is, and elsewhere than on the leader
 */
public record BrokerLiveness(
        long leaseLeftMillis, long contactAgeMillis, String contactNode, ProbePath path, String notes) {}
