package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a close which did not count tells a silent broker that is gone from one that merely hangs. */
class UncountedCloseTest {
    private static final BrokerKey A = LivenessWorld.of("a").identity().key();

    private final LivenessWorld world = new LivenessWorld();
    private final Epoch epoch = world.proven("a");
    private final LivenessWorld.Channel channel = world.connect("a", epoch);

    @BeforeEach
    void letTheHeartbeatAge() {
        world.pass(1_000);
    }

    @Test
    void aBrokerThatHasAnsweredNothingSinceIsGone() {
        world.service.closed(channel.id, CloseKind.UNCOUNTED);

        assertThat(fenceAfterSilence()).isEqualTo(FenceCause.SEEMS_GONE);
    }

    @Test
    void aBrokerThatClosedWhileThereWasNoLeaderIsGone() {
        fallSilent();
        world.nobodyLeads();
        world.service.closed(channel.id, CloseKind.UNCOUNTED);
        world.pass(30_000);
        world.log.nextTerm();
        world.leads();

        assertThat(fenceAfterSilence()).isEqualTo(FenceCause.SEEMS_GONE);
    }

    @Test
    void aMemberThatIsDownDoesNotKeepItReadable() {
        world.membersAreGone();
        world.service.closed(channel.id, CloseKind.UNCOUNTED);

        assertThat(fenceAfterSilence()).isEqualTo(FenceCause.SEEMS_GONE);
    }

    @Test
    void oneThatHangsAfterItHasAnsweredAgainStaysReadable() {
        world.service.closed(channel.id, CloseKind.UNCOUNTED);
        world.pass(5_000);

        assertThat(fenceAfterSilence()).isEqualTo(FenceCause.MERELY_SILENT);
    }

    @Test
    void itAlsoStaysReadableUnderALeaderThatHasNotSeenTheAnswer() {
        world.service.closed(channel.id, CloseKind.UNCOUNTED);
        world.pass(5_000);
        assertThat(fenceAfterSilence()).isEqualTo(FenceCause.MERELY_SILENT);

        world.log.nextTerm();
        world.leads();
        world.pass(20_000);

        assertThat(world.livenessCommands()).hasSize(1);
    }

    @Test
    void aBrokerWhoseConnectionTheNodeHasClosedStaysReadable() {
        world.service.closed(channel.id, CloseKind.IGNORED);

        assertThat(fenceAfterSilence()).isEqualTo(FenceCause.MERELY_SILENT);
    }

    @Test
    void aBrokerWithAChannelAtAnotherMemberStaysReadable() {
        world.membersReply(1, false, -1);
        world.service.closed(channel.id, CloseKind.UNCOUNTED);

        assertThat(fenceAfterSilence()).isEqualTo(FenceCause.MERELY_SILENT);
    }

    @Test
    void soDoesOneWhoseCloseCountsAndComesJustBeforeItsFence() {
        world.membersReply(1, false, -1);
        fallSilent();
        world.passAnswering(7_500);

        world.behaves("a", ProbeResult.REFUSED);
        channel.close();
        world.passAnswering(10_000);

        assertThat(world.livenessCommands())
                .singleElement()
                .isInstanceOfSatisfying(
                        FenceBroker.class, fence -> assertThat(fence.cause()).isEqualTo(FenceCause.MERELY_SILENT));
    }

    @Test
    void aBrokerAboutWhichARunningMemberDoesNotReplyStaysReadable() {
        world.membersAreGone();
        world.membersSendReports();
        world.service.closed(channel.id, CloseKind.UNCOUNTED);

        assertThat(fenceAfterSilence()).isEqualTo(FenceCause.MERELY_SILENT);
    }

    @Test
    void aBrokerThatClosesWhileItIsFencedIsRemoved() {
        assertThat(fenceAfterSilence()).isEqualTo(FenceCause.MERELY_SILENT);

        world.service.closed(channel.id, CloseKind.UNCOUNTED);
        world.pass(4_000);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void aMemberThatIsDownDoesNotDelayThatRemoval() {
        world.membersAreGone();
        assertThat(fenceAfterSilence()).isEqualTo(FenceCause.MERELY_SILENT);

        world.service.closed(channel.id, CloseKind.UNCOUNTED);
        world.passAnswering(5_000);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void theNextLeaderRemovesItWithoutLiftingTheFenceFirst() {
        assertThat(fenceAfterSilence()).isEqualTo(FenceCause.MERELY_SILENT);
        world.nobodyLeads();
        world.service.closed(channel.id, CloseKind.UNCOUNTED);
        world.pass(5_000);

        world.log.nextTerm();
        world.leads();
        world.pass(4_000);

        assertThat(world.isRegistered("a")).isFalse();
        assertThat(world.livenessCommands()).hasSize(2);
    }

    @Test
    void aFencedBrokerThatResumesAndClosesIsUnfenced() {
        assertThat(fenceAfterSilence()).isEqualTo(FenceCause.MERELY_SILENT);

        world.service.closed(channel.id, CloseKind.UNCOUNTED);
        world.behaves("a", ProbeResult.ANSWERED);
        world.pass(10_000);

        assertThat(world.isFenced("a")).isFalse();
    }

    @Test
    void theRenewalsOfTheBrokerStillNeedNoLeader() {
        world.service.closed(channel.id, CloseKind.UNCOUNTED);
        world.pass(1_000);

        assertThat(world.service.isSuspect(A, epoch, 0)).isFalse();
    }

    private void fallSilent() {
        channel.silent = true;
        world.behaves("a", ProbeResult.SILENT);
    }

    /** Also asserts that nothing follows the fence. */
    private FenceCause fenceAfterSilence() {
        fallSilent();
        world.passAnswering(20_000);
        assertThat(world.livenessCommands()).singleElement().isInstanceOf(FenceBroker.class);
        return ((FenceBroker) world.livenessCommands().get(0)).cause();
    }
}
