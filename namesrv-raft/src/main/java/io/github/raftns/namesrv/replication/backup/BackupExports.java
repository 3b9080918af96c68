package io.github.raftns.namesrv.replication.backup;

import com.google.protobuf.ByteString;
import io.github.raftns.namesrv.replication.leadership.ReadBarrier;
import io.github.raftns.namesrv.replication.leadership.ReadNotPossible;
import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.time.DaemonThreads;
import io.github.raftns.rpc.time.Futures;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.time.WallClock;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.BackupHandle;
import io.github.raftns.rpc.wire.BeginBackup;
import io.github.raftns.rpc.wire.ReadBackup;
import io.github.raftns.store.StoreSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the commands of {@code ns backup}: it writes a verified backup into the data directory, called an export, and
 * hands it out in chunks. An export is deleted when its end (the empty chunk) has been read, when it has been unused for
 * a minute, or when it is the least recently used of two and a third is begun.
 *
 * <p>Any thread may call. {@link #begin} and {@link #read} never block, and their stages never fail.
 */
public final class BackupExports implements AutoCloseable {
    static final int CHUNK_BYTES_MAX = 1 << 20;
    static final Duration UNUSED_MAX = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(BackupExports.class);
    private static final String FILE_PREFIX = "backup-export-";
    private static final int EXPORTS_MAX = 2;
    private static final Duration BARRIER_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);
    private static final AdminReply STOPPING =
            reply(AdminResult.UNAVAILABLE, "this node is stopping or restarting; run ns backup again");

    private final Path dataDirectory;
    private final UUID clusterId;
    private final UUID historyId;
    private final Supplier<StoreSnapshot> state;
    private final ReadBarrier barrier;
    private final Timers timers;
    private final WallClock clock;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(DaemonThreads.named("raftns-backup"));

    /** By id, the least recently used first. Only {@link #thread} uses it. */
    private final Map<String, Export> exports = new LinkedHashMap<>();

    private volatile boolean closed;

    private record Export(Path file, long bytes, Timers.Timer expiry) {}

    /** Deletes the exports that an earlier run has left in the directory. */
    public BackupExports(
            Path dataDirectory,
            UUID clusterId,
            UUID historyId,
            Supplier<StoreSnapshot> state,
            ReadBarrier barrier,
            Timers timers,
            WallClock clock) {
        this.dataDirectory = dataDirectory;
        this.clusterId = clusterId;
        this.historyId = historyId;
        this.state = state;
        this.barrier = barrier;
        this.timers = timers;
        this.clock = clock;
        deleteLeftovers();
    }

    /** Writes an export. Without {@code --stale}, it holds every write that was acknowledged before this call. */
    public CompletionStage<AdminReply> begin(BeginBackup request) {
        if (request.getStale()) {
            return onOwnThread(this::export);
        }
        return CompletableFuture.completedFuture(ReadPolicy.LINEARIZABLE)
                .thenCompose(policy -> barrier.await(policy, BARRIER_TIMEOUT))
                .handle((passed, fault) -> Optional.ofNullable(fault))
                .thenCompose(fault -> fault.isEmpty()
                        ? onOwnThread(this::export)
                        : CompletableFuture.completedFuture(notConfirmed(fault.get())));
    }

    /** Returns up to 1 MiB of an export, and an empty chunk at its end. */
    public CompletionStage<AdminReply> read(ReadBackup request) {
        return onOwnThread(() -> chunk(request.getBackupId(), request.getOffset()));
    }

    /** Waits for an export that is being written, so that its store snapshot is closed, and deletes all exports. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        thread.execute(() -> List.copyOf(exports.keySet()).forEach(this::discard));
        thread.shutdown();
        try {
            if (!thread.awaitTermination(CLOSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                LOG.warn(
                        "event=backup-failed reason=\"an export is still being written after {} s\"",
                        CLOSE_TIMEOUT.toSeconds());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        deleteLeftovers();
    }

    private CompletableFuture<AdminReply> onOwnThread(Supplier<AdminReply> command) {
        try {
            return CompletableFuture.supplyAsync(() -> closed ? STOPPING : command.get(), thread)
                    .exceptionally(BackupExports::failed);
        } catch (RejectedExecutionException shutDown) {
            return CompletableFuture.completedFuture(STOPPING);
        }
    }

    private AdminReply export() {
        if (exports.size() == EXPORTS_MAX) {
            discard(exports.keySet().iterator().next());
        }
        String id = UUID.randomUUID().toString();
        Path file = dataDirectory.resolve(FILE_PREFIX + id);
        try {
            return export(id, file);
        } catch (IOException failed) {
            return refusedAndLogged("the backup cannot be written to " + file + " (" + failed
                    + "); make sure that this disk is writable and not full, or back up another node");
        } catch (BackupUnreadable wrong) {
            return refusedAndLogged("the backup of this node's state does not verify: it " + wrong.problem()
                    + "; run ns verify --deep, and back up another node");
        } finally {
            if (!exports.containsKey(id)) {
                delete(file);
            }
        }
    }

    private AdminReply export(String id, Path file) throws IOException, BackupUnreadable {
        try (StoreSnapshot snapshot = state.get()) {
            if (StateRows.membership(snapshot).equals(Membership.NONE)) {
                return reply(AdminResult.REFUSED, "this node has not received any state yet; back up another node");
            }
            BackupFile.write(file, snapshot, clusterId, historyId, Instant.ofEpochMilli(clock.millis()));
        }
        BackupHeader header = BackupFile.verify(file);
        long bytes = Files.size(file);
        keep(id, file, bytes);
        LOG.info("event=backup-exported index={} rows={} bytes={}", header.index(), header.rows(), bytes);
        return reply(AdminResult.DONE, "wrote a backup of " + header.rows() + " rows at index " + header.index())
                .toBuilder()
                .setBackup(BackupHandle.newBuilder()
                        .setBackupId(id)
                        .setBytes(bytes)
                        .setHistoryId(historyId.toString())
                        .setIndex(header.index())
                        .setDigest(header.digest().toString())
                        .setRows(header.rows()))
                .build();
    }

    private AdminReply chunk(String id, long offset) {
        Export export = exports.get(id);
        if (export == null) {
            return reply(
                    AdminResult.REFUSED,
                    "this node has no backup '" + Printable.excerpt(id)
                            + "': it was read to its end, has expired, or is on another node; run ns backup again");
        }
        if (Long.compareUnsigned(offset, export.bytes()) > 0) {
            return reply(
                    AdminResult.REFUSED,
                    "offset " + Long.toUnsignedString(offset) + " is beyond the backup's " + export.bytes()
                            + " bytes; read from an offset within it");
        }
        byte[] chunk;
        try (InputStream in = Files.newInputStream(export.file())) {
            in.skipNBytes(offset);
            chunk = in.readNBytes(CHUNK_BYTES_MAX);
        } catch (IOException failed) {
            discard(id);
            return refusedAndLogged(export.file() + " cannot be read (" + failed + "); run ns backup again");
        }
        if (chunk.length == 0) {
            discard(id);
        } else {
            exports.remove(id).expiry().cancel();
            keep(id, export.file(), export.bytes());
        }
        return AdminReply.newBuilder()
                .setResult(AdminResult.DONE)
                .setChunk(ByteString.copyFrom(chunk))
                .build();
    }

    private void keep(String id, Path file, long bytes) {
        exports.put(id, new Export(file, bytes, timers.after(UNUSED_MAX, () -> expire(id))));
    }

    /** Runs on the timer thread, which must not wait for the disk. */
    private void expire(String id) {
        try {
            thread.execute(() -> discard(id));
        } catch (RejectedExecutionException shutDown) {
            LOG.debug("export {} expired during close, which deletes it", id);
        }
    }

    private void discard(String id) {
        Export export = exports.remove(id);
        if (export != null) {
            export.expiry().cancel();
            delete(export.file());
        }
    }

    private void deleteLeftovers() {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(dataDirectory, FILE_PREFIX + "*")) {
            files.forEach(BackupExports::delete);
        } catch (IOException | DirectoryIteratorException failed) {
            LOG.warn(
                    "event=backup-not-deleted path={} reason={}",
                    Printable.field(dataDirectory),
                    Printable.quoted(failed.toString()));
        }
    }

    private static void delete(Path file) {
        try {
            Files.deleteIfExists(file);
        } catch (IOException failed) {
            LOG.warn(
                    "event=backup-not-deleted path={} reason={}",
                    Printable.field(file),
                    Printable.quoted(failed.toString()));
        }
    }

    private static AdminReply notConfirmed(Throwable fault) {
        if (Futures.cause(fault) instanceof ReadNotPossible reason) {
            return reply(
                    AdminResult.UNAVAILABLE,
                    "no leader confirmed that this node is up to date (" + reason.getMessage()
                            + "); try again, or use --stale to back up what this node has");
        }
        return failed(fault);
    }

    private static AdminReply failed(Throwable fault) {
        LOG.error("event=backup-failed", fault);
        return reply(
                AdminResult.REFUSED,
                "the backup failed (" + Futures.cause(fault) + "); see this node's log, and back up another node");
    }

    private static AdminReply refusedAndLogged(String message) {
        LOG.warn("event=backup-failed reason={}", Printable.quoted(message));
        return reply(AdminResult.REFUSED, message);
    }

    private static AdminReply reply(AdminResult result, String message) {
        return AdminReply.newBuilder()
                .setResult(result)
                .setMessage(Printable.of(message))
                .build();
    }
}
