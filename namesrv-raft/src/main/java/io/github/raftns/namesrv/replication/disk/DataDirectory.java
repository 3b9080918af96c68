package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.namesrv.replication.backup.BackupFile;
import io.github.raftns.namesrv.replication.backup.BackupHeader;
import io.github.raftns.namesrv.replication.backup.BackupUnreadable;
import io.github.raftns.namesrv.replication.config.JvmSettings;
import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.replication.lifecycle.DiskState.Condition;
import io.github.raftns.namesrv.replication.lifecycle.Founding;
import io.github.raftns.namesrv.replication.lifecycle.NodeStorage;
import io.github.raftns.namesrv.replication.lifecycle.Promise;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.machine.FirstState;
import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.time.WallClock;
import io.github.raftns.store.Disk;
import io.github.raftns.store.Reads;
import io.github.raftns.store.StoreFault;
import io.github.raftns.store.StoreOpener;
import io.github.raftns.store.checkpoint.DirectoryLock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Locks, verifies and replaces a node's data directory. A node never starts on the directory of another node or cluster,
 * and two processes never share one. {@link NodeStorage} says which threads may call it.
 */
public final class DataDirectory implements NodeStorage, AutoCloseable {
    /** Not static: a node calls {@link #holdsData} before it has configured logging. */
    private final Logger log = LoggerFactory.getLogger(DataDirectory.class);

    /**
     * Describes the node that wants to use a directory.
     *
     * @param clusterId empty when a cluster of one takes whatever id the directory has
     * @param initialSettings the cluster settings of a history that starts from nothing
     * @param restoreBrokers false to restore only the key-value items and the settings of the backup
     */
    public record Options(
            Path path,
            NodeId node,
            Optional<UUID> clusterId,
            SortedMap<ClusterSetting, Boolean> initialSettings,
            Optional<Path> restoreFrom,
            boolean restoreBrokers) {}

    private final Options options;
    private final Layout layout;
    private final StoreOpener stores;
    private final WallClock clock;
    private DirectoryLock lock;
    private final Replacement replacement;
    private final SavedState savedState;
    private boolean closed;
    private volatile Map<Peer, LogPosition> heldByPeers = Map.of();
    private Map<Peer, LogPosition> storedHeldByPeers = Map.of();
    private volatile DiskState state; // null before the first inspection

    private DataDirectory(Options options, StoreOpener stores, WallClock clock, Runnable afterStep) {
        this.options = options;
        this.layout = new Layout(options.path());
        this.stores = stores;
        this.clock = clock;
        this.replacement = new Replacement(layout, afterStep);
        this.savedState = new SavedState(layout, stores);
        this.lock = DirectoryLock.of(options.path());
    }

    /**
     * Checks whether a node may start here. It reads only the identity and changes nothing.
     *
     * @throws DirectoryRefused when the directory belongs to another node, cluster or program, or cannot be used
     */
    public static void check(Options options) throws DirectoryRefused {
        Ownership.check(options.path(), options.node(), options.clusterId());
    }

    /** Returns whether a node has left a log or state in a directory, also in the middle of a replacement. */
    public static boolean holdsData(Path path) {
        Layout layout = new Layout(path);
        return !layout.content().isEmpty() || Files.exists(layout.staging()) || Files.exists(layout.setAside());
    }

    /**
     * Creates the directory if it is missing, locks it, and finishes a replacement that a crash interrupted. Call
     * {@link #inspect} next.
     *
     * @throws DirectoryRefused as {@link #check} does, and when another process uses the directory
     */
    public static DataDirectory open(Options options, StoreOpener stores, WallClock clock) throws DirectoryRefused {
        return open(options, stores, clock, () -> {});
    }

    static DataDirectory open(Options options, StoreOpener stores, WallClock clock, Runnable afterStep)
            throws DirectoryRefused {
        check(options);
        Path path = options.path();
        JvmSettings.apply(path); // an inspection loads classes of JRaft that read these
        try {
            if (!Files.exists(path)) {
                Files.createDirectories(path.toAbsolutePath().getParent());
                Files.createDirectories(path, Layout.PRIVATE);
                Disk.sync(path.toAbsolutePath().getParent());
            }
            NativeLibraries.prepare(path);
            return new DataDirectory(options, stores, clock, afterStep).prepared();
        } catch (IOException | StoreFault failed) {
            throw new DirectoryRefused("data directory " + path + " cannot be used: " + failed.getMessage(), failed);
        }
    }

