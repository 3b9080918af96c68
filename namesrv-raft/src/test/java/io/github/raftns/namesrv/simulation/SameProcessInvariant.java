package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks that a process is not taken for its own successor because of node restarts, leader changes or lost
 * connections. A broker that was removed, or that some node could not reach a short while ago, may be.
 */
final class SameProcessInvariant implements Invariant {
    /** For this long a leader may act on an address that did not answer. */
    private static final long REMEMBERED = 15 * EventScheduler.SECOND;

    private final SimulatedCluster scene;

    /** The processes whose registrations were applied in each epoch. */
    private final Map<Epoch, Set<Integer>> processes = new HashMap<>();

    SameProcessInvariant(SimulatedCluster scene) {
        this.scene = scene;
    }

    @Override
    public void committed(CommittedEntry entry) {
        if (!(entry.command() instanceof RegisterBroker command)
                || !entry.outcome().isSuccess()) {
            return;
        }
        BrokerKey key = command.registration().broker().key();
        SimulatedBroker broker = scene.truth().owner(command.registration().broker());
        int process = broker.processOf(command.registration().table().version());
        ReplicaRecord before = entry.before().replica(key);
        if (command.process().isNew()
                && before != null
                && processes.get(before.epoch()).equals(Set.of(process))
                && (broker.manner().isNative() || wasReachable(broker))) {
            throw new Violation(
                    "a process is not its own successor",
                    before.identity() + " has run and answered since epoch " + before.epoch() + ", and " + command
                            + " took it for a new process");
        }
        processes
                .computeIfAbsent(entry.after().replica(key).epoch(), first -> new HashSet<>())
                .add(process);
    }

    private boolean wasReachable(SimulatedBroker broker) {
        // The leader decides at the first registration that it gets, and the one before that may have been lost.
        long twoPeriods = 2 * broker.manner().registerMillis() * EventScheduler.MILLI;
        long from = scene.world().now() - Math.max(REMEMBERED, twoPeriods);
        return broker.answersSince() <= from
                && scene.nodes().stream()
                        .allMatch(node -> node.resumedAt() <= from
                                && scene.links().areOpen(node.number(), broker.place())
                                && scene.links().openSince(node.number(), broker.place()) <= from);
    }
}
