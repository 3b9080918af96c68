package io.github.raftns.namesrv.replication.disk;

import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.replication.lifecycle.DiskState.Condition;
import io.github.raftns.namesrv.replication.lifecycle.Promise;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.store.Disk;
import io.github.raftns.store.FileTooNew;
import io.github.raftns.store.StoreFault;
import io.github.raftns.store.rocksdb.RocksLibrary;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * Reads all files of a data directory that is not empty, changes none, and decides whether it still holds everything
 * that it has acknowledged. Each part is verified alone and then against the others. A part that is damaged counts as
 * absent afterwards, so that a recovery can use the rest. A part that is only too new ends the inspection with a
 * {@link FileTooNew}, so that nothing heals or recovers the directory.
 */
final class Inspection implements AutoCloseable {
    private final Layout layout;
    private final List<Damage> damages = new ArrayList<>();
    private final Optional<DirectoryIdentity> identity;
    private final Optional<StoredSnapshot> snapshot;
    private final Optional<StoredLog> log;
    private Optional<StoredState> state;
    private Optional<StoredLog.Summary> entries = Optional.empty();
    private LogPosition lastLog = LogPosition.NONE;

    private interface Part<T> {
        T read() throws Damage;
    }

    private interface Check {
        void run() throws Damage;
    }

    private Inspection(Layout layout) {
        this.layout = layout;
        check(this::requireNoDamageFile);
        identity = read(this::readIdentity);
        state = read(() -> StoredState.verifyCurrent(layout.state()));
        snapshot = read(() -> StoredSnapshot.verifyNewest(layout.snapshots(), isFormatTwo()))
                .flatMap(newest -> newest);
        log = read(() -> StoredLog.open(layout.log()));
    }

    /** @throws StoreFault when the files cannot be read for a reason other than damage */
    static Inspection of(Layout layout) {
        RocksLibrary.load();
        layout.content().forEach(Inspection::requireReadable);
        Inspection inspection = new Inspection(layout);
        boolean done = false;
        try {
            inspection.compareParts();
            done = true;
            return inspection;
        } finally {
            if (!done) {
                inspection.close();
            }
        }
    }

    /** @throws FileTooNew as {@link #of} does, for the parts that only this method reads */
    DiskState diskState(Optional<Promise> promise) {
        if (isFormatTwo() && damages.isEmpty()) {
            Optional<StoredState> rows = newestRows(); // may find more damage
            if (damages.isEmpty()) {
                // This only looks for entries of a newer release, on which no Raft node may start.
                rows.ifPresent(known -> Replay.of(rows, known.position()).extendedBy(log.orElseThrow()));
                return describe(Condition.INTACT, lastLog, rows, promise);
            }
        }
        Replay replay = furthestReplay();
        replay.rows().ifPresent(StoredState::requireKnownLevel);
        if (replay.end().compareTo(lastLog) < 0) {
            damages.add(new Damage(
                    layout.log(),
                    "cannot be applied beyond entry " + replay.end().index()));
        }
        return describe(
                damages.isEmpty() ? Condition.FORMAT_ONE : Condition.DAMAGED, replay.end(), replay.rows(), promise);
    }

    private DiskState describe(
            Condition condition, LogPosition last, Optional<StoredState> rows, Optional<Promise> promise) {
        return new DiskState(
                condition,
                identity.map(DirectoryIdentity::clusterId),
                identity.map(DirectoryIdentity::history),
                identity.flatMap(DirectoryIdentity::incarnation),
                last,
                rows.map(StoredState::membership).orElse(Membership.NONE),
                isFormatOne() ? voters() : 0,
                promise,
                damages.isEmpty() ? "" : oneLine(damages.get(0).getMessage()) + noteOn(rows));
    }

    private String noteOn(Optional<StoredState> rows) {
        return rows.filter(used -> used.store().startsWith(layout.savedState())).isPresent()
                ? ", but the node has saved its state"
                : "";
    }

    Optional<DirectoryIdentity> identity() {
        return identity;
    }

