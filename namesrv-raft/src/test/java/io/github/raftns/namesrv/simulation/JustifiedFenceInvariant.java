package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.broker.liveness.ProbePath;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that no broker is fenced that sent a heartbeat or answers probes, nor over a path that has never answered. Only
 * a stock broker that has no connection and has missed a registration is fenced whatever its address does. Where the
 * address has not answered the leader, it is enough that a stock broker has no connection to the leader's side.
 */
final class JustifiedFenceInvariant implements Invariant {
    private static final long HEARD = 9_700 * EventScheduler.MILLI;
    private static final long ANSWERED = 4_500 * EventScheduler.MILLI;
    private static final long GRACE = 2 * EventScheduler.SECOND;
    static final long RECONNECTED = 39 * EventScheduler.SECOND;

    private final SimulatedCluster scene;
    private final Map<Command, String> wrong = new HashMap<>();

    JustifiedFenceInvariant(SimulatedCluster scene) {
        this.scene = scene;
    }

    @Override
    public void proposed(SimulatedNode node, Command command) {
        if (command instanceof FenceBroker eviction) {
            ReplicaRecord replica = node.views().view().replica(eviction.broker());
            if (replica != null && replica.epoch().equals(eviction.epoch())) {
                String problem = problem(node, replica, eviction.cause());
                if (problem != null) {
                    wrong.put(command, problem);
                }
            }
        }
    }

    private String problem(SimulatedNode leader, ReplicaRecord replica, FenceCause cause) {
        SimulatedBroker broker = scene.truth().owner(replica.identity());
        if (cause == FenceCause.SEEMS_GONE && hasClosedUnprobed(leader, broker, replica)) {
            return null;
        }
        long silence = leader.ranAsLeader(scene.lastKnownSign(replica.identity(), replica.epoch(), leader));
        if (silence < HEARD) {
            return "for " + silence / EventScheduler.MILLI + " ms only its leader ran as leader and did not hear it";
        }
        long unheard = scene.world().now() - scene.lastKnownSign(replica.identity(), replica.epoch(), leader);
        if (cause == FenceCause.SEEMS_GONE && !broker.manner().isNative() && unheard >= RECONNECTED) {
            return scene.answeredOnChannel(broker, replica.identity(), leader, ANSWERED) ? "it is connected" : null;
        }
        if (!broker.wasEverDialable() && !(broker.manner().isNative() && broker.hasAnsweredOnChannel())) {
            return "it has never answered on a path where probes recur";
        }
        if (!broker.identities().contains(replica.identity())) {
            return null;
        }
        if (scene.answered(broker, leader, ANSWERED)) {
            return "it answers dials";
        }
        return scene.answeredOnChannel(broker, replica.identity(), leader, ANSWERED)
                ? "it answers on its channel"
                : null;
    }

    private boolean hasClosedUnprobed(SimulatedNode leader, SimulatedBroker broker, ReplicaRecord replica) {
        long graceBegan = scene.world().now() - GRACE;
        return !broker.manner().isNative()
                && leader.liveness().describe(replica.key(), replica.epoch()).path() != ProbePath.ADDRESS
                && scene.nodes().stream()
                        .filter(node -> scene.exchangeSince(node, leader) <= graceBegan)
                        .noneMatch(node -> broker.hasChannelAt(node, replica.identity()));
    }

    @Override
    public void committed(CommittedEntry entry) {
        String problem = wrong.get(entry.command());
        if (problem != null && entry.outcome() instanceof Outcome.Applied applied && applied.count() > 0) {
            throw new Violation(
                    "a live broker is not fenced",
                    ((FenceBroker) entry.command()).broker() + " was fenced: " + problem);
        }
    }
}
