package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.StockTiming;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that the leader expires a broker for one of three reasons only. Either its lease ran out while the leader led
 * and ran, and no node in contact with the leader received anything from it. Or it closed all its connections and its
 * address answered no node during the grace period, which proves nothing about a running native broker. Or it is fenced
 * for its silence, has missed a registration, and has no connection to the leader. The check applies at the moment of
 * the proposal, since later events cannot be known. A lease may also begin at a fence under a former leader, if the
 * present one has led long enough for a reconnect.
 */
final class JustifiedRemovalInvariant implements Invariant {
    private static final long TOLERANCE = 300 * EventScheduler.MILLI;
    private static final long ANSWERED = 3_200 * EventScheduler.MILLI;

    private record Judged(BrokerKey broker, Epoch epoch) {}

    private final SimulatedCluster scene;
    private final Map<Judged, String> wrong = new HashMap<>();
    private final Map<Judged, Long> fencedAt = new HashMap<>();

    JustifiedRemovalInvariant(SimulatedCluster scene) {
        this.scene = scene;
    }

    @Override
    public void proposed(SimulatedNode node, Command command) {
        if (!(command instanceof ExpireBroker eviction)) {
            return;
        }
        ReplicaRecord replica = node.views().view().replica(eviction.broker());
        Judged judged = new Judged(eviction.broker(), eviction.epoch());
        if (replica == null || !replica.epoch().equals(eviction.epoch())) {
            wrong.put(judged, "judged by n" + node.number() + " which does not show it");
            return;
        }
        String problem = problem(node, replica);
        if (problem == null) {
            wrong.remove(judged);
        } else {
            wrong.putIfAbsent(judged, problem);
        }
    }

    private String problem(SimulatedNode leader, ReplicaRecord replica) {
        BrokerIdentity identity = replica.identity();
        long now = scene.world().now();
        long timeout = SimulatedCluster.timeout(replica);
        long sign = scene.lastKnownSign(identity, replica.epoch(), leader);
        boolean wasFencedSince =
                fencedAt.getOrDefault(new Judged(replica.key(), replica.epoch()), Long.MIN_VALUE) > sign;
        long led = leader.ranAsLeader(sign);
        long silence = wasFencedSince && led >= StockTiming.LONGEST_RECONNECT.toNanos() - TOLERANCE ? now - sign : led;
        if (silence >= timeout - TOLERANCE) {
            return null;
        }
        SimulatedBroker broker = scene.truth().owner(identity);
        if (replica.isFencedForSilence()
                && now - sign >= JustifiedFenceInvariant.RECONNECTED
                && !broker.hasChannelAt(leader, identity)) {
            return null;
        }
        for (SimulatedNode node : scene.nodes()) {
            if (node.isUp() && broker.hasChannelAt(node, identity)) {
                return "n" + node.number() + " has a channel of it, and its last contact is "
                        + (now - sign) / EventScheduler.MILLI + " ms old, " + silence / EventScheduler.MILLI
                        + " ms of which count against its lease, its timeout " + timeout / EventScheduler.MILLI
                        + " ms";
            }
        }
        boolean same = broker.identities().contains(identity);
        if (same && broker.manner().isNative() && broker.hasRunFor(ANSWERED)) {
            return "it runs, speaks with one node at a time, and its lease ran";
        }
        return same && scene.answered(broker, leader, ANSWERED) ? "it answers dials, and its lease ran" : null;
    }

    @Override
    public void committed(CommittedEntry entry) {
        if (entry.command() instanceof FenceBroker fence
                && fence.cause() == FenceCause.MERELY_SILENT
                && entry.outcome().isSuccess()) {
            fencedAt.put(
                    new Judged(fence.broker(), fence.epoch()), scene.world().now());
        }
        if (entry.command() instanceof ExpireBroker eviction && entry.outcome().isSuccess()) {
            String problem = wrong.get(new Judged(eviction.broker(), eviction.epoch()));
            if (problem != null) {
                throw new Violation("a live broker is not removed", eviction.broker() + " was removed: " + problem);
            }
        }
    }
}
