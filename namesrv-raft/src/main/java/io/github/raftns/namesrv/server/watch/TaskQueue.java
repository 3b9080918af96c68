package io.github.raftns.namesrv.server.watch;

import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Passes tasks from many threads to the watch thread, which runs those that are queued when it wakes. Events
 * (applied changes, watchers' answers) run before requests, so a client that floods requests delays other requests but
 * no notification.
 *
 * <p>The queue is unbounded; each producer has its own limit.
 */
final class TaskQueue {
    /** How long a deferred event may wait. Waking the thread for each would cost more than handling it. */
    private static final Duration DEFERRAL = Duration.ofMillis(10);

    /** After this many requests the thread's other tasks run: its timers, and the check of the watchdog. */
    static final int REQUESTS_PER_DRAIN = 256;

    private final Timers thread;
    private final Runnable afterEvents;
    private final Queue<Runnable> events = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> requests = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean woken = new AtomicBoolean();
    private final AtomicBoolean wakingLater = new AtomicBoolean();

    /**
     * @param thread runs all its tasks on the watch thread
     * @param afterEvents runs there each time the queued events have been handled
     */
    TaskQueue(Timers thread, Runnable afterEvents) {
        this.thread = thread;
        this.afterEvents = afterEvents;
    }

    void event(Runnable task) {
        events.add(task);
        wake();
    }

    /** Queues an event that comes in bursts and is not urgent; such events are handled together a moment later. */
    void deferredEvent(Runnable task) {
        events.add(task);
        if (wakingLater.compareAndSet(false, true)) {
            thread.after(DEFERRAL, () -> {
                wakingLater.set(false);
                drain();
            });
        }
    }

    void request(Runnable task) {
        requests.add(task);
        wake();
    }

    private void wake() {
        if (woken.compareAndSet(false, true)) {
            thread.after(Duration.ZERO, this::drain);
        }
    }

    /** Runs the queued tasks, and wakes the thread again if requests are left. Watch thread only. */
    void drain() {
        woken.set(false);
        int taken = 0;
        Runnable request;
        do {
            for (Runnable task = events.poll(); task != null; task = events.poll()) {
                task.run();
            }
            afterEvents.run();
            if (taken++ == REQUESTS_PER_DRAIN) {
                wake();
                return;
            }
            request = requests.poll();
            if (request != null) {
                request.run();
            }
        } while (request != null);
    }
}
