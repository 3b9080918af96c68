package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.liveness.BrokerFacts.Connection;
import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TrackedBrokerTest {
    private final TrackedBroker state = new TrackedBroker(
            new BrokerDirectory.Registered(
                    new BrokerKey(new BrokerName("a"), BrokerId.MASTER),
                    new Epoch(1),
                    new BrokerAddress("127.0.0.1:10911"),
                    new ClusterName("c"),
                    DataVersion.INITIAL,
                    0,
                    null),
            LivenessLimits.DEFAULT.timeout(),
            0);

    @Test
    void probesWithoutAnAnswerAreCounted() {
        state.onProbeSent(100);
        state.onProbeFailed(ProbeResult.SILENT, true, true, 200);
        state.onProbeSent(200);
        state.onProbeFailed(ProbeResult.SILENT, true, true, 300);

        assertThat(state.probes().count()).isEqualTo(2);
    }

    @Test
    void aProbeSentBeforeTheLastHeartbeatProvesNoSilenceAfterIt() {
        state.onProbeSent(100);
        state.onHeartbeat(150, 150);
        state.onProbeFailed(ProbeResult.SILENT, true, true, 200);

        assertThat(state.probes().count()).isZero();
    }

    @Test
    void aHeartbeatThatIsReportedAgainALittleYoungerDoesNotEndTheSilenceAfterIt() {
        state.onProbeSent(100);
        state.onHeartbeat(150, 150);
        state.onProbeFailed(ProbeResult.SILENT, true, true, 200);
        state.onProbeSent(400);
        state.onProbeFailed(ProbeResult.SILENT, true, true, 500);
        state.onHeartbeat(151, 151);

        assertThat(state.probes().count()).isEqualTo(1);
        assertThat(state.silence().beganNanos()).isEqualTo(151);
    }

    @Test
    void aRepeatedHeartbeatThatFirstCameDuringALaterProbeDoesNotEndTheSilence() {
        state.onProbeSent(100);
        state.onProbeFailed(ProbeResult.SILENT, true, true, 200);
        state.onProbeSent(300);
        state.onHeartbeat(250, 250);
        state.onProbeFailed(ProbeResult.SILENT, true, true, 400);
        state.onHeartbeat(251, 251);

        assertThat(state.probes().count()).isEqualTo(1);
    }

    @Test
    void aNewHeartbeatEndsTheSilence() {
        state.onProbeSent(100);
        state.onProbeFailed(ProbeResult.SILENT, true, true, 200);
        state.onHeartbeat(250, 250);

        assertThat(state.probes().count()).isZero();
    }

    /** A broker may answer and then die, and the disconnect may be processed before the answer. */
    @Test
    void anAnswerToAProbeFromBeforeItDisconnectedIsNoLifeAfterThat() {
        state.onProbeSent(100);
        state.onClose(150, Duration.ZERO, true, 150);
        state.onAnswer(100, 200, false);
        assertThat(state.connection()).isEqualTo(Connection.CLOSED);

        state.onProbeSent(300);
        state.onAnswer(300, 400, false);
        assertThat(state.connection()).isNotEqualTo(Connection.CLOSED);
    }

    @Test
    void aChannelFromBeforeTheLastCloseDoesNotCancelIt() {
        state.onClose(100, Duration.ZERO, true, 100); // on one node
        state.onClose(200, Duration.ZERO, true, 200); // on the next
        state.onChannelReported(150);
        state.onHeartbeat(250, 190);
        assertThat(state.connection()).isEqualTo(Connection.CLOSED);
        assertThat(close().graceFromNanos()).as("since the first").isEqualTo(100);

        state.onChannelReported(250);
        assertThat(state.connection()).isNotEqualTo(Connection.CLOSED);
    }

    @Test
    void aDisconnectOlderThanTheLastHeartbeatIsIgnored() {
        state.onHeartbeat(150, 140);
        state.onClose(130, Duration.ZERO, true, 200);
        assertThat(state.connection()).isNotEqualTo(Connection.CLOSED);

        state.onClose(145, Duration.ZERO, true, 200);
        assertThat(state.connection()).isEqualTo(Connection.CLOSED);
    }

    @Test
    void theGraceOfACloseFromBeforeTheTermBeginsWhenTheLeaderLearnsOfIt() {
        state.onClose(-5_000, Duration.ZERO, true, 100);

        assertThat(state.connection()).isEqualTo(Connection.CLOSED);
        assertThat(close().atNanos()).isEqualTo(-5_000);
        assertThat(close().graceFromNanos()).isEqualTo(100);
    }

    private Close close() {
        return state.facts(ProbePath.NONE, false, false, new BrokerFacts.Leader(0, 0, false, 0, true), Optional.empty())
                .close();
    }
}
