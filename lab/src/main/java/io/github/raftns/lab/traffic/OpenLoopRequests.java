package io.github.raftns.lab.traffic;

import static org.awaitility.Awaitility.await;

import io.github.raftns.client.api.NameServerException;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.traffic.RequestResults.Answer;
import io.github.raftns.rpc.time.Futures;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/**
 * Sends requests at a fixed rate without waiting for earlier answers (an open loop). One thread asks; answers are noted
 * where they complete.
 */
@SuppressWarnings("FutureReturnValueIgnored") // each outcome is written down
public final class OpenLoopRequests implements AutoCloseable {
    private static final Duration END_TIMEOUT = Duration.ofSeconds(30);

    private final RequestResults answers = new RequestResults();
    private final AtomicInteger open = new AtomicInteger();
    private final CompletableFuture<Void> asking;
    private volatile boolean ending;

    private OpenLoopRequests(int perSecond, IntFunction<CompletableFuture<?>> ask) {
        long periodNanos = TimeUnit.SECONDS.toNanos(1) / perSecond;
        this.asking = CompletableFuture.runAsync(() -> run(periodNanos, ask), work -> {
            Thread thread = new Thread(work, "steady-pace");
            thread.setDaemon(true);
            thread.start();
        });
    }

    /** @param ask sends the request of that number, from 0, without waiting for its answer */
    public static OpenLoopRequests begin(int perSecond, IntFunction<CompletableFuture<?>> ask) {
        return new OpenLoopRequests(perSecond, ask);
    }

    public RequestResults answers() {
        return answers;
    }

    private void run(long periodNanos, IntFunction<CompletableFuture<?>> ask) {
        long due = System.nanoTime();
        for (int number = 0; !ending; number++) {
            DueTime.await(due);
            open.incrementAndGet();
            long since = due;
            int question = number;
            ask.apply(number).whenComplete((answer, fault) -> {
                Optional<String> failure = Optional.ofNullable(fault).map(OpenLoopRequests::reason);
                answers.add(question, new Answer(since, System.nanoTime() - since, failure));
                open.decrementAndGet();
            });
            due += periodNanos;
        }
    }

    /** In words that are equal for equal failures. */
    public static String reason(Throwable fault) {
        Throwable cause = Futures.cause(fault);
        return cause instanceof NameServerException failure
                ? failure.reason() + (failure.mayHaveBeenApplied() ? ", perhaps applied" : "")
                : cause.toString();
    }

    /**
     * Asks no more and waits for the last answer.
     *
     * @throws CompletionException when it had stopped asking before, with the reason
     */
    @Override
    public void close() {
        ending = true;
        asking.join();
        await("the last answer").atMost(END_TIMEOUT).until(() -> open.get() == 0);
    }
}
