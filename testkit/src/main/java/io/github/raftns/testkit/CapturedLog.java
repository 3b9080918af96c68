package io.github.raftns.testkit;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Collects what a logger writes until this is closed. Any thread may log and read. */
public final class CapturedLog implements AutoCloseable {
    private final List<Line> lines = new CopyOnWriteArrayList<>();
    private final Logger logger;
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            lines.add(new Line(Level.valueOf(event.getLevel().toString()), event.getFormattedMessage()));
        }
    };

    private record Line(Level level, String message) {}

    /** Captures the logger of a class. */
    public CapturedLog(Class<?> source) {
        this(source.getName());
    }

    /** Captures the logger of that name and those below it, such as all of a package. */
    public CapturedLog(String loggerName) {
        logger = (Logger) LoggerFactory.getLogger(loggerName);
        appender.start();
        logger.addAppender(appender);
    }

    /** Returns the messages so far, in their order. */
    public List<String> messages() {
        return lines.stream().map(Line::message).toList();
    }

    /** Returns the messages of exactly this level. */
    public List<String> messages(Level level) {
        return lines.stream()
                .filter(line -> line.level() == level)
                .map(Line::message)
                .toList();
    }

    @Override
    public void close() {
        logger.detachAppender(appender);
    }
}
