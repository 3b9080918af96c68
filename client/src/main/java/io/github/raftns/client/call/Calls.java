package io.github.raftns.client.call;

import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NameServerException.Reason;
import io.github.raftns.client.cluster.Cluster;
import io.github.raftns.client.cluster.NodeHealthTracker;
import io.github.raftns.client.cluster.NodeSelector;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Starts a {@link HedgedRead} or a {@link RetriedWrite} for each call, limits the calls in flight, and holds what they
 * share. Any thread.
 */
public final class Calls implements Caller, AutoCloseable {
    /** How long a connection attempt may take before the next node is tried as well. */
    static final Duration HEAD_START = Duration.ofMillis(25);

    /** The client is under pressure once a quarter of the allowed calls are in flight. */
    private static final int PRESSURE_DIVISOR = 4;

    private final Cluster cluster;
    private final Timers timers;
    private final MonotonicClock clock;
    private final int callsMax;

    private final HedgeBudget budget = new HedgeBudget();
    private final HedgeTimer hedgeTimer;
    private final BackoffQueue backoff;
    private final CallCounters counters = new CallCounters();
    private final AtomicInteger inFlight = new AtomicInteger();
    /** The calls that have waited for a connection or a backoff. */
    private final Set<CallExecution> waitingCalls = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    /** @param callsMax the approximate limit of calls in flight; a further call fails at once */
    public Calls(Cluster cluster, Timers timers, MonotonicClock clock, int callsMax) {
        this.cluster = cluster;
        this.timers = timers;
        this.clock = clock;
        this.callsMax = callsMax;
        this.hedgeTimer = new HedgeTimer(timers, clock, cluster.latencies());
        this.backoff = new BackoffQueue(timers);
    }

    @Override
    public CompletableFuture<Reply> call(Call call) {
        if (closed) {
            return refused(call, Reason.CLOSED, "the client was closed");
        }
        if (inFlight.get() >= callsMax) {
            return refused(call, Reason.OVERLOADED, callsMax + " calls of this client are unanswered");
        }
        return begin(call);
    }

    @Override
    public LogIndex routeChanged(String topic) {
        return cluster.history().routeChanged(topic);
    }

    /** Returns a caller that ignores the limit, for the few calls that keep a broker registered. */
    public Caller unlimited() {
        return call -> closed ? refused(call, Reason.CLOSED, "the client was closed") : begin(call);
    }

    private CompletableFuture<Reply> begin(Call call) {
        inFlight.incrementAndGet();
        counters.calls.increment();
        CallExecution execution;
        if (call.kind() == Call.Kind.READ) {
            budget.read();
            execution = new HedgedRead(this, call, cluster.history());
        } else {
            execution = new RetriedWrite(this, call, cluster.history());
        }
        execution.next();
        return execution.result();
    }

    private static CompletableFuture<Reply> refused(Call call, Reason reason, String problem) {
        return CompletableFuture.failedFuture(
                new NameServerException(reason, call.describe() + ": " + problem, false, List.of()));
    }

    /** Retries the calls that are backing off, because a node has become usable. */
    public void wakeWaiting() {
        backoff.wakeAll();
    }

    public CallCounters counters() {
        return counters;
    }

    /** Fails new and waiting calls. A call that was sent ends when its connection is closed, which this does not do. */
    @Override
    public void close() {
        closed = true;
        waitingCalls.forEach(execution -> execution.fail(Reason.CLOSED, "the client was closed"));
    }

    /** Whether unusually many calls are unanswered. */
    boolean isUnderPressure() {
        return inFlight.get() > callsMax / PRESSURE_DIVISOR;
    }

    boolean isClosed() {
        return closed;
    }

    /** Tracks a call that waits on a timer, and so would not notice that the client was closed. */
    void track(CallExecution execution) {
        waitingCalls.add(execution);
        if (closed) {
            execution.next();
        }
    }

    void untrack(CallExecution execution) {
        waitingCalls.remove(execution);
    }

    void ended() {
        inFlight.decrementAndGet();
    }

    NodeSelector selector() {
        return cluster.selector();
    }

    NodeHealthTracker health() {
        return cluster.health();
    }

    Cluster cluster() {
        return cluster;
    }

    Timers timers() {
        return timers;
    }

    MonotonicClock clock() {
        return clock;
    }

    HedgeBudget budget() {
        return budget;
    }

    HedgeTimer hedgeTimer() {
        return hedgeTimer;
    }

    BackoffQueue backoff() {
        return backoff;
    }

    /**
     * Limits hedged reads to one for every ten reads, with a burst of up to 100 after a quiet time. Hedging thus adds
     * at most a tenth to the load of a cluster that is slow because it is loaded. Any thread.
     */
    static final class HedgeBudget {
        static final int BURST = 100;
        /** Reads that earn one hedge. */
        static final int READS_A_HEDGE = 10;

        private static final int FULL = BURST * READS_A_HEDGE;

        /** The remaining budget. Each read adds one, and each hedge takes {@link #READS_A_HEDGE}. */
        private final AtomicInteger saved = new AtomicInteger(FULL);

        void read() {
            if (saved.get() < FULL) {
                saved.updateAndGet(reads -> Math.min(FULL, reads + 1));
            }
        }

        boolean take() {
            int before = saved.getAndUpdate(reads -> reads >= READS_A_HEDGE ? reads - READS_A_HEDGE : reads);
            return before >= READS_A_HEDGE;
        }
    }
}
