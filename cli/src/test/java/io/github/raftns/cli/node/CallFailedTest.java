package io.github.raftns.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.codec.FrameException;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class CallFailedTest {
    @Test
    void aReplyWhoseFrameIsRefusedLeavesTheOutcomeUnknown() {
        Exception closed = new IOException("closed", new FrameException("too long"));

        CallFailed failed = CallFailed.of(closed, Duration.ofSeconds(3));

        assertThat(failed.kind()).isEqualTo(CallFailed.Kind.NO_ANSWER);
        assertThat(failed).hasMessageContaining("too long");
    }
}
