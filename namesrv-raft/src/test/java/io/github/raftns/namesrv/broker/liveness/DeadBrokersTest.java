package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.metrics.Transition;
import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.rpc.model.Epoch;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rules for dead brokers whose addresses do not refuse connections. */
class DeadBrokersTest {
    private final LivenessWorld world = new LivenessWorld();

    @Test
    void selfPreservationDoesNotProtectAClusterThatHasClosedItsConnections() {
        List<String> pair = List.of("a", "b");
        List<LivenessWorld.Channel> channels = pair.stream()
                .map(name ->
                        world.connect(name, world.proven(LivenessWorld.of(name).in("pair"))))
                .toList();
        world.membersReply(0, false, -1);
        pair.forEach(name -> world.behaves(name, ProbeResult.UNREACHABLE));
        channels.forEach(LivenessWorld.Channel::close);
        world.passAnswering(4_000);

        assertThat(pair).noneMatch(world::isRegistered);
        assertThat(world.count(Transition.GUARD_ON)).isZero();
    }

    @Test
    void aClosedBrokerIsFencedAfterFortySecondsAndOnlyItsOwnRequestLiftsThat() {
        Epoch epoch = world.proven("a");
        world.membersAreGone();
        world.connect("a", epoch).close();
        world.passAnswering(39_000);
        assertThat(world.isFenced("a")).isFalse();
        world.passAnswering(2_000);
        assertThat(world.isFenced("a")).isTrue();

        world.leadsNextTerm();
        world.passAnswering(30_000);
        assertThat(world.livenessCommands()).hasSize(1);
        world.connect("a", epoch);
        world.passAnswering(1_000);
        assertThat(world.isFenced("a")).isFalse();
    }

    @Test
    void aNewLeaderGivesABrokerFortySecondsToReconnectHoweverOldItsClose() {
        world.membersReply(1, false, -1);
        world.connect("a", world.proven("a")).close();
        world.passAnswering(60_000);
        world.membersAreGone();
        world.leadsNextTerm();

        world.passAnswering(39_000);
        assertThat(world.isFenced("a")).isFalse();
        world.passAnswering(3_000);
        assertThat(world.isFenced("a")).isTrue();
    }

    @Test
    void aLastRequestThatSeemsToFollowTheCloseDoesNotCancelIt() {
        Epoch epoch = world.proven("a");
        world.connect("a", epoch).close();
        world.pass(10);
        world.heartbeat("a", epoch);

        world.pass(42_000);

        assertThat(world.isFenced("a")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "true, false, SILENT, MERELY_SILENT",
        "true, true, SILENT, SEEMS_GONE",
        "true, false, REFUSED, SEEMS_GONE",
        "false, false, SILENT, SEEMS_GONE"
    })
    void aFenceRecordsWhetherMoreThanSilenceSpeaksAgainstTheBroker(
            boolean heardSinceRestart, boolean closes, ProbeResult address, FenceCause cause) {
        Epoch epoch = world.proven("a");
        world.membersAreGone();
        world.behaves("a", address);
        if (closes) {
            world.connect("a", epoch).close();
        } else if (heardSinceRestart) {
            world.heartbeat("a", epoch);
        }

        world.passAnswering(15_000);

        assertThat(world.livenessCommands())
                .singleElement()
                .isInstanceOfSatisfying(
                        FenceBroker.class, fence -> assertThat(fence.cause()).isEqualTo(cause));
    }

    @Test
    void aConnectedBrokerWhosePortRefusesIsMerelySilent() {
        world.heartbeat("a", world.proven("a"));
        world.membersReply(1, false, -1);
        world.behaves("a", ProbeResult.REFUSED);

        world.passAnswering(15_000);

        assertThat(world.livenessCommands())
                .singleElement()
                .isInstanceOfSatisfying(
                        FenceBroker.class, fence -> assertThat(fence.cause()).isEqualTo(FenceCause.MERELY_SILENT));
    }

