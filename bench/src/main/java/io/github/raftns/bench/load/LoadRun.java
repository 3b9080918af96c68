package io.github.raftns.bench.load;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;

/** One run over some connections: sends, and records what comes back. Lives on the event loop, save for its result. */
abstract sealed class LoadRun permits ClosedLoop, FloodRun, OpenLoop, UntilAccepted {
    private static final int DIGITS = 3;

    private final EventLoop loop;
    private final List<LoadConnection> connections;
    private final List<RequestSource> sources;
    private final Duration time;
    private long endNanos;
    private final CompletableFuture<LoadResult> result = new CompletableFuture<>();
    private final Histogram micros = new Histogram(DIGITS);
    private final Histogram late = new Histogram(DIGITS);
    private long begun;
    private long sent;
    private long answers;
    private long failures;

    LoadRun(EventLoop loop, List<LoadConnection> connections, List<RequestSource> sources, Duration time) {
        this.loop = loop;
        this.connections = connections;
        this.sources = sources;
        this.time = time;
        this.endNanos = time.toNanos();
    }

    /** Completed when the last answer is there. */
    final CompletableFuture<LoadResult> result() {
        return result;
    }

    /** The longest that requests are sent. */
    final Duration time() {
        return time;
    }

    final List<LoadConnection> connections() {
        return connections;
    }

    final void start() {
        begun = System.nanoTime();
        for (int i = 0; i < connections.size(); i++) {
            connections.get(i).begin(this, sources.get(i));
        }
        begin();
        connections.forEach(LoadConnection::reportLoss);
    }

    /** Sends the first requests. */
    abstract void begin();

    /** So many answers of that connection were read. */
    abstract void more(LoadConnection connection, int answered);

    /** One of them had another code than 0. */
    void refused(LoadConnection connection) {
        // it is counted, and no more
    }

    /** One of them had code 0. */
    void accepted(LoadConnection connection) {
        // likewise
    }

    /** On the event loop; a fault there ends the run. Any thread. */
    @SuppressWarnings("FutureReturnValueIgnored") // whatever the end, it is one
    final void later(long nanos, Runnable step) {
        CompletableFuture.runAsync(step, task -> loop.schedule(task, nanos, TimeUnit.NANOSECONDS))
                .whenComplete((done, fault) -> {
                    if (fault != null) {
                        result.completeExceptionally(fault);
                    }
                });
    }

    /** From now on nothing is due. */
    final void end() {
        endNanos = Math.min(endNanos, now());
    }

    /** @param nanos since the begin */
    final boolean isOver(long nanos) {
        return nanos >= endNanos;
    }

    /** Nanoseconds since the begin. */
    final long now() {
        return System.nanoTime() - begun;
    }

    /** @param due nanoseconds since the begin */
    final void send(LoadConnection connection, int count, long due) {
        sent += count;
        connection.send(count, Frames.OPAQUE_MIN + (int) (due / 1_000));
    }

    /** One whose time has come. */
    final void sendDue(LoadConnection connection, long due) {
        late.recordValue(Math.max(0, now() - due) / 1_000);
        send(connection, 1, due);
    }

    final void answered(LoadConnection connection, int opaque, int code) {
        micros.recordValue(Math.max(0, now() / 1_000 - (opaque - Frames.OPAQUE_MIN)));
        answers++;
        if (code != 0) {
            failures++;
            refused(connection);
        } else {
            accepted(connection);
        }
    }

    final void endIfAllIsAnswered() {
        if (answers == sent) {
            complete();
        }
    }

    /** Requests that are still unanswered count as failures. */
    final void complete() {
        result.complete(
                new LoadResult(answers, failures + sent - answers, Duration.ofNanos(now()), micros.copy(), late));
    }

    /** Fails the run. */
    void lost(LoadConnection connection, String reason) {
        result.completeExceptionally(new IllegalStateException(reason));
    }
}
