package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import java.util.List;

/** Holds all parts of one run, and answers the invariants' queries about their current state. */
record SimulatedCluster(
        EventScheduler world,
        SimulatedNetwork links,
        SimulatedRaft raft,
        List<SimulatedNode> nodes,
        GroundTruth truth) {
    /** A contact at a member is known to the leader after this time at the latest, by a report or by asking. */
    private static final long KNOWN_AFTER = 1_750 * EventScheduler.MILLI;

    static final long NEVER = Long.MAX_VALUE;

    /** Whether every broker that runs is registered, none is fenced, and no leader postpones evictions. */
    boolean isWell() {
        return strangers().isEmpty()
                && nodes.stream().noneMatch(node -> node.liveness().selfPreservationOn());
    }

    /** Who runs, and is not registered or fenced. */
    List<BrokerIdentity> strangers() {
        return truth.brokers().stream()
                .filter(broker -> broker.state() == SimulatedBroker.State.RUNNING)
                .flatMap(broker -> broker.identities().stream())
                .filter(identity -> {
                    ReplicaRecord replica = truth.view().replica(identity.key());
                    return replica == null || !replica.identity().equals(identity) || replica.isFenced();
                })
                .toList();
    }

    /** Since when the two exchange messages both ways, each running; {@link #NEVER} while they do not. */
    long exchangeSince(SimulatedNode node, SimulatedNode leader) {
        if (!node.isRunning() || !leader.isRunning()) {
            return NEVER;
        }
        if (node == leader) {
            return leader.upSince();
        }
        if (!links.areOpen(node.number(), leader.number()) || links.isLossy()) {
            return NEVER;
        }
        long since = Math.max(links.openSince(node.number(), leader.number()), links.lossChangedAt());
        since = Math.max(since, Math.max(node.upSince(), leader.upSince()));
        return Math.max(since, Math.max(node.resumedAt(), leader.resumedAt()));
    }

    /** The last contact of the registration that this leader must know of by now; a negative number when there is none. */
    long lastKnownSign(BrokerIdentity identity, Epoch epoch, SimulatedNode leader) {
        long last = Long.MIN_VALUE / 2;
        for (GroundTruth.Sign sign : truth.signs(identity.key())) {
            SimulatedNode node = nodes.get(sign.node());
            boolean old = sign.at() <= world.now() - (node == leader ? 0 : KNOWN_AFTER);
            if (sign.epoch().equals(epoch) && sign.ofTheLiving() && old && exchangeSince(node, leader) <= sign.at()) {
                last = Math.max(last, sign.at());
            }
        }
        return last;
    }

    /** How long the leader waits for a contact of this registration. */
    static long timeout(ReplicaRecord replica) {
        return (replica.heartbeatTimeoutMillis() > 0 ? replica.heartbeatTimeoutMillis() : 120_000)
                * EventScheduler.MILLI;
    }

    /** Whether it answered on its channel to the leader, or to a member that the leader can ask, for at least so long. */
    boolean answeredOnChannel(SimulatedBroker broker, BrokerIdentity identity, SimulatedNode leader, long nanos) {
        long from = world.now() - nanos;
        return nodes.stream()
                .anyMatch(node -> exchangeSince(node, leader) <= from
                        && links.areOpen(node.number(), broker.place())
                        && links.openSince(node.number(), broker.place()) <= from
                        && broker.answersOnChannelSince(node, identity) <= from);
    }

    /** Whether the broker answered dials of the leader, or of a member that the leader can ask, for at least so long. */
    boolean answered(SimulatedBroker broker, SimulatedNode leader, long nanos) {
        long from = world.now() - nanos;
        if (broker.answersSince() > from) {
            return false;
        }
        return nodes.stream()
                .anyMatch(node -> exchangeSince(node, leader) <= from
                        && links.areOpen(node.number(), broker.place())
                        && links.openSince(node.number(), broker.place()) <= from);
    }

    /** Proposes a command as an operator would, if some node leads. */
    void propose(Command command) {
        if (raft.leader() >= 0
                && nodes.get(raft.leader()).isRunning()
                && nodes.get(raft.leader()).belief().isLeader()) {
            raft.proposer(nodes.get(raft.leader())).propose(command, Origin.NONE);
        }
    }
}
