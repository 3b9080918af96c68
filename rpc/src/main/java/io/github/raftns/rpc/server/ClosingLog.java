package io.github.raftns.rpc.server;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rate-limits the log lines about connections that the server closes, so that clients cannot flood the log. For each
 * kind of reason the first close is logged, and then a count every {@link #WINDOW} until a window passes without any.
 * Any thread.
 */
final class ClosingLog {
    /**
     * The interval between two counts in the log. It keeps the log of a long flood readable, and still shows its end.
     */
    static final Duration WINDOW = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(ClosingLog.class);

    /** Lists the reasons for which the server closes a connection. */
    enum Kind {
        PREAMBLE("refused"),
        TLS("TLS failed"),
        FRAME("frame refused"),
        IDLE("nothing was sent or received"),
        CROWDED("too many connections"),
        SHARE("too many connections of one host"),
        UNREAD("its replies are not read"),
        FAULT("fault");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private final Map<Kind, Long> suppressed = new EnumMap<>(Kind.class); // per window; guarded by this
    private final String port;

    /** @param port names the server, such as "the outer port" */
    ClosingLog(String port) {
        this.port = port;
    }

    /**
     * Returns whether this close should be logged, and counts it otherwise.
     *
     * @param loop runs the task that ends the window
     */
    boolean shouldLog(Kind kind, EventLoop loop) {
        synchronized (this) {
            if (suppressed.computeIfPresent(kind, (same, count) -> count + 1) != null) {
                return false;
            }
            suppressed.put(kind, 0L);
        }
        next(kind, loop);
        return true;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // if the event loop has ended, so has its server
    private void next(Kind kind, EventLoop loop) {
        loop.schedule(() -> windowEnds(kind, loop), WINDOW.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void windowEnds(Kind kind, EventLoop loop) {
        long more;
        synchronized (this) {
            more = suppressed.remove(kind);
            if (more > 0) {
                suppressed.put(kind, 0L);
            }
        }
        if (more > 0) {
            LOG.warn("closed {} more connections in {} s at {}: {}", more, WINDOW.toSeconds(), port, kind);
            next(kind, loop);
        }
    }
}
