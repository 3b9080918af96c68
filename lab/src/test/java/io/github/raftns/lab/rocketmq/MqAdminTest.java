package io.github.raftns.lab.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.ChildExit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

final class MqAdminTest {
    @Test
    void aCommandIsRepeatedAfterEveryTimeoutButAfterOnlyOneClosedConnection() {
        ChildExit timedOut = new ChildExit(0, "Caused by: RemotingTimeoutException");
        ChildExit closed = new ChildExit(0, "Caused by: RemotingSendRequestException");
        Predicate<ChildExit> isLast = MqAdmin.isLastAttempt();

        assertThat(isLast).rejects(timedOut, closed, timedOut).accepts(closed);
        assertThat(MqAdmin.isLastAttempt()).accepts(new ChildExit(0, "broker-a"));
    }
}
