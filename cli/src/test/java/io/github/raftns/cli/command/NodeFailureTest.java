package io.github.raftns.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NameServerException.Reason;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeFailureTest {
    @Test
    void onlyAnUnansweredCallOfTheClientPointsToTheStatus() {
        assertThat(NodeFailure.ofClient(new NameServerException(Reason.NO_ANSWER, "timed out", true, List.of()))
                        .getMessage())
                .isEqualTo("timed out; it may have been applied; to see why, run: ns status");
        assertThat(NodeFailure.ofClient(new NameServerException(Reason.REFUSED, "too large", false, List.of()))
                        .getMessage())
                .isEqualTo("too large");
    }
}
