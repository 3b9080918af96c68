package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import io.github.raftns.rpc.log.NonBlockingAppender;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Checks that text from untrusted peers cannot forge lines or terminal commands in a node's log. */
class LogLinesTest {
    @Test
    void untrustedTextIsLoggedAsOneLineWithoutControlCharacters() throws Exception {
        LoggerContext context = new LoggerContext();
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(getClass().getResource("/logback.xml"));
        Logger root = context.getLogger(Logger.ROOT_LOGGER_NAME);
        OutputStreamAppender<ILoggingEvent> appender = (OutputStreamAppender<ILoggingEvent>)
                ((NonBlockingAppender) root.getAppender("QUEUE")).getAppender("STDOUT");
        String hostile = "b\tc \r\nforged\u001b[2J\u009b2J\u007f\u0085\u2028\u2029\u202e\u2066\uD83D\uDE00\u4e3b";

        byte[] line = appender.getEncoder()
                .encode(new LoggingEvent("x", root, Level.WARN, "broker {}", null, new Object[] {hostile}));

        assertThat(new String(line, StandardCharsets.UTF_8))
                .endsWith("broker b\tc ??forged?[2J?2J??????\uD83D\uDE00\u4e3b" + System.lineSeparator());

        Exception fault = new IOException("outer", new IOException("b\n2026-01-01 event=forged\r\u001b[2J"));
        byte[] trace = appender.getEncoder().encode(new LoggingEvent("x", root, Level.WARN, "failed", fault, null));
        assertThat(new String(trace, StandardCharsets.UTF_8).lines().skip(1))
                .as("the lines of a stack trace")
                .allMatch(text -> text.startsWith("\t"))
                .containsOnlyOnce("\t2026-01-01 event=forged??[2J");
        context.stop();
    }
}
