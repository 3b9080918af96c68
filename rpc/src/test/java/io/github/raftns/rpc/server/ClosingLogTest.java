package io.github.raftns.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class ClosingLogTest {
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final EventLoop loop = channel.eventLoop();
    private final ClosingLog log = new ClosingLog();

    @BeforeEach
    void listen() {
        lines.start();
        ((Logger) LoggerFactory.getLogger(ClosingLog.class)).addAppender(lines);
        channel.freezeTime();
    }

    @AfterEach
    void end() {
        ((Logger) LoggerFactory.getLogger(ClosingLog.class)).detachAppender(lines);
        channel.finishAndReleaseAll();
    }

    @Test
    void ofOneKindOneIsToldAndTheOthersAreCounted() {
        assertThat(log.shouldLog(ClosingLog.Kind.FRAME, loop)).isTrue();
        for (int i = 0; i < 1_000; i++) {
            assertThat(log.shouldLog(ClosingLog.Kind.FRAME, loop)).isFalse();
        }
        assertThat(lines.list).isEmpty();

        windowPasses();

        assertThat(lines.list).hasSize(1);
        assertThat(lines.list.get(0).getFormattedMessage())
                .isEqualTo("closed 1000 more connections in 10 s: frame refused");
    }

    @Test
    void anAttackThatGoesOnIsOneLineAWindow() {
        for (int window = 0; window < 6; window++) {
            for (int i = 0; i < 100; i++) {
                log.shouldLog(ClosingLog.Kind.TLS, loop);
            }
            windowPasses();
        }

        assertThat(lines.list).hasSize(6);
        assertThat(lines.list.get(5).getFormattedMessage()).startsWith("closed 100 more connections");
    }

    @Test
    void afterAQuietWindowTheNextIsToldAtOnce() {
        log.shouldLog(ClosingLog.Kind.TLS, loop);
        windowPasses();

        assertThat(log.shouldLog(ClosingLog.Kind.TLS, loop)).isTrue();
        assertThat(lines.list).isEmpty();
    }

    @Test
    void oneKindDoesNotHideAnother() {
        for (ClosingLog.Kind kind : ClosingLog.Kind.values()) {
            assertThat(log.shouldLog(kind, loop)).isTrue();
        }
    }

    private void windowPasses() {
        channel.advanceTimeBy(ClosingLog.WINDOW.toSeconds(), TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
    }
}
