package io.github.raftns.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.testkit.CapturedLog;
import io.netty.channel.EventLoop;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClosingLogTest {
    private final CapturedLog captured = new CapturedLog(ClosingLog.class);
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final EventLoop loop = channel.eventLoop();
    private final ClosingLog log = new ClosingLog("the outer port");

    @BeforeEach
    void freezeTime() {
        channel.freezeTime();
    }

    @AfterEach
    void end() {
        captured.close();
        channel.finishAndReleaseAll();
    }

    @Test
    void theFirstCloseOfAKindIsLoggedAndTheOthersAreCounted() {
        assertThat(log.shouldLog(ClosingLog.Kind.FRAME, loop)).isTrue();
        for (int i = 0; i < 1_000; i++) {
            assertThat(log.shouldLog(ClosingLog.Kind.FRAME, loop)).isFalse();
        }
        assertThat(captured.messages()).isEmpty();

        windowPasses();

        assertThat(captured.messages()).hasSize(1);
        assertThat(captured.messages().get(0))
                .isEqualTo("closed 1000 more connections in 10 s at the outer port: frame refused");
    }

    @Test
    void anAttackThatGoesOnIsOneLineAWindow() {
        for (int window = 0; window < 6; window++) {
            for (int i = 0; i < 100; i++) {
                log.shouldLog(ClosingLog.Kind.TLS, loop);
            }
            windowPasses();
        }

        assertThat(captured.messages()).hasSize(6);
        assertThat(captured.messages().get(5)).startsWith("closed 100 more connections");
    }

    @Test
    void afterAQuietWindowTheNextIsToldAtOnce() {
        log.shouldLog(ClosingLog.Kind.TLS, loop);
        windowPasses();

        assertThat(log.shouldLog(ClosingLog.Kind.TLS, loop)).isTrue();
        assertThat(captured.messages()).isEmpty();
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