    @Test
    void aSilentBrokerThatClosesAfterItsFenceIsRemovedWhateverAnswersAtItsAddress() {
        Epoch epoch = world.proven("a");
        world.heartbeat("a", epoch);
        world.behaves("a", ProbeResult.SILENT);
        world.pass(15_000);
        LivenessWorld.Channel channel = world.new Channel();
        world.service.opened(LivenessWorld.of("a").identity().key(), epoch, channel.id, channel);
        channel.close();
        world.behaves("a", ProbeResult.ANSWERED);

        world.passAnswering(39_000);
        assertThat(world.isFenced("a")).isTrue();
        world.passAnswering(3_000);
        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void aBrokerThatWasFencedBeforeARestartIsRemovedIfNoNodeHearsIt() {
        Epoch epoch = world.registered("a");
        Epoch other = world.registered("other");
        world.behaves("a", ProbeResult.SILENT);
        world.log.append(new FenceBroker(
                LivenessWorld.of("a").identity().key(), epoch, world.log.term(), FenceCause.MERELY_SILENT, 1));

        world.pass(69_000);
        world.connect("other", other);
        assertThat(world.isFenced("a")).isTrue();
        world.pass(4_000);
        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void aChannelAtAnotherNodeKeepsIt() {
        world.membersReply(1, false, -1);
        world.connect("a", world.proven("a")).close();
        world.passAnswering(100_000);

        assertThat(world.livenessCommands()).isEmpty();
    }

    @Test
    void aCloseThatThisNodeMayHaveCausedDoesNotCount() {
        world.service.closed(world.connect("a", world.proven("a")).id, CloseKind.UNCOUNTED);
        world.pass(100_000);

        assertThat(world.livenessCommands()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "SILENT, true, -1, true",
        "ANSWERED, true, -1, false",
        "SILENT, false, -1, false",
        "SILENT, true, 80000, false"
    })
    void afterARestartABrokerIsFencedIfNoNodeHasHeardOrReachedItButAnotherIsHeard(
            ProbeResult address, boolean otherIsHeard, long heardByMembersMillis, boolean fenced) {
        world.registered("a");
        Epoch other = world.registered("other");
        world.behaves("a", address);
        world.membersReply(0, false, heardByMembersMillis);
        world.passAnswering(69_000);
        if (otherIsHeard) {
            world.connect("other", other);
        }
        assertThat(world.isFenced("a")).isFalse();

        world.passAnswering(4_000);
        assertThat(world.isFenced("a")).isEqualTo(fenced);
    }

    @Test
    void aMereChangeOfLeaderIsNoRestart() {
        world.registered("a");
        Epoch other = world.registered("other");
        world.behaves("a", ProbeResult.SILENT);
        world.follows();
        world.pass(80_000);
        world.leadsNextTerm();
        world.pass(60_000);
        world.connect("other", other);
        world.pass(30_000);

        assertThat(world.isFenced("a")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"true, SILENT, true", "true, ANSWERED, false", "false, SILENT, false"})
    void aHolderYieldsOnlyIfItWasSeenToCloseAndDoesNotAnswer(boolean closed, ProbeResult address, boolean removed) {
        Epoch epoch = world.proven("a");
        world.membersAreGone();
        world.behaves("a", address);
        if (closed) {
            world.connect("a", epoch).close();
        }

        CompletionStage<Boolean> gone =
                world.service.removeIfDead(LivenessWorld.of("a").identity().key(), epoch);
        world.passAnswering(1_500);

        assertThat(gone).isCompletedWithValue(removed);
        assertThat(world.isRegistered("a")).isNotEqualTo(removed);
    }

    @Test
    void aHolderStaysWhileAMemberThatStillReportsHasNotReplied() {
        Epoch epoch = world.proven("a");
        world.membersAreGone();
        world.behaves("a", ProbeResult.SILENT);
        world.connect("a", epoch).close();

        CompletionStage<Boolean> gone =
                world.service.removeIfDead(LivenessWorld.of("a").identity().key(), epoch);
        for (int tick = 0; tick < 3; tick++) {
            world.service.handleReport(LivenessSamples.report(Nodes.N2.id(), List.of(), List.of()));
            world.passAnswering(500);
        }

        assertThat(gone).isCompletedWithValue(false);
        assertThat(world.isRegistered("a")).isTrue();
    }
}
