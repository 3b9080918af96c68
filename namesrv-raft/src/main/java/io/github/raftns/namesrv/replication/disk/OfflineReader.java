package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.machine.FirstState;
import io.github.raftns.namesrv.state.machine.StateFault;
import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.rpc.offline.DirectorySummary;
import io.github.raftns.rpc.offline.DirectorySummary.Store;
import io.github.raftns.rpc.offline.DirectorySummary.StoreKind;
import io.github.raftns.rpc.offline.DirectorySummary.UnreadableStore;
import io.github.raftns.rpc.offline.DirectorySummary.Vote;
import io.github.raftns.rpc.offline.OfflineDirectory;
import io.github.raftns.rpc.offline.OfflineFailure;
import io.github.raftns.store.Disk;
import io.github.raftns.store.KeyValueStore;
import io.github.raftns.store.StoreFault;
import io.github.raftns.store.checkpoint.DirectoryLock;
import io.github.raftns.store.checkpoint.StateDirectory;
import io.github.raftns.store.memory.MemoryStore;
import io.github.raftns.store.rocksdb.RocksStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.rocksdb.RocksDBException;

/** Shows {@code ns inspect} what an {@link Inspection} finds, so that it and a starting node see the same damage. */
final class OfflineReader implements OfflineDirectory {
    private final Layout layout;
    private final Inspection inspection;
    private final Set<String> problems = new LinkedHashSet<>();
    private final Map<StoreKind, Replay> verified = new EnumMap<>(StoreKind.class);
    private final Optional<Replay> unverifiedState;
    private final Replay furthest;
    private final Optional<OfflineLog> log;
    private final List<KeyValueStore> opened = new ArrayList<>();

    interface Reading<T> {
        T read() throws OfflineFailure;
    }

    private OfflineReader(Layout layout, Inspection inspection) {
        this.layout = layout;
        this.inspection = inspection;
        inspection
                .storedStates()
                .forEach(stored -> verified.put(kindOf(stored.rows().orElseThrow()), stored));
        unverifiedState = verified.containsKey(StoreKind.STATE) ? Optional.empty() : readUnverifiedState();
        furthest = inspection.furthestReplay();
        LogPosition lastLog = inspection.diskState(Optional.empty()).lastLog(); // completes the list of damages
        log = inspection.log().map(stored -> new OfflineLog(stored, lastLog.index(), problems::add));
        inspection.damages().forEach(damage -> problems.add(damage.getMessage()));
        if (Files.exists(layout.staging())) {
            problems.add(
                    layout.staging() + " holds an unfinished replacement, which the next start completes or discards");
        }
    }

    static OfflineReader open(Layout layout) {
        Inspection inspection = Inspection.of(layout);
        try {
            return new OfflineReader(layout, inspection);
        } catch (StoreFault | StateFault fault) {
            inspection.close();
            throw fault;
        }
    }

    /** Turns the faults that would halt a node into a message for the operator. */
    static <T> T reading(Reading<T> reading) throws OfflineFailure {
        try {
            return reading.read();
        } catch (StoreFault fault) {
            String advice = fault.getCause() instanceof RocksDBException
                    ? "; check the disk, or read another --store or the directory of another node"
                    : "";
            throw new OfflineFailure(fault.getMessage() + advice, fault);
        } catch (StateFault fault) {
            throw new OfflineFailure(
                    "the state cannot be read: " + fault.getMessage()
                            + "; if a newer release wrote it, use the ns of that release",
                    fault);
        }
    }

    static boolean isInUse(Layout layout) {
        return DirectoryLock.isHeld(layout.root()) || DirectoryLock.isHeld(layout.state());
    }

    @Override
    public DirectorySummary summary() throws OfflineFailure {
        return reading(() -> new DirectorySummary(
                inspection.identity().map(OfflineReader::describe),
                readVote(),
                log.map(OfflineLog::range),
                Stream.concat(unverifiedState.stream(), verified.values().stream())
                        .map(this::describe)
                        .toList(),
                unreadableStores(),
                Files.isDirectory(layout.setAside()) ? Disk.list(layout.setAside()) : List.of()));
    }

    @Override
    public void forEachEntry(long from, long to, Predicate<Entry> visitor) throws OfflineFailure {
        reading(() -> {
            log.ifPresent(readable -> readable.forEach(from, to, visitor));
            return null;
        });
    }

    @Override
    public State state(Optional<StoreKind> store, boolean applyLog) throws OfflineFailure {
        return reading(() -> {
            Replay stored = store.isPresent() ? named(store.get()) : newest();
            Replay extended = store.isEmpty() && isVerified(stored)
                    ? furthest
                    : inspection.log().map(stored::extendedBy).orElse(stored);
            Replay chosen = applyLog ? extended : stored;
            if (chosen.rows().isEmpty() && chosen.end().index() == 0) {
                throw new OfflineFailure(layout.root() + " has no readable state; "
                        + (extended.end().index() > 0
                                ? "--apply-log builds one from its log"
                                : "inspect the directory of another node"));
            }
            Coverage coverage = new Coverage(
                    chosen.rows().map(this::kindOf),
                    chosen.start().index(),
                    chosen.end().index(),
                    extended.end().index(),
                    log.map(readable -> readable.range().lastIndex()).orElse(0L));
            // A node saves its state only if it has no digest mismatch.
            boolean inDoubt = store.isEmpty()
                    && Files.exists(layout.damageFile())
                    && !verified.containsKey(StoreKind.SAVED_STATE);
            return new OfflineState(
                    rowsOf(chosen),
                    chosen.end(),
                    coverage,
                    isVerified(chosen),
                    inDoubt,
                    inspection.identity(),
                    problems::add);
        });
    }

