package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.command.Command;
import io.github.raftns.namesrv.command.ExpireBroker;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.HashMap;
import java.util.Map;

/**
 * L1 and L2 for removals: by the leader's verdict only when the lease had run out, in office and running, and no node
 * that the leader can hear heard the broker; or when its peers had closed every channel of it and its address answered
 * nobody through the grace, which says nothing of a native broker that runs. Judged at the moment of the proposal: what comes after it cannot be known.
 */
final class RemovalsHaveReasons implements Invariant {
    private static final long TOLERANCE = 300 * World.MILLI;
    private static final long ANSWERED = 3_200 * World.MILLI;

    private record Judged(BrokerKey broker, Epoch epoch) {}

    private final Scene scene;
    private final Map<Judged, String> wrong = new HashMap<>();

    RemovalsHaveReasons(Scene scene) {
        this.scene = scene;
    }

    @Override
    public void proposed(SimulatedNode node, Command command) {
        if (!(command instanceof ExpireBroker verdict)) {
            return;
        }
        MemberRecord member = node.window().view().member(verdict.broker());
        Judged judged = new Judged(verdict.broker(), verdict.epoch());
        if (member == null || !member.epoch().equals(verdict.epoch())) {
            wrong.put(judged, "judged by n" + node.number() + " which does not show it");
            return;
        }
        String problem = problem(node, member);
        if (problem == null) {
            wrong.remove(judged);
        } else {
            wrong.putIfAbsent(judged, problem);
        }
    }

    private String problem(SimulatedNode leader, MemberRecord member) {
        BrokerIdentity identity = member.identity();
        long now = scene.world().now();
        long timeout = Scene.timeout(member);
        long sign = scene.lastKnownSign(identity, member.epoch(), leader);
        long silence = leader.ranInOffice(sign);
        if (silence >= timeout - TOLERANCE) {
            return null;
        }
        SimulatedBroker broker = scene.ground().owner(identity.key());
        for (SimulatedNode node : scene.nodes()) {
            if (node.isUp() && broker.hasChannelAt(node, identity)) {
                return "n" + node.number() + " has a channel of it, and its last sign of life is "
                        + (now - sign) / World.MILLI + " ms old, " + silence / World.MILLI
                        + " ms of which its leader ran in office, its timeout " + timeout / World.MILLI + " ms";
            }
        }
        boolean same = broker.identities().contains(identity);
        if (same && broker.manner().isNative() && broker.hasRunFor(ANSWERED)) {
            return "it runs, speaks with one node at a time, and its lease ran";
        }
        return same && scene.answered(broker, leader, ANSWERED) ? "it answers dials, and its lease ran" : null;
    }

    @Override
    public void committed(Committed entry) {
        if (entry.command() instanceof ExpireBroker verdict && entry.outcome().isSuccess()) {
            String problem = wrong.get(new Judged(verdict.broker(), verdict.epoch()));
            if (problem != null) {
                throw new Violation("L1/L2", verdict.broker() + " was removed: " + problem);
            }
        }
    }
}
