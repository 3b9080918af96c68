package io.github.raftns.namesrv.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import java.util.function.Supplier;
import org.slf4j.LoggerFactory;

/**
 * Fails the run on whose thread a node logs an error. Other log lines are dropped, because they would cost more than
 * the simulation itself.
 */
public final class LoggedErrors extends AppenderBase<ILoggingEvent> {
    private static final Logger OURS = (Logger) LoggerFactory.getLogger("io.github.raftns");
    private static final ThreadLocal<EventScheduler> RUNNING = new ThreadLocal<>();

    /** Captures the errors of all runs in this process while {@code runs} executes. Calls must not overlap. */
    public static <T> T heardDuring(Supplier<T> runs) {
        LoggedErrors listening = new LoggedErrors();
        listening.begin();
        try {
            return runs.get();
        } finally {
            listening.end();
        }
    }

    private void begin() {
        setContext(OURS.getLoggerContext());
        start();
        OURS.addAppender(this);
        OURS.setAdditive(false);
        OURS.setLevel(Level.ERROR);
    }

    private void end() {
        OURS.setLevel(null);
        OURS.setAdditive(true);
        OURS.detachAppender(this);
        stop();
    }

    /** Makes the errors that this thread logs from now on fail this run. */
    public static void breakPromisesOf(EventScheduler world) {
        RUNNING.set(world);
    }

    @Override
    protected void append(ILoggingEvent event) {
        EventScheduler world = RUNNING.get();
        if (world != null) {
            IThrowableProxy fault = event.getThrowableProxy();
            world.broken(new Violation(
                    "no faults",
                    event.getFormattedMessage()
                            + (fault == null ? "" : ": " + fault.getClassName() + " " + fault.getMessage())));
        }
    }
}
