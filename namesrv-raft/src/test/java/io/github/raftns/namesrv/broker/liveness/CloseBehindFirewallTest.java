package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.wire.FailoverAnswer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what the close of a broker's connection means at an address that has never answered a probe. */
class CloseBehindFirewallTest {
    private static final BrokerIdentity A = LivenessWorld.of("a").identity();

    /** The grace, a tick, and the members' probes. */
    private static final long FENCED_WITHIN_MILLIS = 3_600;

    private final LivenessWorld world = new LivenessWorld();
    private Epoch epoch;
    private LivenessWorld.Channel channel;

    @BeforeEach
    void connectBehindAFirewall() {
        world.behaves("a", ProbeResult.UNREACHABLE);
        epoch = world.registered("a");
        channel = world.connect("a", epoch);
        world.membersReply(0, false, -1);
        world.passAnswering(2_000);
    }

    @Test
    void aCloseThatDoesNotCountFencesTheBrokerAsGoneAfterTheGrace() {
        close(CloseKind.UNCOUNTED);

        world.passAnswering(1_900);
        assertThat(world.livenessCommands()).isEmpty();
        world.passAnswering(FENCED_WITHIN_MILLIS - 1_900);
        assertFencedAsGone();

        world.passAnswering(60_000);
        assertFencedAsGone();
    }

    @Test
    void itsNextHeartbeatRestoresIt() {
        close(CloseKind.UNCOUNTED);
        world.passAnswering(FENCED_WITHIN_MILLIS);
        assertFencedAsGone();

        world.connect("a", epoch);
        world.passAnswering(600);
        assertThat(world.isFenced("a")).isFalse();

        world.passAnswering(30_000);
        assertThat(world.livenessCommands()).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"COUNTED", "UNCOUNTED"})
    void aMemberThatIsDownDoesNotDelayTheFence(CloseKind kind) {
        world.membersAreGone();

        close(kind);
        world.passAnswering(FENCED_WITHIN_MILLIS);

        assertFencedAsGone();
    }

    @Test
    void aLeaderThatFollowsJustAfterTheCloseFencesIt() {
        close(CloseKind.UNCOUNTED);
        world.passAnswering(500);

        world.leadsNextTerm();
        world.passAnswering(FENCED_WITHIN_MILLIS);

        assertFencedAsGone();
    }

    @Test
    void aLeaderThatFollowsJustAfterTheFenceKeepsIt() {
        close(CloseKind.UNCOUNTED);
        world.passAnswering(FENCED_WITHIN_MILLIS);
        world.service.recordHeartbeatAt(
                A.key(), epoch, world.time.nanoTime() - Duration.ofSeconds(4).toNanos());

        world.leadsNextTerm();
        world.passAnswering(20_000);

        assertFencedAsGone();
    }

    @Test
    void aChannelAtAnotherMemberKeepsIt() {
        world.membersReply(1, false, -1);

        close(CloseKind.UNCOUNTED);

        assertStaysRouted();
    }

    @Test
    void aRunningMemberThatDoesNotReplyKeepsIt() {
        world.membersAreGone();
        world.membersSendReports();

        close(CloseKind.UNCOUNTED);

        assertStaysRouted();
    }

    @Test
    void aCloseByTheNodeOrTheJavaClientMeansNothing() {
        close(CloseKind.IGNORED);

        assertStaysRouted();
    }

    @Test
    void aNodeThatHasJustStartedHasSeenNoClose() {
        LivenessWorld started = new LivenessWorld();
        started.behaves("a", ProbeResult.UNREACHABLE);
        started.registered("a");
        started.membersReply(0, false, -1);

        started.passAnswering(60_000);

        assertThat(started.livenessCommands()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"COUNTED", "UNCOUNTED"})
    void aReplicaStaysWhileItUsesTheControllerPortAndIsFencedWhenThatEnds(CloseKind kind) {
        world.membersSendReports();
        Timers.Timer heartbeats = world.time.every(
                Duration.ofSeconds(1),
                () -> world.contacts.heartbeatAtController(new BrokerSender(A.name(), A.address()), 1));

        close(kind);
        world.passAnswering(20_000);
        assertThat(world.livenessCommands()).isEmpty();

        heartbeats.cancel();
        world.contacts.disconnectedFromController(A.address());
        world.passAnswering(12_000);
        assertFencedAsGone();
    }

    @Test
    void aControllerHeartbeatThatOnlyAnotherMemberHasHeardIsNoAnswer() {
        close(CloseKind.UNCOUNTED);
        FailoverAnswer.Sender heard = FailoverAnswer.Sender.newBuilder()
                .setBroker(A.name().value())
                .setAddress(A.address().value())
                .setId(1)
                .setIdAgeMillis(500)
                .build();
        world.contacts.reported(List.of(heard), world.time.nanoTime());

        world.passAnswering(FENCED_WITHIN_MILLIS);

        assertFencedAsGone();
    }

    /** As under stock, its topics then go, and so does a wiped write permission when it starts again. */
    @Test
    void aCloseThatCountsStillRemovesItWhileAllMembersRun() {
        world.membersSendReports();

        close(CloseKind.COUNTED);
        world.passAnswering(FENCED_WITHIN_MILLIS);

        assertThat(world.livenessCommands()).singleElement().isInstanceOf(ExpireBroker.class);
    }

    private void close(CloseKind kind) {
        world.service.closed(channel.id, kind);
    }

    private void assertStaysRouted() {
        world.passAnswering(60_000);
        assertThat(world.livenessCommands()).isEmpty();
    }

    private void assertFencedAsGone() {
        assertThat(world.livenessCommands())
                .singleElement()
                .isInstanceOfSatisfying(
                        FenceBroker.class, fence -> assertThat(fence.cause()).isEqualTo(FenceCause.SEEMS_GONE));
    }
}
