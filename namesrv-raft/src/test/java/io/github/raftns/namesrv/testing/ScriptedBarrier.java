package io.github.raftns.namesrv.testing;

import io.github.raftns.namesrv.replication.leadership.ReadBarrier;
import io.github.raftns.namesrv.replication.leadership.ReadNotPossible;
import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Fakes a read barrier that lets every read pass, unless the test removes the quorum or inserts an action. For one
 * thread.
 */
public final class ScriptedBarrier implements ReadBarrier {
    private boolean majority = true;
    private Runnable meanwhile = () -> {};
    private int asked;
    private boolean paused;
    private final List<CompletableFuture<Void>> waiting = new ArrayList<>();
    private Duration lastTimeout = Duration.ZERO;

    /** From now on nobody confirms a linearizable read. */
    public void loseMajority() {
        majority = false;
    }

    /** Happens while the next linearizable read waits. */
    public void meanwhile(Runnable event) {
        meanwhile = event;
    }

    /** From now on every read waits. */
    public void pause() {
        paused = true;
    }

    /** How many wait. */
    public int waiting() {
        return waiting.size();
    }

    /** How long the last one that waits would do so. */
    public Duration lastTimeout() {
        return lastTimeout;
    }

    /** Those that wait pass, and later ones do not wait. */
    public void resume() {
        end(read -> read.complete(null));
    }

    /** Those that wait are told that it cannot be had. */
    public void refuse(String why) {
        end(read -> read.completeExceptionally(new ReadNotPossible(why)));
    }

    private void end(Consumer<CompletableFuture<Void>> how) {
        paused = false;
        List<CompletableFuture<Void>> ended = List.copyOf(waiting);
        waiting.clear();
        ended.forEach(how);
    }

    /** Linearizable reads so far. */
    public int asked() {
        return asked;
    }

    @Override
    public CompletionStage<Void> await(ReadPolicy policy, Duration timeout) {
        if (paused) {
            lastTimeout = timeout;
            CompletableFuture<Void> read = new CompletableFuture<>();
            waiting.add(read);
            return read;
        }
        if (!(policy instanceof ReadPolicy.Linearizable)) {
            return CompletableFuture.completedStage(null);
        }
        asked++;
        Runnable event = meanwhile;
        meanwhile = () -> {};
        event.run();
        return majority
                ? CompletableFuture.completedStage(null)
                : CompletableFuture.failedStage(new ReadNotPossible("no majority"));
    }
}
