package io.github.raftns.namesrv.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.probe.ProbeResult;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import org.junit.jupiter.api.Test;

class BrokerHeartbeatStateTest {
    private final BrokerHeartbeatState state = new BrokerHeartbeatState(
            new BrokerDirectory.Registered(
                    new BrokerKey(new BrokerName("a"), BrokerId.MASTER),
                    new Epoch(1),
                    new BrokerAddress("10.0.0.1:10911"),
                    new ClusterName("c"),
                    DataVersion.INITIAL,
                    0,
                    false),
            0);

    @Test
    void questionsWithoutAnAnswerAreCounted() {
        state.asked(100);
        state.result(ProbeResult.SILENT, 200);
        state.asked(200);
        state.result(ProbeResult.SILENT, 300);

        assertThat(state.unanswered()).isEqualTo(2);
    }

    @Test
    void aQuestionPutBeforeTheLastSignOfLifeProvesNoSilenceAfterIt() {
        state.asked(100);
        state.sign(150, 150);
        state.result(ProbeResult.SILENT, 200);

        assertThat(state.unanswered()).isZero();
    }

    @Test
    void aSignThatIsToldAgainALittleYoungerDoesNotEndTheSilenceAfterIt() {
        state.asked(100);
        state.sign(150, 150);
        state.result(ProbeResult.SILENT, 200);
        state.asked(400);
        state.result(ProbeResult.SILENT, 500);
        state.sign(151, 151);

        assertThat(state.unanswered()).isEqualTo(1);
        assertThat(state.silence(500)).isEqualTo(349);
    }

    @Test
    void norDoesItWhenItFirstCameDuringALaterQuestion() {
        state.asked(100);
        state.result(ProbeResult.SILENT, 200);
        state.asked(300);
        state.sign(250, 250);
        state.result(ProbeResult.SILENT, 400);
        state.sign(251, 251);

        assertThat(state.unanswered()).isEqualTo(1);
    }

    @Test
    void aNewSignEndsTheSilence() {
        state.asked(100);
        state.result(ProbeResult.SILENT, 200);
        state.sign(250, 250);

        assertThat(state.unanswered()).isZero();
    }

    /** It may have answered and died: its channels are seen to close at once, its answer when its turn comes. */
    @Test
    void anAnswerToAQuestionFromBeforeItHungUpIsNoLifeAfterThat() {
        state.asked(100);
        state.hangsUp(150, 150, true);
        state.result(ProbeResult.ANSWERED, 200);
        assertThat(state.hungUp()).isTrue();

        state.asked(300);
        state.result(ProbeResult.ANSWERED, 400);
        assertThat(state.hungUp()).isFalse();
    }

    @Test
    void norIsAChannelThatAMemberHadWhenItWasAskedBeforeTheLastOneClosed() {
        state.hangsUp(100, 100, true); // on one node
        state.hangsUp(200, 200, true); // on the next
        state.sawChannel(150);
        state.sign(250, 190);
        assertThat(state.hungUp()).isTrue();
        assertThat(state.sinceHungUp(300)).as("since the first").isEqualTo(200);

        state.sawChannel(250);
        assertThat(state.hungUp()).isFalse();
    }

    @Test
    void anEndThatIsToldOfLateSaysNothingOfWhoLivedSince() {
        state.sign(150, 140);
        state.hangsUp(130, 200, true);
        assertThat(state.hungUp()).isFalse();

        state.hangsUp(145, 200, true);
        assertThat(state.hungUp()).isTrue();
    }

    @Test
    void oneFromBeforeTheTermIsKnownSinceTheLeaderHeardOfIt() {
        state.hangsUp(-5_000, 100, false);

        assertThat(state.hungUp()).isTrue();
        assertThat(state.hungUpLately()).isFalse();
        assertThat(state.sinceHungUp(300)).isEqualTo(200);
    }
}
