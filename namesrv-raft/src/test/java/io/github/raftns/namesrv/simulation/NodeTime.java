package io.github.raftns.namesrv.simulation;

import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.time.WallClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Simulates the clock and threads of one node's process. The clock starts anywhere and drifts a little. Tasks wait
 * while the process is paused, run when it resumes, and never run after it has ended.
 */
public final class NodeTime implements MonotonicClock, WallClock, Timers {
    private final EventScheduler world;
    private final long origin;
    private final double rate;
    private final Deque<Runnable> deferred = new ArrayDeque<>();
    private boolean paused;
    private boolean ended;

    public NodeTime(EventScheduler world, double rate) {
        this.world = world;
        this.rate = rate;
        this.origin = world.between(Long.MIN_VALUE / 2, Long.MAX_VALUE / 2);
    }

    @Override
    public long nanoTime() {
        return origin + (long) (world.now() * rate);
    }

    @Override
    public long millis() {
        return 1_700_000_000_000L + world.now() / EventScheduler.MILLI;
    }

    /** Runs the task on this process: now, or when it goes on, or never. */
    public void run(Runnable task) {
        if (ended) {
            return;
        }
        if (paused) {
            deferred.add(task);
        } else {
            task.run();
        }
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
        Once timer = new Once(task);
        world.after((long) (delay.toNanos() / rate), () -> run(timer));
        return timer;
    }

    @Override
    public Timer every(Duration delay, Runnable task) {
        Again timer = new Again(delay, task);
        timer.schedule();
        return timer;
    }

    public void pause() {
        paused = true;
    }

    public void goOn() {
        paused = false;
        while (!paused && !ended && !deferred.isEmpty()) {
            deferred.poll().run();
        }
    }

    public void end() {
        ended = true;
        deferred.clear();
    }

    boolean isPaused() {
        return paused;
    }

    public boolean isRunning() {
        return !paused && !ended;
    }

    private static final class Once implements Timer, Runnable {
        private Runnable task;

        Once(Runnable task) {
            this.task = task;
        }

        @Override
        public void run() {
            Runnable due = task;
            task = null;
            if (due != null) {
                due.run();
            }
        }

        @Override
        public void cancel() {
            task = null;
        }
    }

    private final class Again implements Timer {
        private final Duration delay;
        private final Runnable task;
        private boolean cancelled;

        Again(Duration delay, Runnable task) {
            this.delay = delay;
            this.task = task;
        }

        void schedule() {
            after(delay, () -> {
                if (!cancelled) {
                    task.run();
                    schedule();
                }
            });
        }

        @Override
        public void cancel() {
            cancelled = true;
        }
    }
}
