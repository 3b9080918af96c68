package io.github.raftns.rpc.log;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.LoggerFactory;

/**
 * Queues log lines for a thread that writes them, so that no other thread waits for a full pipe or a disk that hangs.
 * Lines that do not fit are dropped and counted. Logback files name this class, also those of operators.
 * Thread-safe.
 */
public final class NonBlockingAppender extends AsyncAppender {
    static final int LINES_MAX = 16_384;

    /** The last slots of the queue are reserved for errors, so that the reason for an exit is not dropped. */
    static final int RESERVED_FOR_ERRORS = 256;

    private static final int FLUSH_MILLIS_MAX = 3_000;
    private static final LongAdder DROPPED = new LongAdder();

    private long unreported; // guarded by this

    public NonBlockingAppender() {
        setQueueSize(LINES_MAX);
        setDiscardingThreshold(0);
        setNeverBlock(true);
        setMaxFlushTime(FLUSH_MILLIS_MAX);
    }

    /** Returns how many lines this process has dropped. */
    public static long droppedLines() {
        return DROPPED.sum();
    }

    /** Writes the log lines that are still queued. Nothing is logged afterwards. */
    public static void closeLog() {
        if (LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME) instanceof Logger root) {
            root.iteratorForAppenders().forEachRemaining(appender -> {
                if (appender instanceof NonBlockingAppender) {
                    appender.stop();
                }
            });
        }
    }

    @Override
    protected void append(ILoggingEvent line) {
        preprocess(line); // outside the lock, since formatting calls toString on the arguments
        enqueue(line);
    }

    private synchronized void enqueue(ILoggingEvent line) {
        int reserved = line.getLevel().isGreaterOrEqual(Level.ERROR) ? 0 : RESERVED_FOR_ERRORS;
        if (getRemainingCapacity() - reserved < (unreported > 0 ? 2 : 1)) {
            unreported++;
            DROPPED.increment();
            return;
        }
        reportDropped();
        super.append(line);
    }

    private synchronized void reportDropped() {
        if (unreported > 0) {
            Logger logger = ((LoggerContext) getContext()).getLogger(NonBlockingAppender.class);
            super.append(new LoggingEvent(
                    Logger.FQCN, logger, Level.WARN, "event=log-dropped lines=" + unreported, null, null));
            unreported = 0;
        }
    }

    /** Writes the queued lines, as far as the output takes them within a few seconds. */
    @Override
    public void stop() {
        reportDropped();
        super.stop();
    }
}
