package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.broker.probe.ReachableAddress;
import io.github.raftns.namesrv.metrics.Transition;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that probes which a broker logs do not recur while it is healthy, and that its death is still noticed. */
class LoggedProbesTest {
    private static final BrokerIdentity A = LivenessWorld.of("a").identity();

    private LivenessWorld world = new LivenessWorld();
    private Epoch epoch;
    private LivenessWorld.Channel channel;

    private void register(ProbeResult atAddress) {
        world.behaves("a", atAddress);
        epoch = world.registered("a");
        channel = world.connect("a", epoch);
        world.pass(2_000);
    }

    private void sendHeartbeats(int minutes) {
        for (int i = 0; i < 2 * minutes; i++) {
            world.pass(30_000);
            world.heartbeat("a", epoch);
        }
    }

    private BrokerLiveness described() {
        return world.service.describe(A.key(), epoch);
    }

    @ParameterizedTest
    @EnumSource(names = {"REJECTED", "CLOSED"})
    void aHealthyBrokerIsProbedOnceThroughRechecksAndElections(ProbeResult answer) {
        register(answer);

        sendHeartbeats(25);
        world.leadsNextTerm();
        sendHeartbeats(25);

        assertThat(world.addresses.asked()).hasSize(1);
        assertThat(channel.probes).isZero();
        assertThat(world.livenessCommands()).isEmpty();
        assertThat(described().noFenceReason()).isEqualTo("it would log every probe (ACL or enforced TLS)");
        assertThat(world.paths.read()).containsExactly(new ReachableAddress(A.key(), epoch, A.address(), answer));
    }

    @ParameterizedTest
    @EnumSource(names = {"UNREACHABLE", "REFUSED", "SILENT"})
    void aStockBrokerBehindAFirewallIsNeverProbedOnItsChannel(ProbeResult result) {
        register(result);

        sendHeartbeats(25);

        assertThat(channel.probes).isZero();
        assertThat(world.livenessCommands()).isEmpty();
        assertThat(described().noFenceReason()).isEqualTo("its address has not answered a probe yet");
    }

    @Test
    void probesStopAtTheFirstAnswerThatWasLogged() {
        register(ProbeResult.ANSWERED);
        assertThat(described().noFenceReason()).isEmpty();
        int before = world.addresses.asked().size();

        world.behaves("a", ProbeResult.REJECTED); // the node was taken off the broker's white list
        sendHeartbeats(25);

        assertThat(world.addresses.asked()).hasSize(before + 1);
    }

    @ParameterizedTest
    @EnumSource(names = {"REJECTED", "CLOSED"})
    void aHungBrokerIsNotFencedAndLeavesByItsLease(ProbeResult answer) {
        register(answer);
        world.behaves("a", ProbeResult.SILENT);
        channel.silent = true;

        world.pass(110_000);
        assertThat(world.livenessCommands()).isEmpty();
        world.pass(15_000);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"REJECTED", "CLOSED"})
    void oneAnswerAfterADisconnectKeepsTheBrokerUntilItsNextRegistrationIsDue(ProbeResult answer) {
        register(answer);

        channel.close();
        world.pass(1_000);
        int probes = world.addresses.asked().size();
        world.pass(38_000);

        assertThat(world.livenessCommands()).isEmpty();
        assertThat(world.addresses.asked()).hasSize(probes);
        assertThat(world.observe("a", epoch).get(0).getAnswers()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"REJECTED", "CLOSED"})
    void aKilledBrokerIsRemovedAfterTheGrace(ProbeResult answer) {
        register(answer);

        world.behaves("a", ProbeResult.REFUSED);
        channel.close();
        world.pass(3_000);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"REJECTED", "CLOSED"})
    void aRestartWithinTheGraceIsRecognised(ProbeResult answer) {
        world = new LivenessWorld(LivenessLimits.DEFAULT.withWholeGrace());
        register(answer);
        world.behaves("a", ProbeResult.REFUSED);
        channel.close();
        world.pass(600);
        world.behaves("a", answer);
        world.pass(3_000);

        CompletionStage<Optional<Boolean>> ended = world.service.hasProcessEnded(A, RestartCheck.IF_PROBES_FAILED);
        world.pass(1_000);

        assertThat(world.isRegistered("a")).isTrue();
        assertThat(ended).isCompletedWithValue(Optional.of(true));
    }

    @ParameterizedTest
    @EnumSource(names = {"REJECTED", "CLOSED"})
    void aBrokerThatDiedWhileAllNodesWereDownIsRemoved(ProbeResult answer) {
        world.behaves("a", answer);
        world.registered("a"); // with neither a channel nor a heartbeat
        world.pass(1_000);

        world.behaves("a", ProbeResult.REFUSED);
        world.pass(16_000);

        assertThat(world.count(Transition.REFUSED)).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"ANSWERED", "REJECTED"})
    void aProxyThatClosesConnectionsDoesNotAnswerForABrokerThatSentRealAnswers(ProbeResult answer) {
        register(answer);

        world.behaves("a", ProbeResult.CLOSED);
        channel.close();
        world.pass(3_000);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void aNativeBrokerWithAclIsProbedOnItsChannelAndFenced() {
        register(ProbeResult.REJECTED);
        world.service.opened(A.key(), epoch, channel.id, ChannelProbe.unlogged(channel));
        sendHeartbeats(2);
        assertThat(world.addresses.asked()).hasSize(1);
        assertThat(described().noFenceReason()).isEmpty();

        world.behaves("a", ProbeResult.SILENT);
        channel.silent = true;
        world.pass(12_000);

        assertThat(world.isFenced("a")).isTrue();
    }
}
