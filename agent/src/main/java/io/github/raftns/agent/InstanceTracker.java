package io.github.raftns.agent;

import io.github.raftns.agent.stock.ClientInstance;
import io.github.raftns.agent.stock.ClientLibrary;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * Polls the running instances of one copy of RocketMQ's client. Its threads are daemons and exist only while there are
 * instances, so they keep neither the JVM nor a class loader alive.
 */
final class InstanceTracker {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** How long an instance may take to start. One that never starts stays in RocketMQ's table for ever. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /** How long a thread without work lives on. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(2);

    private final Agent agent;
    private final ClientLibrary library;
    private final ClassLoader loader;
    private final ExecutorService workers;
    private final Map<ClientInstance, ManagedInstance> managed = new HashMap<>();

    private boolean hasThread; // guarded by this
    private long wokenAtNanos; // guarded by this

    InstanceTracker(Agent agent, ClientLibrary library, ClassLoader loader) {
        this.agent = agent;
        this.library = library;
        this.loader = loader;
        // No limit is needed, as an instance has few tasks. With one, calls to a hung server would hold up all others.
        this.workers = new ThreadPoolExecutor(
                0,
                Integer.MAX_VALUE,
                KEEP_ALIVE.toMillis(),
                TimeUnit.MILLISECONDS,
                new SynchronousQueue<>(),
                work -> Agent.newThread("raftns-agent-worker", loader, work));
    }

    /** Starts the thread unless it runs. The application's threads call this, so it never throws. */
    synchronized void wake() {
        wokenAtNanos = agent.nanoClock.getAsLong();
        if (!hasThread) {
            agent.log.guard("start its thread", () -> {
                Agent.newThread("raftns-agent", loader, this::run).start();
                hasThread = true;
            });
        }
    }

    private void run() {
        AtomicBoolean needed = new AtomicBoolean(true);
        while (needed.get()) {
            agent.log.guard("list the client instances", () -> needed.set(poll()));
            Thread.interrupted(); // only the end of the instances ends this thread, and an interrupted one cannot park
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    /** Returns whether the thread must go on. */
    private boolean poll() {
        List<ClientInstance> instances = library.instances();
        managed.keySet().removeIf(instance -> !instance.isRunning());
        for (ClientInstance instance : instances) {
            if (instance.isRunning()) {
                agent.log.guard(
                        "serve a client instance",
                        () -> managed.computeIfAbsent(instance, started -> new ManagedInstance(agent, started, workers))
                                .poll());
            }
        }
        return !managed.isEmpty() || keepsThread();
    }

    private synchronized boolean keepsThread() {
        Duration limit = library.instances().isEmpty() ? KEEP_ALIVE : START_TIMEOUT;
        hasThread = agent.nanoClock.getAsLong() - wokenAtNanos < limit.toNanos();
        return hasThread;
    }
}
