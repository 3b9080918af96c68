package io.github.raftns.namesrv.forwarding;

import io.github.raftns.namesrv.leadership.NodeId;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

/**
 * Submissions waiting for their next try, and those that wait for the word of another node. One timer serves the former,
 * however many an election holds up. Any thread: a submission is woken by whoever takes it out of the set.
 */
final class RetryScheduler {
    /** Between the first two tries with a new leader. */
    private static final Duration FIRST_PAUSE = Duration.ofMillis(5);

    private final Timers timers;
    private final Executor workers;
    private final Duration retry;
    private final BooleanSupplier somebodyLeads;
    private final Set<PendingWrite> waiting = inOrderOfArrival();
    private final Set<PendingWrite> handedOver = inOrderOfArrival();

    private final AtomicBoolean armed = new AtomicBoolean();

    RetryScheduler(Timers timers, Executor workers, Duration retry, BooleanSupplier somebodyLeads) {
        this.timers = timers;
        this.workers = workers;
        this.retry = retry;
        this.somebodyLeads = somebodyLeads;
    }

    /** Changes of one broker are tried again as they came. */
    private static Set<PendingWrite> inOrderOfArrival() {
        return Collections.newSetFromMap(Collections.synchronizedMap(new LinkedHashMap<>()));
    }

    void hold(PendingWrite submission) {
        waiting.add(submission);
        arm();
    }

    private void arm() {
        if (armed.compareAndSet(false, true)) {
            timers.after(retry, this::retryIsDue);
        }
    }

    private void retryIsDue() {
        armed.set(false);
        if (somebodyLeads.getAsBoolean()) {
            wakeAll();
        } else if (!waiting.isEmpty()) {
            arm(); // nobody to go to yet; spares thousands of vain tries during an election
        }
    }

    /** The word of another node is awaited, until {@link #answered}. */
    void handedOver(PendingWrite submission) {
        handedOver.add(submission);
    }

    void answered(PendingWrite submission) {
        handedOver.remove(submission);
    }

    /** This node leads now: those that wait for another one's word need not. */
    void leads(NodeId leader) {
        List.copyOf(handedOver).forEach(submission -> submission.leads(leader));
        if (!waiting.isEmpty()) {
            wakeWithBackoff(FIRST_PAUSE);
        }
    }

    /**
     * Followers hear of a new leader before it takes anything: it must commit the first entry of its term, which is a
     * matter of milliseconds. So tries follow each other closely at first, until the pause is the regular one.
     */
    private void wakeWithBackoff(Duration pause) {
        wakeAll();
        if (pause.compareTo(retry) < 0) {
            timers.after(pause, () -> wakeWithBackoff(pause.multipliedBy(2)));
        }
    }

    /** One whose time is up needs no waking any more. */
    void release(PendingWrite submission) {
        waiting.remove(submission);
    }

    /**
     * The next try runs on a worker: it may judge a whole topic table, and the caller is a thread that must not wait.
     */
    void wakeAll() {
        List<PendingWrite> woken = new ArrayList<>(waiting);
        woken.removeIf(submission -> !waiting.remove(submission));
        for (PendingWrite submission : woken) {
            try {
                workers.execute(submission::attempt);
            } catch (RejectedExecutionException full) {
                hold(submission); // there is still time; its deadline has a timer of its own
            }
        }
    }
}
