package io.github.raftns.bench.outage;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

/** Polls one NameServer on a thread of its own, and records when the route of a topic first meets a condition. */
final class RouteChange implements AutoCloseable {
    /** This is also the precision of the recorded time. */
    private static final Duration INTERVAL = Duration.ofMillis(50);

    private final ExecutorService thread = Executors.newSingleThreadExecutor();
    private final CompletableFuture<Long> seen;

    /** @param condition tests the body of the reply to a lookup */
    RouteChange(HostPort server, String topic, Predicate<String> condition) {
        seen = CompletableFuture.supplyAsync(
                () -> {
                    while (!condition.test(Server.route(server, topic))) {
                        DueTime.await(System.nanoTime() + INTERVAL.toNanos());
                        if (thread.isShutdown()) {
                            throw new CancellationException("closed before the route of " + topic + " changed");
                        }
                    }
                    return System.currentTimeMillis();
                },
                thread);
    }

    /** Returns the time of the change if it has come, and throws if a lookup has failed. */
    OptionalLong millis() {
        return seen.isDone() ? OptionalLong.of(seen.join()) : OptionalLong.empty();
    }

    @Override
    public void close() {
        thread.shutdown();
    }
}
