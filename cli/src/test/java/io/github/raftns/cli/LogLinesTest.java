package io.github.raftns.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.spi.AppenderAttachable;
import io.github.raftns.rpc.log.NonBlockingAppender;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What nodes sent gets into the log lines of {@code ns}. */
class LogLinesTest {
    @ParameterizedTest
    @ValueSource(strings = {"/logback-ns.xml", "/logback-proxy.xml"})
    void untrustedTextIsLoggedAsOneLineWithoutControlCharacters(String file) throws Exception {
        LoggerContext context = new LoggerContext();
        JoranConfigurator configurator = new JoranConfigurator();
        configurator.setContext(context);
        configurator.doConfigure(getClass().getResource(file));
        Logger logger = context.getLogger(Logger.ROOT_LOGGER_NAME);
        AppenderAttachable<ILoggingEvent> parent =
                logger.getAppender("QUEUE") instanceof NonBlockingAppender queue ? queue : logger;
        OutputStreamAppender<ILoggingEvent> appender =
                (OutputStreamAppender<ILoggingEvent>) parent.getAppender("STDERR");
        String hostile = "b\tc \r\nforged\u001b[2J\u009b2J\u007f\u0085\u2028\u2029\u202e\u2066\uD83D\uDE00\u4e3b";

        byte[] line = appender.getEncoder()
                .encode(new LoggingEvent("x", logger, Level.WARN, "broker {}", null, new Object[] {hostile}));

        assertThat(new String(line, StandardCharsets.UTF_8))
                .endsWith("broker b\tc ??forged?[2J?2J??????\uD83D\uDE00\u4e3b" + System.lineSeparator());
        context.stop();
    }
}
