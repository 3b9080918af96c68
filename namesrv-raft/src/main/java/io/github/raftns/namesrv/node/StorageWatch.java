package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.replication.RaftReplication;
import io.github.raftns.namesrv.replication.apply.DamagedCheckpoint;
import io.github.raftns.namesrv.replication.disk.DirectoryInUse;
import io.github.raftns.namesrv.replication.disk.DiskProbe;
import io.github.raftns.namesrv.replication.lifecycle.DiskState;
import io.github.raftns.namesrv.replication.lifecycle.StorageState;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.time.DaemonThreads;
import io.github.raftns.store.StoreFault;
import io.github.raftns.store.StoreSnapshot;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the data directory of one runtime, and decides what a fault of replication means. If the directory explains
 * the fault, Raft halts and the node goes on answering lookups, until it can write again or is healed. Any other fault
 * ends the process. Thread-safe.
 */
final class StorageWatch {
    static final Duration INTERVAL = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(StorageWatch.class);

    private final NodeContext node;
    private final DirectoryInUse directory;
    private final DiskProbe probe;
    private final RaftReplication replication;
    private final RestartDelay restart;
    private volatile StorageState state = new StorageState.Writable();
    private volatile boolean haltRequested;
    private boolean failureLogged; // disk thread

    StorageWatch(NodeContext node, DiskState disk, RaftReplication replication, RestartDelay restart) {
        this.node = node;
        this.directory = new DirectoryInUse(
                node.config().dataDirectory(), disk.incarnation().orElseThrow());
        this.probe = new DiskProbe(node.config().dataDirectory());
        this.replication = replication;
        this.restart = restart;
    }

    StorageState state() {
        return state;
    }

    /** Returns why the node takes no part in Raft, if that is because its directory takes no writes. */
    Optional<String> whyUnwritable() {
        return state instanceof StorageState.Unwritable unwritable ? Optional.of(unwritable.why()) : Optional.empty();
    }

    void markUnwritable(String cause) {
        if (isWritable()) {
            restart.lengthen();
        }
        String why = "the data directory takes no writes (" + cause
                + "), so this node only answers lookups; it takes part again by itself once it can write";
        LOG.error("event=unwritable reason={}", Printable.quoted(why));
        change(new StorageState.Unwritable(why));
    }

    /** Runs on the disk thread at every interval. */
    void check() {
        checkFiles();
        if (state instanceof StorageState.Writable) {
            storeHeldByPeers();
        } else if (state instanceof StorageState.Unwritable && restart.isOver(isWritable())) {
            node.directory().lockAgain();
            change(new StorageState.NeedsRestart("the data directory can be used again"));
        }
    }

    private void checkFiles() {
        if (state instanceof StorageState.Lost) {
            return;
        }
        Optional<String> lost = directory.whyLost().or(this::whyStateLost);
        if (lost.isPresent()) {
            haltAndChange(lost.get(), new StorageState.Lost(lost.get()));
        } else {
            directory.pathWithNewInode().ifPresent(this::checkNewInode);
        }
    }

    private Optional<String> whyStateLost() {
        try (StoreSnapshot rows = replication.stateSnapshot()) {
            return rows.deletedFile().map(file -> file + " was deleted while the node ran");
        } catch (IllegalStateException runtimeHasStopped) {
            return Optional.empty(); // its directory is verified before the next one starts
        }
    }

    private void checkNewInode(Path path) {
        if (state instanceof StorageState.Writable) {
            String why = path + " has another inode number, so this node opens and verifies its files again";
            haltAndChange(why, new StorageState.Unwritable(why));
        } else if (replication.directoryLacksWrites()) {
            change(new StorageState.Lost(path + " was exchanged for an earlier copy while the node ran"));
        }
    }

    /**
     * Raft halts first, so that a node which reports the new state takes no more entries. JRaft reports the halt as a
     * fault, possibly before the state has changed, and that fault must not end the process.
     */
    private void haltAndChange(String reason, StorageState next) {
        haltRequested = true;
        try {
            replication.halt(reason);
        } finally {
            change(next);
        }
    }

    private boolean expectsNoFault() {
        return !haltRequested && state instanceof StorageState.Writable;
    }

    /** Handles replication's first fault; may end the process. The fault is fatal if the check of the disk hangs. */
    void failed(String reason, Throwable cause) {
        if (expectsNoFault()) {
            DaemonThreads.runAndWait("raftns-disk-fault", INTERVAL, () -> explain(reason, cause));
        }
        if (expectsNoFault()) {
            node.fatal().fault(reason, cause);
        } else {
            replication.halt(reason);
        }
    }

    private void explain(String reason, Throwable cause) {
        checkFiles();
        if (!expectsNoFault()) {
            return;
        }
        Optional<String> unwritable = probe.explain(reason + ": " + cause);
        if (unwritable.isPresent()) {
            markUnwritable(unwritable.get());
        } else if (cause instanceof DamagedCheckpoint) {
            change(new StorageState.NeedsRestart(reason));
        }
    }

    private boolean isWritable() {
        return probe.whyUnwritable(DiskProbe.FREE_BYTES_MIN).isEmpty();
    }

    private void storeHeldByPeers() {
        try {
            node.directory().storeHeldByPeers();
            failureLogged = false;
        } catch (StoreFault unwritable) {
            if (!failureLogged) {
                LOG.warn("the peers' log positions cannot be stored; trying again: {}", unwritable.getMessage());
            }
            failureLogged = true;
        }
    }

    /** Changes the state, unless it is {@code Lost}: no other thread's finding may override that. */
    private synchronized void change(StorageState next) {
        if (!(state instanceof StorageState.Lost)) {
            state = next;
            node.clusterChanged().run();
        }
    }
}
