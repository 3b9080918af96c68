package io.github.raftns.namesrv.server.watch;

import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Passes tasks from many threads to the watch thread, which runs all that are queued each time it wakes. Events
 * (applied changes, watchers' answers) run before requests, so a client that floods requests delays other requests but
 * no notification.
 *
 * <p>The queue is unbounded; each producer has its own limit.
 */
final class TaskQueue {
    /** How long a deferred event may wait. Waking the thread for each would cost more than handling it. */
    private static final Duration DEFERRAL = Duration.ofMillis(10);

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

    /** Runs all queued tasks. Watch thread only. */
    void drain() {
        woken.set(false);
        Runnable request;
        do {
            for (Runnable task = events.poll(); task != null; task = events.poll()) {
                task.run();
            }
            afterEvents.run();
            request = requests.poll();
            if (request != null) {
                request.run();
            }
        } while (request != null);
    }
}