    private DataDirectory prepared() throws DirectoryRefused, IOException {
        boolean prepared = false;
        try {
            check(options); // another process may have changed it before this one had the lock
            replacement.finish();
            for (String failure : DirectoryRights.closeToOthers(layout)) {
                log.warn("other users can read this node's data; run chmod o= as the owner of {}", failure);
            }
            prepared = true;
            return this;
        } finally {
            if (!prepared) {
                close();
            }
        }
    }

    /** @throws IllegalStateException before the first inspection */
    @Override
    public DiskState state() {
        DiskState known = state;
        if (known == null) {
            throw new IllegalStateException("data directory " + layout.root() + " has not been inspected yet");
        }
        return known;
    }

    @Override
    public synchronized void inspect() {
        requireOpen();
        replacement.finish();
        if (state == null) {
            readHeldByPeers();
        }
        if (layout.content().isEmpty()) {
            state = DiskState.empty(readPromise());
            return;
        }
        try (Inspection inspection = Inspection.of(layout)) {
            state = inspection.diskState(readPromise());
        }
    }

    @Override
    public synchronized void promise(Optional<Promise> promise) {
        requireOpen();
        DiskState before = state();
        if (promise.isPresent()) {
            ChecksummedFile.write(
                    layout.promise(),
                    "founder=" + promise.get().founder(),
                    "historyId=" + promise.get().historyId());
        } else {
            delete(layout.promise());
        }
        state = changed(before, before.condition(), before.incarnation(), promise, before.damage());
    }

    @Override
    public synchronized void join(UUID clusterId, History history) {
        DirectoryIdentity identity = DirectoryIdentity.newIncarnation(clusterId, options.node(), history);
        replace(staged -> NewContent.ofJoiner(staged, identity, stores), "replaced");
    }

    @Override
    public synchronized void found(Founding founding) {
        DirectoryIdentity identity =
                DirectoryIdentity.newIncarnation(founding.clusterId(), options.node(), founding.history());
        NewContent.Source source = switch (founding.source()) {
            case NOTHING -> this::fillFromNothing;
            case BACKUP -> this::fillFromBackup;
            case OWN_DIRECTORY -> this::fillFromOwnContent;
        };
        replace(
                staged -> NewContent.ofFounder(staged, identity, stores, founding.membership(identity.peer()), source),
                founding.source() == Founding.Source.OWN_DIRECTORY ? "recovered" : "replaced");
    }

    @Override
    public synchronized void renewIncarnation() {
        requireOpen();
        DiskState before = state();
        if (before.condition() != Condition.INTACT) {
            throw new IllegalStateException(
                    "data directory " + layout.root() + " is " + before.condition() + ", so its log cannot be kept");
        }
        DirectoryIdentity identity = DirectoryIdentity.newIncarnation(
                before.clusterId().orElseThrow(),
                options.node(),
                before.history().orElseThrow());
        identity.write(layout.identity());
        state = changed(before, Condition.INTACT, identity.incarnation(), before.promise(), "");
    }

    @Override
    public synchronized void markDamaged(String reason) {
        DiskState before = state();
        writeDamageFile(reason);
        String damage = Inspection.recordedDamage(layout, reason).getMessage();
        state = changed(before, Condition.DAMAGED, before.incarnation(), before.promise(), damage);
    }

    /**
     * Marks the directory as damaged, and saves the applied state of the runtime that runs on it. From now on
     * {@link #state} describes these rows, also if they cannot be written. A repeat writes only what is missing.
     */
    public synchronized void saveState(String damage, Reads rows) {
        requireOpen();
        DiskState before = state();
        AppliedPoint applied = StateRows.appliedPoint(rows);
        state = new DiskState(
                Condition.DAMAGED,
                before.clusterId(),
                before.history(),
                before.incarnation(),
                StoredState.positionOf(applied),
                StateRows.membership(rows),
                0,
                before.promise(),
                damage);
        if (Files.notExists(layout.damageFile())) {
            writeDamageFile(damage);
        }
        if (Files.notExists(layout.identity())) { // a recovery after a restart needs the history
            new DirectoryIdentity(
                            before.clusterId().orElseThrow(),
                            options.node(),
                            before.incarnation(),
                            before.history().orElseThrow())
                    .write(layout.identity());
        }
        if (!savedState.holds(applied)) {
            savedState.write(rows);
        }
    }

