package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the answers of broker "b" do not count for broker "a", whose address it has registered. */
class ReusedAddressTest {
    private static final BrokerIdentity A = LivenessWorld.of("a").identity();
    private static final Brokers B = LivenessWorld.of("b").at(A.address().value());

    private final LivenessWorld world = new LivenessWorld();
    private Epoch a;
    private Epoch b;
    private LivenessWorld.Channel channelOfA;
    private LivenessWorld.Channel channelOfB;

    @BeforeEach
    void registerA() {
        a = world.proven("a");
        channelOfA = world.connect("a", a);
        world.pass(1_000);
    }

    private void startB() {
        world.behaves("a", ProbeResult.ANSWERED);
        b = world.registered(B);
        channelOfB = world.connect("b", b);
    }

    private void loseHostOfA() {
        world.behaves("a", ProbeResult.UNREACHABLE);
        channelOfA.silent = true;
    }

    private void assertOnlyBRemainsAfter(long millis) {
        world.pass(millis);
        assertThat(world.isRegistered("a")).isFalse();
        assertThat(world.isRegistered("b")).isTrue();
        assertThat(world.livenessCommands()).noneMatch(UnfenceBroker.class::isInstance);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 400, 1_000, 1_900})
    void aKilledBrokerIsRemovedThoughAnotherComesWithinTheGrace(long gapMillis) {
        world.behaves("a", ProbeResult.REFUSED);
        channelOfA.close();
        world.pass(gapMillis);

        startB();

        assertOnlyBRemainsAfter(3_000);
        world.pass(1_000);
        assertThat(world.service.describe(B.identity().key(), b).path()).isEqualTo(ProbePath.ADDRESS);
    }

    @Test
    void theFormerBrokerIsRemovedThoughItsSuccessorAnsweredProbesBeforeRegistering() {
        channelOfA.close();
        world.pass(20_000);

        startB();

        assertOnlyBRemainsAfter(3_000);
    }

    @Test
    void halfOpenChannelsDoNotKeepIt() {
        loseHostOfA();
        world.pass(4_000);

        startB();

        world.pass(4_000);
        assertThat(world.service.describe(A.key(), a).notes()).contains("address taken by another broker");
        assertOnlyBRemainsAfter(3_000);
    }

    @Test
    void aFencedBrokerIsNotUnfencedByTheOtherEvenBeforeThatRegisters() {
        loseHostOfA();
        world.pass(12_000);
        world.behaves("a", ProbeResult.REFUSED); // the new host is up, and its broker is starting
        world.pass(3_000);
        world.behaves("a", ProbeResult.ANSWERED);
        world.pass(20_000);
        assertThat(world.isFenced("a")).isTrue();

        startB();

        assertOnlyBRemainsAfter(7_000);
    }

    @Test
    void aFencedBrokerIsNotUnfencedByAnotherThatRegistersAtOnce() {
        loseHostOfA();
        world.pass(12_000);
        assertThat(world.isFenced("a")).isTrue();

        startB();

        assertOnlyBRemainsAfter(7_000);
    }

    @Test
    void aFencedBrokerThatAFirewallHadRefusedReturnsByItsChannel() {
        loseHostOfA();
        world.behaves("a", ProbeResult.REFUSED);
        world.pass(12_000);
        assertThat(world.isFenced("a")).isTrue();

        world.behaves("a", ProbeResult.ANSWERED);
        channelOfA.silent = false;
        world.pass(3_000);
        assertThat(world.isFenced("a")).isFalse();
        int probes = channelOfA.probes;
        world.pass(60_000);

        assertThat(channelOfA.probes).isEqualTo(probes);
    }

    @Test
    void aNewLeaderFinishesTheRemoval() {
        channelOfA.close();
        world.pass(600);
        startB();
        world.pass(600);

        world.leadsNextTerm();

        assertOnlyBRemainsAfter(3_000);
    }

    @Test
    void aMemberThatIsDownOnlyDelaysTheRemoval() {
        world.membersAreGone();
        channelOfA.close();
        world.pass(600);
        startB();

        world.passAnswering(7_000);

        assertOnlyBRemainsAfter(0);
    }

    @Test
    void theFormerBrokerIsRemovedThoughItsSuccessorHasUnregisteredAndStillListens() {
        loseHostOfA();
        startB();
        world.pass(600);

        world.log.append(new UnregisterBroker(B.identity(), b));
        world.pass(7_000);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void aBrokerOfTheSameNameWithAnotherIdReplacesItAtOnce() {
        world.registered(Brokers.broker("a", 1).in("of a").at(A.address().value()));

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void twoLiveBrokersStayAndOnlyTheEarlierIsProbedOnce() {
        startB();

        for (int i = 0; i < 50; i++) {
            world.pass(30_000);
            world.heartbeat("a", a);
            world.heartbeat("b", b);
        }

        assertThat(world.livenessCommands()).isEmpty();
        assertThat(channelOfA.probes).isEqualTo(1);
        assertThat(channelOfB.probes).isZero();
        assertThat(world.service.describe(A.key(), a).noFenceReason()).isEqualTo("another broker has the same address");
    }

    @Test
    void heartbeatsAloneKeepIt() {
        channelOfA.silent = true;
        startB();

        for (int i = 0; i < 20; i++) {
            world.pass(3_000);
            world.heartbeat("a", a);
        }

        assertThat(world.livenessCommands()).isEmpty();
    }

    @Test
    void anAnswerOnAChannelToAnotherMemberKeepsIt() {
        world.service.closed(channelOfA.id, CloseKind.IGNORED);
        world.membersReply(1, true, 20_000);
        startB();

        world.passAnswering(60_000);

        assertThat(world.livenessCommands()).isEmpty();
    }

    @Test
    void theAnswersOfTheEarlierBrokerDoNotKeepTheLaterOne() {
        startB();
        world.pass(10_000);

        channelOfB.close();
        world.pass(4_000);

        assertThat(world.isRegistered("b")).isFalse();
        assertThat(world.service.describe(A.key(), a).path()).isEqualTo(ProbePath.ADDRESS);
    }

    @Test
    void afterARestartOfAllNodesABrokerHasTimeToReconnect() {
        LivenessWorld restarted = new LivenessWorld();
        restarted.proven("a");
        restarted.registered(B);

        restarted.pass(35_000);
        assertThat(restarted.isRegistered("a")).isTrue();
        restarted.pass(7_000);

        assertThat(restarted.isRegistered("a")).isFalse();
    }
}
