package io.github.raftns.namesrv.simulation;

/**
 * Checks that the cluster recovers by itself and then stays idle: once all faults are healed, every running broker is
 * registered, none is fenced, and nothing is written to the log.
 */
final class SteadyStateInvariant implements Invariant {
    private final SimulatedCluster scene;
    private int entries = -1;

    SteadyStateInvariant(SimulatedCluster scene) {
        this.scene = scene;
    }

    @Override
    public void quiet() {
        if (entries < 0) {
            entries = scene.raft().entries().size();
            if (!scene.strangers().isEmpty()) {
                throw new Violation(
                        "running brokers are registered", scene.strangers() + " run, and the table does not show them");
            }
        } else if (entries != scene.raft().entries().size()) {
            throw new Violation(
                    "an idle cluster writes nothing",
                    "steady heartbeats wrote "
                            + scene.raft()
                                    .entries()
                                    .subList(entries, scene.raft().entries().size()));
        }
    }
}
