package io.github.raftns.namesrv.simulation;

/** Checks after every entry that all nodes have the same state at the same log index. */
final class StateDigestInvariant implements Invariant {
    private final GroundTruth truth;

    StateDigestInvariant(GroundTruth truth) {
        this.truth = truth;
    }

    @Override
    public void applied(SimulatedNode node) {
        if (!truth.digestAt(node.applied()).equals(node.point().digest())) {
            throw new Violation(
                    "equal index means equal state",
                    "n" + node.number() + " has another state at index " + node.applied());
        }
    }
}
