package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks after a runtime whose files were deleted while it ran. Its memory may hold the last copy of acknowledged
 * writes, and the other nodes may have lost their files too. So it goes on answering lookups until a leader can heal
 * it, and its applied state is saved for a recovery. Runs on the lifecycle's thread.
 */
final class LostFiles {
    private static final Logger LOG = LoggerFactory.getLogger(LostFiles.class);

    /** The save is repeated, since it may have failed, or whatever deleted the files may have deleted it too. */
    private static final Duration SAVE_INTERVAL = Duration.ofSeconds(10);

    /**
     * How long a leader must have answered before this node heals. The leader may have lost its files too, and needs
     * some seconds to notice. The leader of a recovered cluster also needs some seconds to open its remoting port.
     */
    private static final Duration HEALING_DELAY = Duration.ofSeconds(5);

    private static final String RECOVER = "Stop whatever deletes files, and start any member that is down. If there is"
            + " still no healthy majority, run \"ns recover\"";

    private final RaftRuntime runtime;
    private final String damage;
    private final MonotonicClock clock;
    private long noLeaderNanos;
    private long triedIndex = -1;
    private long triedNanos;
    private Optional<String> failure = Optional.empty();

    LostFiles(RaftRuntime runtime, String damage, MonotonicClock clock) {
        this.runtime = runtime;
        this.damage = damage;
        this.clock = clock;
        this.noLeaderNanos = clock.nanoTime();
    }

    /** Call it in each round: entries that were committed before Raft halted may be applied after a save. */
    void saveIfDue() {
        if (runtime.status().appliedIndex() != triedIndex || clock.nanoTime() - triedNanos >= SAVE_INTERVAL.toNanos()) {
            save();
        }
    }

    /** Adjusts the step that was chosen for a damaged directory. The caller keeps the runtime running during a wait. */
    Step adjust(Step step, MemberReports reports) {
        if (reports.leaders().isEmpty()) {
            noLeaderNanos = clock.nanoTime();
        }
        if (step instanceof Step.Join && clock.nanoTime() - noLeaderNanos < HEALING_DELAY.toNanos()) {
            return waiting("It waits for a leader to heal from");
        }
        if (step instanceof Step.Wait wait) {
            return waiting(reports.leaders().isEmpty() ? RECOVER : "It cannot heal yet: " + wait.why());
        }
        return step;
    }

    private Step waiting(String next) {
        return new Step.Wait(damage + ". Do not restart this node: it answers lookups from memory, and "
                + failure.map(cause -> "cannot save its state: " + cause).orElse("has saved its state") + ". " + next);
    }

    /** Saves the state now, and returns why that failed. */
    Optional<String> save() {
        long index = runtime.status().appliedIndex();
        Optional<String> result = runtime.saveState(damage);
        if (index != triedIndex || !result.equals(failure)) {
            result.ifPresentOrElse(
                    cause -> LOG.error("event=state-not-saved reason={}", Printable.quoted(cause)),
                    () -> LOG.info("event=state-saved index={}", index));
        }
        triedIndex = index;
        triedNanos = clock.nanoTime();
        failure = result;
        return result;
    }
}
