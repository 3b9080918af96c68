package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.replication.apply.DamagedCheckpoint;
import io.github.raftns.namesrv.replication.disk.DirectoryInUse;
import io.github.raftns.namesrv.replication.lifecycle.StorageState;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.store.StoreFault;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the data directory of one replica, and decides what a fault of replication means. If the directory explains
 * the fault, the node goes on: it serves lookups until there is space again, or verifies the directory and heals. Any
 * other fault ends the process. Thread-safe; the disk is touched only on the disk thread.
 */
final class StorageWatch {
    static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(StorageWatch.class);

    /** A restart interrupts lookups, so the space must have been there for this many checks in a row. */
    private static final int CHECKS_WITH_FREE_SPACE = 3;

    /** If a write failed although there seems to be space, the next attempt may fail too, and comes after a minute. */
    private static final int CHECKS_IF_NEVER_SEEN_FULL = 30;

    private final NodeContext node;
    private final DirectoryInUse directory;
    private final Timers diskThread;
    private final Consumer<String> haltRaft;
    private volatile StorageState state = new StorageState.Writable();
    private int checksLeft = CHECKS_IF_NEVER_SEEN_FULL; // disk thread
    private boolean failureLogged; // disk thread

    StorageWatch(NodeContext node, Timers diskThread, Consumer<String> haltRaft) {
        this.node = node;
        this.directory = new DirectoryInUse(node.config().dataDirectory());
        this.diskThread = diskThread;
        this.haltRaft = haltRaft;
    }

    StorageState state() {
        return state;
    }

    /** Returns why the node takes no part in Raft, if that is because its disk is full. */
    Optional<String> whyUnwritable() {
        return state instanceof StorageState.Unwritable unwritable ? Optional.of(unwritable.why()) : Optional.empty();
    }

    void markUnwritable(String cause) {
        String why =
                "the data directory takes no writes (" + cause + "), so this node only answers lookups; it takes part"
                        + " again by itself once " + (DirectoryInUse.FREE_BYTES_MIN >> 20) + " MiB are free";
        LOG.error("event=unwritable reason={}", Printable.quoted(why));
        change(new StorageState.Unwritable(why));
    }

    /** Runs on the disk thread at every interval. */
    void check() {
        directory.whyLost().map(StorageState.Lost::new).ifPresent(this::change);
        if (state instanceof StorageState.Writable) {
            storeHeldByPeers();
        } else if (state instanceof StorageState.Unwritable) {
            checksLeft = directory.whyNoSpaceFor(DirectoryInUse.FREE_BYTES_MIN).isEmpty()
                    ? checksLeft - 1
                    : CHECKS_WITH_FREE_SPACE;
            if (checksLeft == 0) {
                change(new StorageState.NeedsRestart("the data directory has space again"));
            }
        }
    }

    /** Takes the first fault of replication, on a thread that may end the process. A disk that hangs explains nothing. */
    void failed(String reason, Throwable cause) {
        CompletableFuture.runAsync(() -> explain(reason, cause), task -> diskThread.after(Duration.ZERO, task))
                .completeOnTimeout(null, INTERVAL.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (state instanceof StorageState.Writable) {
            node.fatal().fault(reason, cause);
        } else {
            haltRaft.accept(reason);
        }
    }

    private void explain(String reason, Throwable cause) {
        Optional<String> lost = directory.whyLost();
        if (lost.isPresent()) {
            change(new StorageState.Lost(lost.get()));
        } else if (cause instanceof DamagedCheckpoint) {
            change(new StorageState.NeedsRestart(reason));
        } else {
            if (directory.whyNoSpaceFor(DirectoryInUse.FREE_BYTES_MIN).isPresent()) {
                checksLeft = CHECKS_WITH_FREE_SPACE;
            }
            whyFull(directory, reason + ": " + cause).ifPresent(this::markUnwritable);
        }
    }

    /** Returns why a write that failed with this message lacked space. Its own files may have been deleted since. */
    static Optional<String> whyFull(DirectoryInUse directory, String failure) {
        return directory
                .whyNoSpaceFor(DirectoryInUse.FREE_BYTES_MIN)
                .or(() -> Stream.of("No space left on device", "quota exceeded")
                        .filter(failure::contains)
                        .findFirst());
    }

    private void storeHeldByPeers() {
        try {
            node.directory().storeHeldByPeers();
            failureLogged = false;
        } catch (StoreFault unwritable) {
            if (!failureLogged) {
                LOG.warn("what the peers hold is not stored, and that is tried again: {}", unwritable.getMessage());
            }
            failureLogged = true;
        }
    }

    private void change(StorageState next) {
        state = next;
        node.clusterChanged().run();
    }
}
