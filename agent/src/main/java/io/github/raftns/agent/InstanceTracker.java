package io.github.raftns.agent;

import io.github.raftns.agent.decision.AgentLog;
import io.github.raftns.agent.decision.ManagedInstances;
import io.github.raftns.agent.stock.ClientLibrary;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Polls the running instances of one copy of RocketMQ's client. Its threads are daemons and exist only while there are
 * instances, so they keep neither the JVM nor a class loader alive.
 */
final class InstanceTracker {
    /** How long an instance may take to start. One that never starts stays in RocketMQ's table for ever. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    /** How long a thread without work lives on. */
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(2);

    private final Agent agent;
    private final ClientLibrary library;
    private final ClassLoader loader;
    private final ExecutorService workers;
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
        wokenAtNanos = System.nanoTime();
        if (!hasThread && agent.options().isEnabled()) {
            agent.log.guard("start its thread", () -> {
                Agent.newThread("raftns-agent", loader, this::run).start();
                hasThread = true;
            });
        }
    }

    private void run() {
        AtomicReference<AgentLog> found = new AtomicReference<>(agent.log);
        agent.log.guard("find the application's SLF4J", () -> found.set(Slf4jOutput.of(loader, agent.log)));
        AgentLog log = found.get();
        ManagedInstances managed = new ManagedInstances(agent.state, log, workers);
        agent.threadStarted();
        AtomicBoolean needed = new AtomicBoolean(true);
        while (needed.get()) {
            log.guard(
                    "list the client instances", () -> needed.set(managed.poll(library.instances()) || keepsThread()));
            awaitNextPoll();
        }
        agent.threadEnded();
    }

    static void awaitNextPoll() {
        Thread.interrupted(); // polling ignores interrupts, and an interrupted thread cannot park
        LockSupport.parkNanos(ManagedInstances.POLL_INTERVAL.toNanos());
    }

    private synchronized boolean keepsThread() {
        Duration limit = library.instances().isEmpty() ? KEEP_ALIVE : START_TIMEOUT;
        hasThread = System.nanoTime() - wokenAtNanos < limit.toNanos();
        return hasThread;
    }
}
