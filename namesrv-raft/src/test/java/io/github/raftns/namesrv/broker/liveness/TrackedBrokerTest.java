package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import org.junit.jupiter.api.Test;

class TrackedBrokerTest {
    private final TrackedBroker state = new TrackedBroker(
            new BrokerDirectory.Registered(
                    new BrokerKey(new BrokerName("a"), BrokerId.MASTER),
                    new Epoch(1),
                    new BrokerAddress("10.0.0.1:10911"),
                    new ClusterName("c"),
                    DataVersion.INITIAL,
                    0,
                    null),
            LivenessLimits.DEFAULT.timeout(),
            0);

    @Test
    void probesWithoutAnAnswerAreCounted() {
        state.onProbeSent(100);
        state.onProbeResult(ProbeResult.SILENT, 200);
        state.onProbeSent(200);
        state.onProbeResult(ProbeResult.SILENT, 300);

        assertThat(state.unansweredProbes()).isEqualTo(2);
    }

    @Test
    void aProbeSentBeforeTheLastHeartbeatProvesNoSilenceAfterIt() {
        state.onProbeSent(100);
        state.onContact(150, 150);
        state.onProbeResult(ProbeResult.SILENT, 200);

        assertThat(state.unansweredProbes()).isZero();
    }

    @Test
    void aHeartbeatThatIsReportedAgainALittleYoungerDoesNotEndTheSilenceAfterIt() {
        state.onProbeSent(100);
        state.onContact(150, 150);
        state.onProbeResult(ProbeResult.SILENT, 200);
        state.onProbeSent(400);
        state.onProbeResult(ProbeResult.SILENT, 500);
        state.onContact(151, 151);

        assertThat(state.unansweredProbes()).isEqualTo(1);
        assertThat(state.silence(500)).isEqualTo(349);
    }

    @Test
    void norDoesItWhenItFirstCameDuringALaterProbe() {
        state.onProbeSent(100);
        state.onProbeResult(ProbeResult.SILENT, 200);
        state.onProbeSent(300);
        state.onContact(250, 250);
        state.onProbeResult(ProbeResult.SILENT, 400);
        state.onContact(251, 251);

        assertThat(state.unansweredProbes()).isEqualTo(1);
    }

    @Test
    void aNewHeartbeatEndsTheSilence() {
        state.onProbeSent(100);
        state.onProbeResult(ProbeResult.SILENT, 200);
        state.onContact(250, 250);

        assertThat(state.unansweredProbes()).isZero();
    }

    /** A broker may answer and then die, and the disconnect may be processed before the answer. */
    @Test
    void anAnswerToAProbeFromBeforeItDisconnectedIsNoLifeAfterThat() {
        state.onProbeSent(100);
        state.onDisconnect(150, 150, true);
        state.onProbeResult(ProbeResult.ANSWERED, 200);
        assertThat(state.disconnected()).isTrue();

        state.onProbeSent(300);
        state.onProbeResult(ProbeResult.ANSWERED, 400);
        assertThat(state.disconnected()).isFalse();
    }

    @Test
    void norIsAChannelThatAMemberHadWhenItWasAskedBeforeTheLastOneClosed() {
        state.onDisconnect(100, 100, true); // on one node
        state.onDisconnect(200, 200, true); // on the next
        state.onChannelReported(150);
        state.onContact(250, 190);
        assertThat(state.disconnected()).isTrue();
        assertThat(state.sinceDisconnected(300)).as("since the first").isEqualTo(200);

        state.onChannelReported(250);
        assertThat(state.disconnected()).isFalse();
    }

    @Test
    void aDisconnectThatIsReportedLateSaysNothingOfWhoLivedSince() {
        state.onContact(150, 140);
        state.onDisconnect(130, 200, true);
        assertThat(state.disconnected()).isFalse();

        state.onDisconnect(145, 200, true);
        assertThat(state.disconnected()).isTrue();
    }

    @Test
    void oneFromBeforeTheTermIsKnownSinceTheLeaderHeardOfIt() {
        state.onDisconnect(-5_000, 100, false);

        assertThat(state.disconnected()).isTrue();
        assertThat(state.disconnectedRecently()).isFalse();
        assertThat(state.sinceDisconnected(300)).isEqualTo(200);
    }
}
