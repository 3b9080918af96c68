package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;

/** Checks that the leader has queried every other node, reachable or not, before it proposes an eviction. */
final class PeerQueryInvariant implements Invariant {
    /**
     * How long before an eviction its query may have been sent. Only time in which the leader ran counts. It covers the
     * query, the rest of the broker's silence, and two read indexes.
     */
    private static final long LATELY = 5 * EventScheduler.SECOND;

    private final SimulatedCluster scene;

    PeerQueryInvariant(SimulatedCluster scene) {
        this.scene = scene;
    }

    @Override
    public void proposed(SimulatedNode node, Command command) {
        if (command instanceof ExpireBroker eviction) {
            wereAsked(node, eviction.broker(), eviction.epoch());
        } else if (command instanceof FenceBroker eviction) {
            wereAsked(node, eviction.broker(), eviction.epoch());
        }
    }

    private void wereAsked(SimulatedNode leader, BrokerKey broker, Epoch epoch) {
        for (SimulatedNode member : scene.nodes()) {
            long asked = scene.truth().lastAsked(leader, member.member(), broker, epoch);
            if (member != leader && (asked < 0 || leader.ranAsLeader(asked) > LATELY)) {
                throw new Violation(
                        "peers are queried before an eviction",
                        "n" + leader.number() + " judges " + broker + " and has not asked n" + member.number());
            }
        }
    }
}
