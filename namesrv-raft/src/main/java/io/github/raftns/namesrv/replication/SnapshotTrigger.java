package io.github.raftns.namesrv.replication;

import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Triggers a snapshot when many entries or bytes have been applied since the last one. At a restart JRaft reads and
 * verifies all of them, which can take minutes although none is applied again. It also replaces a snapshot that is
 * outdated for another reason.
 *
 * <p>The timer thread polls and owns the state, except that the end of a snapshot clears a flag.
 */
final class SnapshotTrigger {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotTrigger.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
    /** About a second of replay. */
    static final long BYTES_MAX = 256L << 20;

    private final Supplier<LogIndex> applied;
    private final LongSupplier appliedBytes;
    private final Supplier<LogIndex> snapshot;
    private final BooleanSupplier isOutdated;
    private final Supplier<CompletionStage<Void>> take;
    private final int entriesMax;
    private volatile boolean taking;
    private LogIndex seenSnapshot;
    private long bytesAtSnapshot; // the applied bytes when a poll first saw the last snapshot

    /**
     * @param appliedBytes gives the size of all entries applied since the node started
     * @param snapshot gives the index of the last snapshot
     * @param isOutdated says whether the last snapshot must be replaced, however few entries follow it
     * @param take takes a new snapshot
     */
    SnapshotTrigger(
            Supplier<LogIndex> applied,
            LongSupplier appliedBytes,
            Supplier<LogIndex> snapshot,
            BooleanSupplier isOutdated,
            Supplier<CompletionStage<Void>> take,
            int entriesMax) {
        this.applied = applied;
        this.appliedBytes = appliedBytes;
        this.snapshot = snapshot;
        this.seenSnapshot = snapshot.get();
        this.isOutdated = isOutdated;
        this.take = take;
        this.entriesMax = entriesMax;
    }

    Timers.Timer watch(Timers timers) {
        return timers.every(POLL_INTERVAL, this::poll);
    }

    private void poll() {
        LogIndex latest = snapshot.get();
        if (!latest.equals(seenSnapshot)) {
            seenSnapshot = latest;
            bytesAtSnapshot = appliedBytes.getAsLong();
        }
        long entries = applied.get().value() - latest.value();
        boolean isReplayLong = entries >= entriesMax || appliedBytes.getAsLong() - bytesAtSnapshot >= BYTES_MAX;
        if (taking || !(isReplayLong || isOutdated.getAsBoolean())) {
            return;
        }
        taking = true;
        take.get().whenComplete((taken, fault) -> {
            taking = false;
            if (fault != null) {
                LOG.warn(
                        "{} entries since the last snapshot, and none can be taken now: {}",
                        entries,
                        fault.getMessage());
            }
        });
    }
}