    Optional<StoredLog> log() {
        return log;
    }

    List<Damage> damages() {
        return List.copyOf(damages);
    }

    /** Returns the state, the snapshot and the saved state, each only if intact and without later log entries. */
    List<Replay> storedStates() {
        List<Replay> candidates = new ArrayList<>();
        SavedState.newest(layout)
                .flatMap(folder -> read(() -> StoredState.verify(folder)))
                .ifPresent(rows -> candidates.add(Replay.of(Optional.of(rows), rows.position())));
        state.ifPresent(rows -> candidates.add(Replay.of(state, rows.position())));
        snapshotRows()
                .ifPresent(rows -> candidates.add(
                        Replay.of(Optional.of(rows), snapshot.orElseThrow().position())));
        return candidates;
    }

    /** Returns the replay that reaches furthest. A tie goes to the shorter replay, and then to the saved state. */
    Replay furthestReplay() {
        return Stream.concat(storedStates().stream(), Stream.of(Replay.of(Optional.empty(), LogPosition.NONE)))
                .map(replay -> log.map(replay::extendedBy).orElse(replay))
                .max(Comparator.comparing(Replay::end).thenComparing(Replay::start))
                .orElseThrow();
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\p{Cntrl}+", " ").strip();
    }

    @Override
    public void close() {
        log.ifPresent(StoredLog::close);
    }

    private void compareParts() {
        if (log.isPresent()) {
            entries = read(log.get()::verify);
            if (isFormatOne()) {
                check(() -> StoredLog.verifyWriteAheadLog(layout.log()));
            }
        }
        if (entries.isPresent()) {
            check(() -> findLastLog(log.orElseThrow(), entries.orElseThrow().last()));
            if (isFormatTwo()) {
                check(() -> requireSyncedEntry(log.orElseThrow()));
            }
        }
        if (identity.isPresent()) {
            check(this::requireCurrentTerm);
        }
        if (state.isPresent() && !check(() -> requireSameHistory(state.orElseThrow()))) {
            state = Optional.empty();
        }
    }

    private void requireNoDamageFile() throws Damage {
        if (Files.exists(layout.damageFile())) {
            String reason = new String(Damage.read(layout.damageFile()), StandardCharsets.UTF_8);
            throw recordedDamage(layout, reason);
        }
    }

    static Damage recordedDamage(Layout layout, String reason) {
        return new Damage(layout.damageFile(), "says: " + oneLine(reason));
    }

    private DirectoryIdentity readIdentity() throws Damage {
        try {
            return DirectoryIdentity.read(layout.identity());
        } catch (DirectoryRefused newerFormat) {
            throw new StoreFault(newerFormat.getMessage(), newerFormat);
        }
    }

    /** Finds Raft's last entry as JRaft will at its start, when it drops a log that the snapshot has overtaken. */
    private void findLastLog(StoredLog stored, LogPosition lastEntry) throws Damage {
        LogPosition base = snapshotPosition();
        if (stored.firstIndex() > base.index() + 1) {
            throw new Damage(
                    layout.snapshots(),
                    "has no snapshot of the entries " + (base.index() + 1) + " to " + (stored.firstIndex() - 1)
                            + ", which " + layout.log() + " does not hold either");
        }
        boolean continues =
                lastEntry.index() > base.index() && stored.termAt(base.index()).orElse(base.term()) == base.term();
        lastLog = continues ? lastEntry : base;
    }

    private void requireSyncedEntry(StoredLog stored) throws Damage {
        LogPosition synced = LastSyncedFile.read(layout.log());
        if (synced.index() <= snapshotPosition().index()) {
            return;
        }
        OptionalLong term = stored.termAt(synced.index());
        if (term.isEmpty() || (synced.term() != 0 && term.getAsLong() != synced.term())) {
            StoredLog.requireNoNewerRecord(layout.log());
            throw new Damage(
                    layout.log(),
                    "has lost entries: it had synced entry " + synced.index() + ", but it and " + layout.snapshots()
                            + " now end at entry " + lastLog.index() + " of term " + lastLog.term());
        }
    }

