package io.github.raftns.namesrv.simulation.lifecycle;

import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.simulation.EventScheduler;
import io.github.raftns.namesrv.simulation.Violation;
import io.github.raftns.namesrv.state.cluster.Bootstrap;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs one seed: a cluster starts, takes writes under faults, and must then settle. */
final class LifecycleSimulation {
    private static final long FAULTY_SECONDS = 30;
    private static final long CALM_SECONDS = 60;
    private static final long OPERATOR_WAIT_LIMIT_SECONDS = 5;
    private static final List<Integer> SIZES = List.of(1, 2, 3, 3, 3, 3, 5, 5);
    private static final int FORMAT_ONE_WRITES = 10;

    /**
     * Says how a run ended.
     *
     * @param violation begins with the invariant that was violated
     * @param story the last events, and the machines at the end
     */
    record Result(long seed, Optional<String> violation, String story, Map<Occurrence, Long> counts) {}

    private final EventScheduler events;
    private final LifecycleCluster cluster;
    private final SimulatedOperator operator;
    private final LivenessInvariant liveness;
    private int nextWrite = FORMAT_ONE_WRITES;

    private LifecycleSimulation(long seed, Optional<PlantedFault> planted) {
        events = new EventScheduler(seed);
        cluster = new LifecycleCluster(events, planted);
        operator = new SimulatedOperator(cluster);
        liveness = new LivenessInvariant(cluster);
    }

    static Result run(long seed, Optional<PlantedFault> planted, boolean trace) {
        LifecycleSimulation simulation = new LifecycleSimulation(seed, planted);
        if (trace) {
            simulation.events.trace();
        }
        Optional<String> violation = Optional.empty();
        try {
            simulation.install();
            simulation.events.runUntil(FAULTY_SECONDS * EventScheduler.SECOND);
            simulation.settle();
        } catch (Violation broken) {
            violation = Optional.of(broken.getMessage());
        }
        return new Result(
                seed,
                violation,
                simulation.events.story() + "\n" + simulation.liveness.describeMachines(),
                simulation.cluster.counts);
    }

    private void install() {
        List<Machine> first = cluster.machines.subList(0, cluster.any(SIZES).orElseThrow());
        first.forEach(machine -> cluster.listed.add(machine.id));
        if (events.chance(0.2)) {
            installFormatOne(first);
        } else if (events.chance(0.3)) {
            cluster.bootstrap = Bootstrap.MAJORITY;
        } else if (events.chance(0.15)) {
            cluster.any(first).orElseThrow().backup =
                    Optional.of(new SafetyInvariants.Backup(cluster.newId(), oldLog()));
        }
        first.forEach(Machine::startLater);
        new LifecycleFaults(cluster, operator).start();
        write();
    }

    /** The log of each node ends elsewhere, and what a majority holds has been acknowledged. */
    private void installFormatOne(List<Machine> machines) {
        History history = History.first(LifecycleCluster.ID);
        LogEntry longest = oldLog();
        for (Machine machine : machines) {
            machine.disk = SimulatedDisk.of(
                    DiskState.Condition.FORMAT_ONE,
                    history,
                    Optional.empty(),
                    longest.upTo(longest.index() - events.between(0, 4)));
            machine.disk.formatOneVoters = machines.size();
        }
        List<LogEntry> logs = machines.stream()
                .map(machine -> machine.disk.log)
                .sorted(Comparator.comparing(LogEntry::position).reversed())
                .toList();
        cluster.safety.inherit(history, logs.get(machines.size() / 2).writes());
    }

    private static LogEntry oldLog() {
        LogEntry log = LogEntry.snapshot(new LogPosition(1, 1), RaftConfiguration.NONE, Membership.NONE, new BitSet());
        for (int write = 0; write < FORMAT_ONE_WRITES; write++) {
            log = log.thenWrite(2, write);
        }
        return log;
    }

    private void write() {
        operator.maintain();
        cluster.any(cluster.runtimes()).ifPresent(runtime -> runtime.write(nextWrite));
        nextWrite++;
        events.after(events.between(0, 500 * EventScheduler.MILLI), this::write);
    }

    private void settle() {
        cluster.faulty = false;
        cluster.network.heal();
        int firstCalmWrite = nextWrite;
        boolean helped = false;
        Optional<String> amiss = Optional.empty();
        for (long second = 1; second <= CALM_SECONDS; second++) {
            // Machines that were removed come back once; the others are restarted by their supervisor.
            boolean all = second == 1;
            cluster.machines.stream()
                    .filter(machine ->
                            cluster.listed.contains(machine.id) || (all && !machine.disk.is(DiskState.Condition.EMPTY)))
                    .forEach(Machine::start);
            events.runUntil(events.now() + EventScheduler.SECOND);
            amiss = liveness.unsettled(firstCalmWrite);
            events.runUntil(events.now()); // throws what the check has found
            if (amiss.isEmpty()) {
                cluster.count(helped ? Occurrence.SETTLED_WITH_OPERATOR : Occurrence.SETTLED_WITHOUT_OPERATOR);
                return;
            }
            if (second % OPERATOR_WAIT_LIMIT_SECONDS != 0) {
                continue;
            }
            if (liveness.needsOperator() || cluster.counts.containsKey(Occurrence.RECOVERY)) {
                operator.correctPeers();
            }
            if (liveness.needsOperator()) {
                helped = true;
                if (cluster.safety.current().isPresent()) {
                    operator.recover();
                } else {
                    operator.startOver();
                }
            }
        }
        throw new Violation(
                cluster.leaders().size() > 1 ? SafetyInvariants.ONE_HISTORY : LivenessInvariant.SETTLES,
                amiss.orElseThrow());
    }
}
