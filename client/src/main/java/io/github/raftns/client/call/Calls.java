package io.github.raftns.client.call;

import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NameServerException.Reason;
import io.github.raftns.client.cluster.Cluster;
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

/** Runs calls, and holds what all of them share. Any thread. */
public final class Calls implements Caller, AutoCloseable {
    /** What one node gets to be connected to before the next is tried as well. */
    static final Duration HEAD_START = Duration.ofMillis(25);

    /** Of all calls that may be unanswered. */
    private static final int CROWD_PART = 4;

    private final Cluster cluster;
    private final Timers timers;
    private final MonotonicClock clock;
    private final int callsMax;

    private final HedgeBudget budget = new HedgeBudget();
    private final HedgeTimer hedgeTimer;
    private final BackoffQueue waiting;
    private final CallCounters counters = new CallCounters();
    private final AtomicInteger underWay = new AtomicInteger();
    /** Runs that wait for something else than an answer. */
    private final Set<CallExecution> dependent = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    /** @param callsMax unanswered calls, about; one more fails at once */
    public Calls(Cluster cluster, Timers timers, MonotonicClock clock, int callsMax) {
        this.cluster = cluster;
        this.timers = timers;
        this.clock = clock;
        this.callsMax = callsMax;
        this.hedgeTimer = new HedgeTimer(timers, clock, cluster.pace());
        this.waiting = new BackoffQueue(timers);
    }

    @Override
    public CompletableFuture<Reply> call(Call call) {
        if (closed) {
            return refused(call, Reason.CLOSED, "the client was closed");
        }
        if (underWay.get() >= callsMax) {
            return refused(call, Reason.OVERLOADED, callsMax + " calls of this client are unanswered");
        }
        return begin(call);
    }

    @Override
    public LogIndex routeChanged(String topic) {
        return cluster.history().routeChanged(topic);
    }

    /** For the few calls that keep something alive: they go out however many others wait. */
    public Caller vital() {
        return call -> closed ? refused(call, Reason.CLOSED, "the client was closed") : begin(call);
    }

    private CompletableFuture<Reply> begin(Call call) {
        underWay.incrementAndGet();
        counters.calls.increment();
        if (call.kind() == Call.Kind.READ) {
            budget.read();
        }
        CallExecution execution = new CallExecution(this, call);
        execution.next();
        return execution.result();
    }

    private static CompletableFuture<Reply> refused(Call call, Reason reason, String problem) {
        return CompletableFuture.failedFuture(
                new NameServerException(reason, call.words() + ": " + problem, false, List.of()));
    }

    /** A node is better than it was: whoever waits may look again. */
    public void lookAgain() {
        waiting.wakeAll();
    }

    public CallCounters tally() {
        return counters;
    }

    /** New calls fail, and so do those that wait for a node; what was sent ends with its connection, which is its owner's to close. */
    @Override
    public void close() {
        closed = true;
        dependent.forEach(execution -> execution.fail(Reason.CLOSED, "the client was closed"));
    }

    /** Whether unusually many calls are unanswered. */
    boolean isCrowded() {
        return underWay.get() > callsMax / CROWD_PART;
    }

    boolean isClosed() {
        return closed;
    }

    /** The run has a timer: it would not notice by itself that the client was closed. */
    void depend(CallExecution execution) {
        dependent.add(execution);
        if (closed) {
            execution.next();
        }
    }

    void forget(CallExecution execution) {
        dependent.remove(execution);
    }

    void ended() {
        underWay.decrementAndGet();
    }

    NodeSelector choice() {
        return cluster.choice();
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

    HedgeTimer impatience() {
        return hedgeTimer;
    }

    BackoffQueue waiting() {
        return waiting;
    }
}