    /** Checks that the stored term is not behind the log or the state, since Raft saves a term before it uses it. */
    private void requireCurrentTerm() throws Damage {
        long used = Math.max(
                lastLog.term(), state.map(rows -> rows.position().term()).orElse(0L));
        Path file = isFormatTwo() ? DurableVote.path(layout.meta()) : DurableVote.formatOnePath(layout.meta());
        if (isFormatOne() && used == 0 && Files.isDirectory(layout.meta()) && !Files.exists(file)) {
            return; // JRaft wrote its file at the first election
        }
        long term = (isFormatTwo() ? DurableVote.read(layout.meta()) : DurableVote.readFormatOne(layout.meta())).term();
        if (term < used) {
            throw new Damage(file, "has term " + term + ", but the log or the state has reached term " + used);
        }
    }

    private void requireSameHistory(StoredState rows) throws Damage {
        LogPosition applied = rows.position();
        if (snapshot.isPresent() && applied.index() <= snapshot.get().manifest().index()) {
            var manifest = snapshot.get().manifest();
            if (applied.index() == manifest.index()
                    && (applied.term() != manifest.term()
                            || !rows.applied().digest().toString().equals(manifest.digest()))) {
                throw new Damage(
                        rows.store(),
                        "differs from " + snapshot.get().checkpoint() + ", although both are at entry "
                                + applied.index());
            }
            return;
        }
        // A follower may apply an entry while the stale entries that it replaces are still on disk.
        if (entries.isEmpty() || applied.term() > entries.get().last().term()) {
            return;
        }
        long term = log.orElseThrow().termAt(applied.index()).orElse(applied.term());
        if (term != applied.term()) {
            throw new Damage(
                    rows.store(),
                    "has applied entry " + applied.index() + " of term " + applied.term() + ", which has term " + term
                            + " in " + layout.log());
        }
    }

    /** Returns the state, or the snapshot that will replace it at the next start. */
    private Optional<StoredState> newestRows() {
        long applied = state.map(rows -> rows.position().index()).orElse(0L);
        return snapshot.filter(stored -> stored.manifest().index() > applied)
                .flatMap(stored -> snapshotRows())
                .or(() -> state);
    }

    private Optional<StoredState> snapshotRows() {
        return snapshot.flatMap(stored -> read(() -> StoredState.verify(stored.checkpoint())));
    }

    private int voters() {
        return entries.flatMap(StoredLog.Summary::configuration)
                .filter(entry -> entry.getId().getIndex() > snapshotPosition().index())
                .map(entry -> entry.getPeers().size())
                .or(() -> snapshot.map(StoredSnapshot::voters))
                .orElse(0);
    }

    private LogPosition snapshotPosition() {
        return snapshot.map(StoredSnapshot::position).orElse(LogPosition.NONE);
    }

    private boolean isFormatOne() {
        return identity.filter(DirectoryIdentity::isFormatOne).isPresent();
    }

    private boolean isFormatTwo() {
        return identity.isPresent() && !isFormatOne();
    }

    private <T> Optional<T> read(Part<T> part) {
        try {
            return Optional.of(part.read());
        } catch (Damage damage) {
            damages.add(damage);
            return Optional.empty();
        }
    }

    private boolean check(Check check) {
        try {
            check.run();
            return true;
        } catch (Damage damage) {
            damages.add(damage);
            return false;
        }
    }

    /** Without this check, a file that this user may not see would look missing. */
    private static void requireReadable(Path path) {
        if (!Files.exists(path)) {
            throw new StoreFault(path + " is a link to something that is not there; is a volume not mounted?");
        }
        boolean directory = Files.isDirectory(path);
        if (!Files.isReadable(path) || (directory && !Files.isExecutable(path))) {
            throw new StoreFault(path + " cannot be read by this user; check its owner and permissions");
        }
        if (directory) {
            Disk.list(path).forEach(Inspection::requireReadable);
        }
    }
}
