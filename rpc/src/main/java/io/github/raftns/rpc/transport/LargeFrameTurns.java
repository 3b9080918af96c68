package io.github.raftns.rpc.transport;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Large frames that come for the first time are read one after another on each event loop, with a rest between them, so
 * that it looks after small requests meanwhile. Without it a loop to which hundreds of brokers send their tables at once
 * reads all that has come before it looks after anybody: with 100 tables of 870 KB lookups waited for up to 0.27 s.
 *
 * <p>A turn ends with its frame. One that comes slowly keeps nobody waiting: after {@link #TURN} the next begins, and it is
 * read beside that.
 *
 * <p>Any event loop; a {@link Turn} belongs to that of its channel.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what is scheduled cannot fail
final class LargeFrameTurns {
    /** Several times what a frame of a megabyte takes on a fast network. */
    static final Duration TURN = Duration.ofMillis(20);

    /** The longest between two turns; less than a new table of a megabyte takes to be read and applied anyway. */
    static final Duration REST = Duration.ofMillis(20);

    /** Shared by all that wait, so that five hundred on one loop rest for 3.3 s in all: brokers of 4.9 are patient for 6 s. */
    private static final Duration RESTS = Duration.ofSeconds(1);

    private final Map<EventExecutor, Line> lines = new ConcurrentHashMap<>();

    /**
     * Gets in line.
     *
     * @param begins called on the loop when the turn comes; not when it {@linkplain Turn#isAwaited() has come} already
     */
    Turn ask(EventExecutor loop, Runnable begins) {
        Line line = lines.computeIfAbsent(loop, Line::new);
        Turn turn = new Turn(line, begins);
        if (line.current == null && line.waiting.isEmpty()) {
            line.begin(turn);
        } else {
            line.waiting.add(turn);
        }
        return turn;
    }

    /** Of one event loop, used by it alone. */
    private static final class Line {
        private final EventExecutor loop;
        private final Deque<Turn> waiting = new ArrayDeque<>();
        private Turn current;

        Line(EventExecutor loop) {
            this.loop = loop;
        }

        void begin(Turn turn) {
            current = turn;
            turn.end = loop.schedule(turn::pass, TURN.toNanos(), TimeUnit.NANOSECONDS);
        }

        void rest() {
            long each = RESTS.toNanos() / Math.max(1, waiting.size());
            loop.schedule(this::beginNext, Math.min(REST.toNanos(), each), TimeUnit.NANOSECONDS);
        }

        private void beginNext() {
            Turn next = current == null ? waiting.poll() : null;
            if (next != null) {
                begin(next);
                next.begins.run();
            }
        }
    }

    /** The right of one channel to read a large frame. */
    static final class Turn {
        private final Line line;
        private final Runnable begins;
        private ScheduledFuture<?> end;

        private Turn(Line line, Runnable begins) {
            this.line = line;
            this.begins = begins;
        }

        /** Whether the channel must not read yet. */
        boolean isAwaited() {
            return end == null;
        }

        /** The frame is there whole, or will never be. */
        void end() {
            if (isAwaited()) {
                line.waiting.remove(this);
            } else {
                end.cancel(false);
                pass();
            }
        }

        private void pass() {
            if (line.current == this) {
                line.current = null;
                line.rest();
            }
        }
    }
}