    private void writeDamageFile(String reason) {
        lockAgain();
        Disk.replace(layout.damageFile(), (reason + "\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public synchronized void forgetLeaderContact() {
        requireOpen();
        delete(layout.leaderContact());
    }

    @Override
    public Map<Peer, LogPosition> heldByPeers() {
        return heldByPeers;
    }

    @Override
    public void rememberHeldByPeers(Map<Peer, LogPosition> held) {
        heldByPeers = Map.copyOf(held);
    }

    /** Writes {@link #heldByPeers} if it has changed. Any thread may call, so the lifecycle need not wait for I/O. */
    public synchronized void storeHeldByPeers() {
        Map<Peer, LogPosition> held = heldByPeers;
        if (!closed && state().condition() == Condition.INTACT && !held.equals(storedHeldByPeers)) {
            HeldByPeersFile.write(layout, held);
            storedHeldByPeers = held;
        }
    }

    private void readHeldByPeers() {
        try {
            heldByPeers = HeldByPeersFile.read(layout);
            storedHeldByPeers = heldByPeers;
        } catch (Damage damage) {
            log.warn("{}; this node learns again what its peers hold", damage.getMessage());
        }
    }

    /** Takes the lock anew, since the directory may have been deleted or exchanged, and its lock with it. */
    public synchronized void lockAgain() {
        requireOpen();
        try {
            if (!Files.exists(layout.root())) {
                Files.createDirectories(layout.root(), Layout.PRIVATE);
            }
        } catch (IOException failed) {
            throw Disk.fault("create", layout.root(), failed);
        }
        lock.release();
        lock = DirectoryLock.of(layout.root());
    }

    /** Waits for a change that is under way, and gives the lock up. */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            lock.release();
        }
    }

    private void replace(Consumer<Layout> content, String reasonIfIntact) {
        requireOpen();
        String reason = switch (state().condition()) {
            case DAMAGED -> "damaged";
            case FORMAT_ONE -> "format-1";
            case EMPTY, INTACT -> reasonIfIntact;
        };
        replacement.replace(content, reason, Instant.ofEpochMilli(clock.millis()));
        storedHeldByPeers = Map.of();
        inspect();
    }

    private long fillFromNothing(FirstState first) {
        first.putSettings(options.initialSettings());
        if (!options.initialSettings().isEmpty()) {
            log.info("event=initial-settings index=1 switches={}", options.initialSettings());
        }
        return 1;
    }

    private long fillFromBackup(FirstState first) {
        Path file = options.restoreFrom()
                .orElseThrow(() -> new IllegalStateException("raft.restoreFrom names no backup on this node"));
        try {
            BackupHeader header = BackupFile.read(file, (key, value) -> {
                if (options.restoreBrokers() || FirstState.isConfiguration(key)) {
                    first.put(key, value);
                }
            });
            return header.index() + Founding.INDEX_GAP;
        } catch (BackupUnreadable unreadable) {
            throw new StoreFault(unreadable.getMessage(), unreadable);
        }
    }

    private long fillFromOwnContent(FirstState first) {
        Replay replay;
        try (Inspection inspection = Inspection.of(layout)) {
            replay = inspection.furthestReplay();
        }
        if (replay.end().equals(LogPosition.NONE)) {
            first.putSettings(options.initialSettings());
        }
        replay.into(first, layout.log());
        return replay.end().index() + Founding.INDEX_GAP;
    }

    private Optional<Promise> readPromise() {
        if (!Files.exists(layout.promise())) {
            return Optional.empty();
        }
        try {
            Map<String, String> values = ChecksummedFile.read(layout.promise());
            return Optional.of(
                    new Promise(new NodeId(values.get("founder")), UUID.fromString(values.get("historyId"))));
        } catch (Damage damage) {
            log.warn("{}; this node goes on without that promise, as after the loss of its disk", damage.getMessage());
            return Optional.empty();
        }
    }

    private void delete(Path file) {
        Disk.deleteTree(file);
        Disk.sync(layout.root());
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("data directory " + layout.root() + " is closed");
        }
    }

    private static DiskState changed(
            DiskState before,
            Condition condition,
            Optional<UUID> incarnation,
            Optional<Promise> promise,
            String damage) {
        return new DiskState(
                condition,
                before.clusterId(),
                before.history(),
                incarnation,
                before.lastLog(),
                before.membership(),
                before.formatOneVoters(),
                promise,
                damage);
    }
}
