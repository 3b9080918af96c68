package io.github.raftns.namesrv.simulation.lifecycle;

import io.github.raftns.namesrv.replication.lifecycle.BackupSource;
import io.github.raftns.namesrv.replication.lifecycle.BackupSummary;
import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.replication.lifecycle.Founding;
import io.github.raftns.namesrv.replication.lifecycle.NodeStorage;
import io.github.raftns.namesrv.replication.lifecycle.Promise;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Gives one process its machine's disk and backup file. The process may be killed before and after each change. */
final class SimulatedStorage implements NodeStorage, BackupSource {
    private final LifecycleCluster cluster;
    private final Machine machine;
    private final SimulatedProcess process;
    private final Optional<SafetyInvariants.Backup> backup;
    private DiskState state; // null until the first inspection

    SimulatedStorage(LifecycleCluster cluster, Machine machine, SimulatedProcess process) {
        this.cluster = cluster;
        this.machine = machine;
        this.process = process;
        this.backup = machine.backup;
    }

    @Override
    public DiskState state() {
        return state;
    }

    @Override
    public void inspect() {
        if (process.runtime().isPresent()) {
            throw new IllegalStateException("the directory is used while its replica runs");
        }
        boolean hidden =
                machine.disk.is(DiskState.Condition.DAMAGED) && cluster.has(PlantedFault.DAMAGE_REPORTED_AS_EMPTY);
        state = hidden ? DiskState.empty(machine.disk.promise) : machine.disk.describe();
    }

    private void change(String what, Runnable change) {
        process.mayCrash();
        cluster.events.tell(() -> machine + " " + what);
        change.run();
        process.mayCrash();
        inspect();
    }

    @Override
    public void promise(Optional<Promise> promise) {
        change("promises " + promise, () -> machine.disk.promise = promise);
    }

    @Override
    public void join(UUID clusterId, History history) {
        UUID incarnation = cluster.newId();
        change("joins " + history.id() + " as " + incarnation, () -> {
            cluster.safety.settingAside(process, history);
            machine.disk =
                    SimulatedDisk.of(DiskState.Condition.INTACT, history, Optional.of(incarnation), LogEntry.NONE);
        });
    }

    @Override
    public void found(Founding founding) {
        Peer founder = new Peer(machine.id, cluster.newId());
        change("founds " + founding.history() + " from " + founding.source() + " as " + founder, () -> {
            LogEntry source = switch (founding.source()) {
                case NOTHING -> LogEntry.NONE;
                case BACKUP -> backup.orElseThrow().state();
                case OWN_DIRECTORY ->
                    cluster.has(PlantedFault.RECOVERY_WITHOUT_THE_LOG_TAIL)
                                    && !machine.disk.is(DiskState.Condition.FORMAT_ONE)
                            ? machine.disk.applied
                            : machine.disk.log;
            };
            LogEntry first = LogEntry.snapshot(
                    new LogPosition(1, source.index() + Founding.INDEX_GAP),
                    RaftConfiguration.of(Set.of(founder), Set.of()),
                    founding.membership(founder),
                    source.writes());
            cluster.safety.founding(process, founding, first);
            machine.disk = SimulatedDisk.of(
                    DiskState.Condition.INTACT, founding.history(), Optional.of(founder.incarnation()), first);
        });
    }

    @Override
    public void renewIncarnation() {
        UUID incarnation = cluster.newId();
        change("renews its incarnation as " + incarnation, () -> {
            if (!cluster.has(PlantedFault.PROMOTION_KEEPS_THE_INCARNATION)) {
                machine.disk.incarnation = Optional.of(incarnation);
                machine.disk.vote = Optional.empty();
            }
        });
    }

    @Override
    public void markDamaged(String reason) {
        process.mayCrash();
        boolean rollback = reason.contains("rolled back");
        if (rollback && !cluster.safety.isLost(new Peer(machine.id, machine.disk.incarnation.orElseThrow()))) {
            cluster.violated(SafetyInvariants.NO_FALSE_ROLLBACK, machine + ": " + reason);
        }
        cluster.note(
                rollback
                        ? Occurrence.ROLLBACK_DETECTED
                        : reason.contains("replaced")
                                ? Occurrence.REPLACEMENT_DETECTED
                                : Occurrence.DIVERGENCE_DETECTED,
                machine);
        cluster.safety.lost(machine.disk);
        machine.disk.markDamaged(reason);
        state = machine.disk.describe();
        process.mayCrash();
    }

    /** The simulation has no lookups, so the last contact with a leader is not stored. */
    @Override
    public void forgetLeaderContact() {
        process.mayCrash();
    }

    @Override
    public boolean isConfigured() {
        return backup.isPresent();
    }

    @Override
    public BackupSummary verify() {
        SafetyInvariants.Backup file = backup.orElseThrow();
        return new BackupSummary(
                file.historyId() + "@" + file.state().index(), file.historyId(), /* featureLevel= */ 1);
    }

    @Override
    public Map<Peer, LogPosition> heldByPeers() {
        return machine.disk.heldByPeers;
    }

    @Override
    public void rememberHeldByPeers(Map<Peer, LogPosition> held) {
        machine.disk.heldByPeers = held;
    }
}
