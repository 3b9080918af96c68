package io.github.raftns.namesrv.broker.liveness;

/**
 * Describes one broker's liveness to operators, as this node sees it.
 *
 * @param leaseLeftMillis on the leader, never below 0; -1 elsewhere
 * @param contactAgeMillis the age of the last heartbeat at this node (on the leader: at any node); -1 if none
 * @param contactNode the id of the node that received it; empty if none
 * @param path on the leader, where it probes the broker, or why it does not
 * @param notes on the leader, what is wrong with the broker; otherwise empty
 */
public record BrokerLiveness(
        long leaseLeftMillis, long contactAgeMillis, String contactNode, ProbePath path, String notes) {
    /** Whether the broker's own address has answered the leader's probes. */
    public boolean isAddressProven() {
        return path == ProbePath.ADDRESS || path == ProbePath.LOGGED;
    }

    /** On the leader, why the broker cannot be fenced if it hangs; empty if it can, and on other nodes. */
    public String noFenceReason() {
        return leaseLeftMillis < 0
                ? ""
                : switch (path) {
                    case ADDRESS, CHANNEL -> "";
                    case NONE -> "its address has not answered a probe yet";
                    case LOGGED -> "it would log every probe (ACL or enforced TLS)";
                    case SHARED -> "another broker has the same address";
                };
    }
}
