package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Client;
import io.github.raftns.agent.client.Part;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;

/**
 * Runs the work of one {@link Part} for one client instance, and pauses that part if it keeps throwing. Thread-safe.
 *
 * <p>A failed lookup is no fault, because the client throws for every timeout.
 */
final class PartContext {
    /** So many faults pause the part. At most one counts each second, so a short burst turns nothing off. */
    private static final int FAULTS_MAX = 10;

    private static final Duration FORGET_AFTER = Duration.ofSeconds(10);

    /** The cause may pass, such as a lack of memory or threads. If it has not, the next fault pauses the part again. */
    private static final Duration PAUSE = Duration.ofMinutes(1);

    final AgentState agent;
    final AgentLog log;
    final Client client;
    final ExecutorService workers;
    private final Part part;
    private final Deadline nextFault;
    private final Deadline endOfFaults;
    private int faults;

    PartContext(Part part, AgentState agent, AgentLog log, Client client, ExecutorService workers) {
        this.part = part;
        this.agent = agent;
        this.log = log;
        this.client = client;
        this.workers = workers;
        this.nextFault = new Deadline(agent.nanoClock);
        this.endOfFaults = new Deadline(agent.nanoClock);
    }

    synchronized boolean isPaused() {
        return faults >= FAULTS_MAX && !nextFault.hasPassed();
    }

    /** Runs the work on this thread, and logs and counts what it throws. */
    void guard(String action, Runnable work) {
        if (!log.guard(action, work) && countFault()) {
            log.write("turns its part " + part + " and what needs it off for a minute, because it keeps failing.");
        }
    }

    Executor executor(String action) {
        return work -> workers.execute(() -> guard(action, work));
    }

    BackgroundTask task(String action) {
        return new BackgroundTask(executor(action), agent.nanoClock);
    }

    /** Returns whether this fault begins a pause. */
    private synchronized boolean countFault() {
        if (!nextFault.hasPassed()) {
            return false;
        }
        faults = endOfFaults.hasPassed() ? 1 : faults + 1;
        Duration uncounted = faults < FAULTS_MAX ? Duration.ofSeconds(1) : PAUSE;
        nextFault.reset(uncounted);
        endOfFaults.reset(uncounted.plus(FORGET_AFTER));
        return faults >= FAULTS_MAX;
    }
}
