package io.github.raftns.namesrv.replication;

import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Triggers a snapshot when many entries have been applied since the last one. JRaft replays all of those at a restart,
 * and although each is skipped, a node with many of them would be away for minutes.
 *
 * <p>The timer thread polls and owns the state, except that the end of a snapshot clears a flag.
 */
final class ReplayBound {
    private static final Logger LOG = LoggerFactory.getLogger(ReplayBound.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private final Supplier<LogIndex> applied;
    private final Supplier<LogIndex> snapshot;
    private final Supplier<CompletionStage<Void>> take;
    private final int entriesMax;
    private volatile boolean taking;

    /**
     * @param snapshot index of the last one
     * @param take takes another one
     */
    ReplayBound(
            Supplier<LogIndex> applied,
            Supplier<LogIndex> snapshot,
            Supplier<CompletionStage<Void>> take,
            int entriesMax) {
        this.applied = applied;
        this.snapshot = snapshot;
        this.take = take;
        this.entriesMax = entriesMax;
    }

    Timers.Timer watch(Timers timers) {
        return timers.every(POLL_INTERVAL, this::poll);
    }

    private void poll() {
        long entries = applied.get().value() - snapshot.get().value();
        if (taking || entries < entriesMax) {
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
