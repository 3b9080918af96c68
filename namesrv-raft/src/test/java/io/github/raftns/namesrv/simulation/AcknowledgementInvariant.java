package io.github.raftns.namesrv.simulation;

import io.github.raftns.rpc.model.BrokerIdentity;

/**
 * Checks that acknowledgements are true. An acknowledged registration was in the state at that moment, and an
 * acknowledged unregistration is not undone by a registration that the node still held when it read it. Those that were
 * already on their way to the leader are left to {@link LateRegistrationInvariant}. Replies from provisional
 * routes promise neither.
 */
final class AcknowledgementInvariant implements Invariant {
    private static final long GONE_AFTER = 10 * EventScheduler.SECOND;

    private final SimulatedCluster scene;
    private long ableSince;

    AcknowledgementInvariant(SimulatedCluster scene) {
        this.scene = scene;
    }

    @Override
    public void second() {
        if (!scene.truth().answersContradicted().isEmpty()) {
            throw new Violation("answers", scene.truth().answersContradicted().get(0));
        }
        long now = scene.world().now();
        if (scene.raft().judge() == null) {
            ableSince = now;
        }
        scene.truth().left().forEach((identity, at) -> {
            if (now > Math.max(at, ableSince) + GONE_AFTER
                    && isRegistered(identity)
                    && !scene.truth().registrationWasOnItsWay(identity)) {
                throw new Violation(
                        "an acknowledged unregistration holds",
                        identity + " unregistered, was acknowledged, ended, and is registered again");
            }
        });
    }

    private boolean isRegistered(BrokerIdentity identity) {
        var replica = scene.truth().view().replica(identity.key());
        return replica != null && replica.identity().equals(identity);
    }
}