    @Override
    public List<String> problems() throws OfflineFailure {
        if (reading(() -> isInUse(layout))) {
            problems.add("a node has started on " + layout.root() + " meanwhile; stop it, and repeat the command");
        }
        return List.copyOf(problems);
    }

    @Override
    public void close() {
        opened.forEach(KeyValueStore::close);
        inspection.close();
    }

    private List<UnreadableStore> unreadableStores() {
        Map<StoreKind, Path> folders = new EnumMap<>(StoreKind.class);
        if (unverifiedState.isEmpty() && Files.exists(layout.state())) {
            folders.put(StoreKind.STATE, layout.state());
        }
        SavedState.newest(layout).ifPresent(folder -> folders.put(StoreKind.SAVED_STATE, folder));
        StoredSnapshot.newest(layout.snapshots()).ifPresent(folder -> folders.put(StoreKind.SNAPSHOT, folder));
        return folders.keySet().stream()
                .filter(kind -> !verified.containsKey(kind))
                .map(kind -> new UnreadableStore(kind, layout.root().relativize(folders.get(kind))))
                .toList();
    }

    private Replay named(StoreKind kind) throws OfflineFailure {
        return Optional.ofNullable(verified.get(kind))
                .or(() -> unverifiedState.filter(state -> kind == StoreKind.STATE))
                .orElseThrow(() -> new OfflineFailure(
                        layout.root() + " has no readable " + kind + "; without options, ns inspect lists its stores"));
    }

    /** Returns the newest verified state. An unverified one is used only if nothing else gives any rows. */
    private Replay newest() {
        return verified.values().stream()
                .max(Comparator.comparing(Replay::start))
                .or(() -> unverifiedState.filter(state -> furthest.end().index() == 0))
                .orElseGet(() -> Replay.of(Optional.empty(), LogPosition.NONE));
    }

    private boolean isVerified(Replay replay) {
        return replay.rows().map(this::kindOf).map(verified::containsKey).orElse(true);
    }

    private KeyValueStore rowsOf(Replay replay) {
        KeyValueStore rows;
        if (replay.end().equals(replay.start())) {
            rows = RocksStore.openReadOnly(replay.rows().orElseThrow().store());
        } else {
            rows = new MemoryStore();
            replay.into(new FirstState(rows), layout.log());
        }
        opened.add(rows);
        return rows;
    }

    private StoreKind kindOf(StoredState rows) {
        if (rows.store().startsWith(layout.state())) {
            return StoreKind.STATE;
        }
        return rows.store().startsWith(layout.savedState()) ? StoreKind.SAVED_STATE : StoreKind.SNAPSHOT;
    }

    /** Reads the state without checking its digest. No node would use such rows, but they help to find the cause. */
    private Optional<Replay> readUnverifiedState() {
        try {
            Path store = StateDirectory.currentGeneration(layout.state());
            Damage.requireDatabase(store);
            try (RocksStore rows = RocksStore.openReadOnly(store)) {
                StoredState state = new StoredState(store, StateRows.appliedPoint(rows), StateRows.membership(rows));
                return Optional.of(Replay.of(Optional.of(state), state.position()));
            }
        } catch (Damage | StoreFault reportedByTheInspection) {
            return Optional.empty();
        }
    }

    private Optional<Vote> readVote() {
        try {
            if (Files.exists(DurableVote.path(layout.meta()))) {
                return Optional.of(DurableVote.read(layout.meta()));
            }
            if (Files.exists(DurableVote.formatOnePath(layout.meta()))) {
                return Optional.of(DurableVote.readFormatOne(layout.meta()));
            }
        } catch (Damage damage) {
            problems.add(damage.getMessage());
        }
        return Optional.empty();
    }

    private Store describe(Replay stored) {
        StoredState rows = stored.rows().orElseThrow();
        return new Store(
                kindOf(rows),
                layout.root().relativize(rows.store()),
                stored.start().index(),
                stored.start().term(),
                rows.applied().digest().toString(),
                isVerified(stored),
                rows.membership().featureLevel(),
                rows.membership().members().stream()
                        .map(member -> member.id().value())
                        .toList());
    }

    private static DirectorySummary.Identity describe(DirectoryIdentity identity) {
        return new DirectorySummary.Identity(
                identity.isFormatOne() ? 1 : 2,
                identity.node().value(),
                identity.incarnation(),
                identity.clusterId(),
                identity.history().id(),
                identity.history().ancestors());
    }
}
