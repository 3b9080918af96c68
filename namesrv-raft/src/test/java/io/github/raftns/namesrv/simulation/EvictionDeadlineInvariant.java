package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that a dead broker is removed within its timeout plus two seconds, and a hung one fenced within twelve. The
 * time counts from the latest of its last contact, the start of the leadership, and the end of whatever kept the leader
 * from deciding. Lost messages between nodes may add three seconds.
 */
final class EvictionDeadlineInvariant implements Invariant {
    private static final long SLACK = 2_700 * EventScheduler.MILLI;
    private static final long HIDDEN = 13 * EventScheduler.SECOND;
    /** For questions that are lost between nodes, and asked again, or that take long. */
    private static final long LOST = 3 * EventScheduler.SECOND;

    private record Registered(BrokerKey broker, Epoch epoch) {}

    private final SimulatedCluster scene;
    private final Map<Registered, Long> provenSince = new HashMap<>();
    private long judgesSince;

    EvictionDeadlineInvariant(SimulatedCluster scene) {
        this.scene = scene;
    }

    @Override
    public void second() {
        long now = scene.world().now();
        SimulatedNode leader = scene.raft().judge();
        if (leader == null || leader.liveness().selfPreservationOn()) {
            judgesSince = now;
            provenSince.clear();
            return;
        }
        long base = Math.max(judgesSince, Math.max(leader.leaderSince(), leader.resumedAt()));
        for (GroupView group : scene.truth().view().groups()) {
            for (ReplicaRecord replica : group.replicas().values()) {
                look(leader, replica, base, now);
            }
        }
    }

    /** Whether its silence can be noticed: on a path that has answered the leader, and that is still there. */
    private static boolean isAsked(SimulatedNode leader, ReplicaRecord replica, SimulatedBroker broker) {
        return switch (leader.liveness()
                .describe(replica.key(), replica.epoch())
                .path()) {
            case NONE, LOGGED, SHARED -> false;
            case ADDRESS -> true;
            case CHANNEL -> broker.hasChannelAt(leader, replica.identity());
        };
    }

    private long lost(long now) {
        boolean lately = scene.links().isLossy()
                || now < scene.links().lossChangedAt() + LOST
                || scene.raft().slips()
                || scene.links().wereSlowSince(now - LOST);
        return lately ? LOST : 0;
    }

    private void look(SimulatedNode leader, ReplicaRecord replica, long base, long now) {
        SimulatedBroker broker = scene.truth().owner(replica.identity());
        boolean present = broker.identities().contains(replica.identity());
        Registered registered = new Registered(replica.key(), replica.epoch());
        if (isAsked(leader, replica, broker)) {
            provenSince.putIfAbsent(registered, now);
        } else {
            provenSince.remove(registered);
        }
        if (present && broker.state() == SimulatedBroker.State.RUNNING) {
            return;
        }
        long from = Math.max(base, Math.max(broker.since(), scene.truth().echo(replica.key())));
        for (GroundTruth.Sign sign : scene.truth().signs(replica.key())) {
            from = Math.max(from, sign.at());
        }
        long timeout = SimulatedCluster.timeout(replica);
        if (now > from + timeout + SLACK + lost(now)) {
            throw new Violation(
                    "dead and hung brokers leave in time",
                    replica.identity() + " is " + broker.state() + " and still registered, "
                            + (now - from) / EventScheduler.MILLI
                            + " ms after its last sign; n" + leader.number() + " says: "
                            + leader.liveness().describe(replica.key(), replica.epoch()));
        }
        Long proven = provenSince.get(registered);
        if (present && proven != null && !replica.isFenced() && now > Math.max(from, proven) + HIDDEN + lost(now)) {
            throw new Violation(
                    "dead and hung brokers leave in time",
                    replica.identity() + " is " + broker.state() + " and not fenced, "
                            + (now - from) / EventScheduler.MILLI
                            + " ms after its last sign; n" + leader.number() + " says: "
                            + leader.liveness().describe(replica.key(), replica.epoch()));
        }
    }
}
