package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.broker.liveness.ProbePath;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.GroupView;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Checks that a killed broker whose connections were seen to close is removed within seconds, whichever node leads by
 * then. It applies only if all nodes have been running and connected since some time before the kill. It skips native
 * brokers, whose closed connections mean nothing.
 */
final class DisconnectDeadlineInvariant implements Invariant {
    /** The disconnect grace, a hearing, the tick before each, and a question that was under way. */
    private static final long SOON = 8 * EventScheduler.SECOND;

    /** A connection on which an answer was late or bad in that time says nothing when it closes. */
    private static final long WELL_SERVED = 7 * EventScheduler.SECOND;

    private final SimulatedCluster scene;
    private final NavigableSet<Long> leaderless = new TreeSet<>();
    private long disturbed;

    DisconnectDeadlineInvariant(SimulatedCluster scene) {
        this.scene = scene;
    }

    @Override
    public void second() {
        long now = scene.world().now();
        SimulatedNode leader = scene.raft().judge();
        if (scene.raft().slips() || scene.links().wereSlowSince(now - EventScheduler.SECOND)) {
            disturbed = now;
        } else if (leader == null) {
            leaderless.add(now);
        } else if (leader.liveness().selfPreservationOn()) {
            disturbed = now;
        } else {
            look(leader, now);
        }
    }

    private void look(SimulatedNode leader, long now) {
        for (GroupView group : scene.truth().view().groups()) {
            for (ReplicaRecord replica : group.replicas().values()) {
                look(leader, replica, now);
            }
        }
    }

    private void look(SimulatedNode leader, ReplicaRecord replica, long now) {
        SimulatedBroker broker = scene.truth().owner(replica.identity());
        long before = broker.since() - WELL_SERVED;
        boolean wasSeen = broker.state() == SimulatedBroker.State.DEAD
                && broker.wasConnectedAtItsEnd(replica.identity())
                && !broker.manner().isNative()
                && disturbed < before
                && leaderless.subSet(before, broker.since()).isEmpty() // else its registrations had no good answer
                && scene.nodes().stream().allMatch(node -> scene.exchangeSince(node, leader) <= before)
                && leader.liveness().describe(replica.key(), replica.epoch()).path() == ProbePath.ADDRESS;
        if (wasSeen && now > Math.max(broker.since(), leader.leaderSince()) + SOON) {
            throw new Violation(
                    "killed brokers leave within seconds",
                    replica.identity() + " was killed " + (now - broker.since()) / EventScheduler.MILLI
                            + " ms ago and is still registered; n" + leader.number() + ", leading for "
                            + (now - leader.leaderSince()) / EventScheduler.MILLI + " ms, says: "
                            + leader.liveness().describe(replica.key(), replica.epoch()));
        }
    }
}
