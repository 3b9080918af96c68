package io.github.raftns.namesrv.watch;

import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Brings tasks of many threads to one, which runs all that there is in one turn. News go first: whoever asks again and
 * again delays others that ask, but nobody who waits to be told.
 *
 * <p>It has no bound of its own: whoever adds to it has one.
 */
final class TaskQueue {
    /** How long news may lie that nobody waits for. Waking the thread for each costs more than what it then does. */
    private static final Duration UNHURRIED = Duration.ofMillis(10);

    private final Timers thread;
    private final Runnable afterNews;
    private final Queue<Runnable> news = new ConcurrentLinkedQueue<>();
    private final Queue<Runnable> requests = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean woken = new AtomicBoolean();
    private final AtomicBoolean wakingLater = new AtomicBoolean();

    /**
     * @param thread whose tasks all run on the one thread
     * @param afterNews run there whenever all news of the moment are in
     */
    TaskQueue(Timers thread, Runnable afterNews) {
        this.thread = thread;
        this.afterNews = afterNews;
    }

    void news(Runnable task) {
        news.add(task);
        wake();
    }

    /** News that many bring at the same time and nobody waits for: they are taken together, a moment later. */
    void unhurriedNews(Runnable task) {
        news.add(task);
        if (wakingLater.compareAndSet(false, true)) {
            thread.after(UNHURRIED, () -> {
                wakingLater.set(false);
                turn();
            });
        }
    }

    void request(Runnable task) {
        requests.add(task);
        wake();
    }

    private void wake() {
        if (woken.compareAndSet(false, true)) {
            thread.after(Duration.ZERO, this::turn);
        }
    }

    /** On the one thread. */
    void turn() {
        woken.set(false);
        Runnable request;
        do {
            for (Runnable task = news.poll(); task != null; task = news.poll()) {
                task.run();
            }
            afterNews.run();
            request = requests.poll();
            if (request != null) {
                request.run();
            }
        } while (request != null);
    }
}
