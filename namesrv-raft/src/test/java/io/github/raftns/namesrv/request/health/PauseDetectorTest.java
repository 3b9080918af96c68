package io.github.raftns.namesrv.request.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.request.ReplyHistory;
import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PauseDetectorTest {
    private final ManualTime time = new ManualTime();
    private final PauseDetector pauses = new PauseDetector(time);

    @Test
    void aPauseIsRecentForAWhile() {
        pauses.start(time);
        time.advance(Duration.ofSeconds(10));
        assertThat(pauses.isRecent()).isFalse();

        time.freeze(Duration.ofSeconds(5));
        assertThat(pauses.isRecent()).isTrue();
        time.advance(ReplyHistory.MEMORY.plusSeconds(1));
        assertThat(pauses.isRecent()).isFalse();
    }

    /** Else brokers that come right after it would be asked whether they are still there. */
    @Test
    void aLongStartIsNone() {
        time.freeze(Duration.ofSeconds(30));
        pauses.start(time);
        assertThat(pauses.isRecent()).isFalse();
        time.advance(Duration.ofSeconds(1));
        assertThat(pauses.isRecent()).isFalse();
    }
}
