package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.metrics.Transition;
import io.github.raftns.namesrv.replication.leadership.LivenessMessages;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a broker that closed its channels is removed. */
class DisconnectTest {
    private LivenessWorld world = new LivenessWorld();
    private final BrokerKey a = LivenessWorld.of("a").identity().key();

    private Epoch connected() {
        Epoch epoch = world.proven("a");
        world.service.opened(a, epoch, 1, LivenessWorld.UNUSABLE_CHANNEL);
        world.heartbeat("a", epoch);
        world.pass(500);
        return epoch;
    }

    @Test
    void aBrokerThatClosedItsChannelAndDoesNotAnswerGoesWithinTheGraceAndAHalfSecond() {
        world = new LivenessWorld(LivenessLimits.DEFAULT.withWholeGrace());
        connected();
        world.behaves("a", ProbeResult.REFUSED);
        world.service.closed(1, CloseKind.COUNTED);

        world.pass(1_900);
        assertThat(world.isRegistered("a")).isTrue();
        world.pass(1_000);

        assertThat(world.isRegistered("a")).isFalse();
        assertThat(world.count(Transition.HUNG_UP)).isEqualTo(1);
    }

    @Test
    void aSilentOneGoesToo() {
        connected();
        world.behaves("a", ProbeResult.SILENT);
        world.service.closed(1, CloseKind.COUNTED);

        world.pass(3_500);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void oneThatAnswersStaysUntilItsNextRegistrationIsDue() {
        connected();
        world.service.closed(1, CloseKind.COUNTED);

        world.pass(39_000);

        assertThat(world.livenessCommands()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneBehindAFirewallStaysOnlyIfItReconnectsToTheControllerPort(boolean reconnects) {
        BrokerSender sender =
                new BrokerSender(a.name(), LivenessWorld.of("a").identity().address());
        world.membersSendReports();
        world.behaves("a", ProbeResult.SILENT);
        world.service.opened(a, world.registered("a"), 1, LivenessWorld.UNUSABLE_CHANNEL);
        world.contacts.heartbeatAtController(sender, 1);
        world.pass(1_000);

        world.service.closed(1, CloseKind.COUNTED);
        world.contacts.disconnectedFromController(sender.address());
        for (int second = 0; second < 30; second++) {
            world.pass(1_000);
            if (reconnects) {
                world.contacts.heartbeatAtController(sender, 1);
            }
        }

        assertThat(world.isRegistered("a")).isEqualTo(reconnects);
        assertThat(world.livenessCommands()).hasSize(reconnects ? 0 : 1);
    }

    @Test
    void oneThatWasHeardAgainStays() {
        world = new LivenessWorld(LivenessLimits.DEFAULT.withWholeGrace());
        Epoch epoch = connected();
        world.behaves("a", ProbeResult.REFUSED);
        world.service.closed(1, CloseKind.COUNTED);
        world.pass(1_000);

        world.heartbeat("a", epoch);
        world.pass(5_000);

        assertThat(world.livenessCommands()).isEmpty();
    }

    @Test
    void oneThatHasAnotherChannelHereStays() {
        Epoch epoch = connected();
        world.service.opened(a, epoch, 2, LivenessWorld.UNUSABLE_CHANNEL);
        world.behaves("a", ProbeResult.REFUSED);
        world.service.closed(1, CloseKind.COUNTED);

        world.pass(5_000);
        assertThat(world.livenessCommands()).isEmpty();

        world.service.closed(2, CloseKind.COUNTED);
        world.pass(3_000);
        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void oneThatHasAChannelOnAnotherMemberStays() {
        connected();
        world.membersReply(1, false, -1);
        world.behaves("a", ProbeResult.SILENT);
        world.service.closed(1, CloseKind.COUNTED);

        world.passAnswering(8_000);

        assertThat(world.forwarder.inquired()).isNotEmpty();
        assertThat(world.isRegistered("a")).isTrue();
        assertThat(world.livenessCommands()).isEmpty();
    }

    /** A heartbeat from before the disconnect is reported later, and must not look like one from after it. */
    @Test
    void aQueryReplyThatTakesLongDoesNotMakeTheLastHeartbeatYoungerThanTheDisconnect() {
        world = new LivenessWorld(LivenessLimits.DEFAULT.withWholeGrace());
        connected();
        world.behaves("a", ProbeResult.REFUSED);
        world.service.closed(1, CloseKind.COUNTED);
        world.membersReply(0, false, 2_600); // the members heard the broker 0.6 s before the query
        world.pass(2_100);
        assertThat(world.forwarder.inquired()).isNotEmpty();
        world.pass(800); // counted from the reply, that heartbeat would seem to follow the close by 0.2 s

        world.passAnswering(300);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void aMemberThatCannotBeAskedMayHaveAChannelUnlessTheAddressRefuses() {
        connected();
        world.membersAreGone();
        world.behaves("a", ProbeResult.SILENT);
        world.service.closed(1, CloseKind.COUNTED);
        world.passAnswering(7_000);
        assertThat(world.isRegistered("a")).isTrue();

        world.behaves("a", ProbeResult.REFUSED);
        world.passAnswering(3_000);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void aBrokerIsCountedOnceWhenTheFirstOfTwoEvictionsHadAnUnknownOutcome() {
        Epoch epoch = world.registered("a");
        world.pass(1_000);
        world.service.opened(a, epoch, 1, LivenessWorld.UNUSABLE_CHANNEL);
        world.log.answerNextWith(new Outcome.Unknown("timeout"));
        world.service.closed(1, CloseKind.COUNTED);

        world.pass(8_000);

        assertThat(world.isRegistered("a")).isFalse();
        assertThat(world.count(Transition.VERDICT_UNDECIDED)).isEqualTo(1);
        assertThat(world.count(Transition.HUNG_UP)).isEqualTo(1);
        assertThat(world.count(Transition.LEFT)).isZero();
    }

    @Test
    void aBrokerThatIsGoneWithItsHostIsFencedThoughAMemberCannotBeAsked() {
        connected();
        world.membersAreGone();
        world.behaves("a", ProbeResult.SILENT);
        world.service.closed(1, CloseKind.COUNTED);

        world.passAnswering(13_000);

        assertThat(world.isRegistered("a")).isTrue();
        assertThat(world.isFenced("a")).isTrue();
    }

    @Test
    void withoutAProvenPathTheGraceAloneDecides() {
        world.membersSendReports();
        Epoch epoch = world.registered("a");
        world.pass(1_000);
        world.service.opened(a, epoch, 1, LivenessWorld.UNUSABLE_CHANNEL);
        world.service.closed(1, CloseKind.COUNTED);

        world.pass(3_500);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void whoeverRegisteredAnewStays() {
        world = new LivenessWorld(LivenessLimits.DEFAULT.withWholeGrace());
        connected();
        world.behaves("a", ProbeResult.REFUSED);
        world.service.closed(1, CloseKind.COUNTED);
        world.pass(1_000);
        world.log.append(new UnregisterBroker(
                LivenessWorld.of("a").identity(),
                world.log.views().view().replica(a).epoch()));
        world.registered("a");

        world.pass(20_000);

        assertThat(world.livenessCommands()).isEmpty();
        assertThat(world.isRegistered("a")).isTrue();
    }

    @Test
    void aFollowerTellsTheLeaderAtOnce() {
        Epoch epoch = connected();
        world.follows();
        world.pass(500);
        world.forwarder.reported().get(0).word().complete(accepted());
        int before = world.forwarder.reported().size();

        world.service.closed(1, CloseKind.COUNTED);
        world.pass(0);

        assertThat(world.forwarder.reported()).hasSize(before + 1);
        assertThat(world.forwarder.reported().get(before).disconnects())
                .containsExactly(LivenessSamples.disconnect(a, epoch, 0, 0));
    }

    @Test
    void aFollowerTellsUntilALeaderHasTakenItIn() {
        Epoch epoch = connected();
        world.follows();
        world.pass(500);
        world.forwarder.reported().get(0).word().complete(accepted());
        world.service.closed(1, CloseKind.COUNTED);
        world.pass(0);
        fail(1);
        world.pass(2_500);
        assertThat(world.forwarder.reported().get(2).disconnects())
                .containsExactly(LivenessSamples.disconnect(a, epoch, 500, 0));

        world.forwarder.reported().get(2).word().complete(accepted());
        world.pass(500);

        assertThat(world.forwarder.reported().get(3).disconnects()).isEmpty();
    }

    @Test
    void aDisconnectIsReportedAgainToTheNextLeader() {
        Epoch epoch = connected();
        world.follows();
        world.pass(500);
        world.service.closed(1, CloseKind.COUNTED);
        reportsAreAccepted(3_000);

        world.log.nextTerm();
        world.follows();
        int before = world.forwarder.reported().size();
        world.pass(500);

        assertThat(world.forwarder.reported().get(before).disconnects())
                .singleElement()
                .satisfies(each -> assertThat(each.getEpoch()).isEqualTo(epoch.index()))
                .satisfies(each -> assertThat(each.getAgeMillis()).isBetween(3_000L, 3_500L));
    }

    @Test
    void aNewLeaderIsToldOfAnOldDisconnectToo() {
        connected();
        world.follows();
        world.pass(500);
        world.service.closed(1, CloseKind.COUNTED);
        reportsAreAccepted(35_000);

        world.log.nextTerm();
        world.follows();
        int before = world.forwarder.reported().size();
        world.pass(500);

        assertThat(world.forwarder.reported().get(before).disconnects()).hasSize(1);
    }

    @Test
    void aBrokerThatDiedWhileThisNodeFollowedGoesWhenItLeads() {
        connected();
        world.follows();
        world.behaves("a", ProbeResult.REFUSED);
        world.service.closed(1, CloseKind.COUNTED);
        world.pass(1_500);

        world.log.nextTerm();
        world.leads();
        world.pass(3_500);

        assertThat(world.isRegistered("a")).isFalse();
    }

    /** No member reports the disconnect again, since the term is the same. */
    @Test
    void aFailedLeadershipTransferForgetsNobody() {
        connected();
        world.behaves("a", ProbeResult.REFUSED);
        world.service.closed(1, CloseKind.COUNTED);
        world.pass(1_000);

        world.nobodyLeads();
        world.pass(1_000);
        world.leads();
        world.pass(3_500);

        assertThat(world.isRegistered("a")).isFalse();
        assertThat(world.count(Transition.HUNG_UP)).isEqualTo(1);
    }

    @Test
    void aDisconnectedBrokerThatAnsweredTheLastLeaderMayPauseUnderTheNext() {
        connected();
        world.service.closed(1, CloseKind.COUNTED);
        world.pass(5_000);

        world.log.nextTerm();
        world.leads();
        world.behaves("a", ProbeResult.SILENT);
        world.pass(8_000);

        assertThat(world.livenessCommands()).isEmpty();
    }

    @Test
    void aDisconnectIsNotReportedToTheNextLeaderAfterAHeartbeat() {
        Epoch epoch = connected();
        world.follows();
        world.pass(500);
        world.service.closed(1, CloseKind.COUNTED);
        reportsAreAccepted(1_000);
        world.heartbeat("a", epoch); // on a connection that has closed since, or reported by another node

        world.log.nextTerm();
        world.follows();
        int before = world.forwarder.reported().size();
        world.pass(500);

        assertThat(world.forwarder.reported().get(before).disconnects()).isEmpty();
    }

    @Test
    void aMembersReportCountsForALeaderThatHasJustBegunItsNextTerm() {
        Epoch epoch = connected();
        world.service.closed(1, CloseKind.IGNORED);
        world.behaves("a", ProbeResult.REFUSED);
        world.log.nextTerm();
        world.leads();

        world.service.handleReport(
                LivenessSamples.report(Nodes.N2.id(), List.of(), List.of(LivenessSamples.disconnect(a, epoch, 0, 0))));
        world.pass(3_500);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void oneThatDisconnectedBeforeTheTermAndCannotBeDialledIsFencedAndNotRemoved() {
        Epoch epoch = world.registered("a");
        world.pass(1_000);
        world.service.opened(a, epoch, 1, LivenessWorld.UNUSABLE_CHANNEL);
        world.follows();
        world.service.closed(1, CloseKind.COUNTED);
        world.pass(1_500);

        world.log.nextTerm();
        world.leads();
        world.pass(10_000);

        assertThat(world.isFenced("a")).isTrue();
    }

    @Test
    void aBrokerThatReconnectsBeforeTheReportIsNotReported() {
        Epoch epoch = connected();
        world.follows();
        world.pass(500); // this report is in flight
        world.service.closed(1, CloseKind.COUNTED);
        world.service.opened(a, epoch, 2, LivenessWorld.UNUSABLE_CHANNEL);
        world.forwarder.reported().get(0).word().complete(accepted());
        world.pass(500);

        assertThat(world.forwarder.reported().get(1).disconnects()).isEmpty();
    }

    @Test
    void theLeaderAcceptsAMembersReportAndProbesTheBroker() {
        Epoch epoch = connected();
        world.service.closed(1, CloseKind.IGNORED); // the broker's channel to this node closed earlier
        world.behaves("a", ProbeResult.REFUSED);

        world.service.handleReport(
                LivenessSamples.report(Nodes.N2.id(), List.of(), List.of(LivenessSamples.disconnect(a, epoch, 0, 0))));
        world.pass(3_000);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void aBrokerThatDiesRightAfterItRegisteredGoesAsSoon() {
        world.membersSendReports();
        Epoch epoch = world.registered("a"); // no tick has seen this registration yet
        world.service.opened(a, epoch, 1, LivenessWorld.UNUSABLE_CHANNEL);
        world.heartbeat("a", epoch);
        world.service.closed(1, CloseKind.COUNTED);

        world.pass(3_500);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void aMembersReportCountsThoughTheRegistrationIsAppliedThereFirst() {
        Epoch next = new Epoch(world.log.views().view().at().index().value() + 1);
        world.service.handleReport(
                LivenessSamples.report(Nodes.N2.id(), List.of(), List.of(LivenessSamples.disconnect(a, next, 0, 0))));
        world.pass(1_000);

        assertThat(world.registered("a")).isEqualTo(next);
        world.pass(4_000);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void oneThatComesBackByAnotherNodeJustBeforeTheEvictionStays() {
        Epoch epoch = connected();
        world.behaves("a", ProbeResult.SILENT);
        world.membersReply(0, false, -1); // no member knows of the broker's new channel yet
        world.service.closed(1, CloseKind.COUNTED);
        world.passAnswering(1_900);

        world.service.registered(a, epoch, world.time.nanoTime());
        world.passAnswering(900);
        world.membersReply(1, false, -1);
        world.passAnswering(4_000);

        assertThat(world.livenessCommands()).isEmpty();
    }

    @Test
    void oneThatRefusesSinceARestartGoesAfterTenSecondsUnlessItIsHeard() {
        Epoch epoch = world.proven("a");
        world.proven("b");
        world.behaves("a", ProbeResult.REFUSED);
        world.behaves("b", ProbeResult.REFUSED);
        world.log.nextTerm();
        world.leads();
        world.pass(5_000);
        world.heartbeat("a", epoch);

        world.pass(6_000);
        assertThat(world.isRegistered("b")).isTrue();
        world.pass(6_000);

        assertThat(world.isRegistered("b")).isFalse();
        assertThat(world.isRegistered("a")).isTrue();
        assertThat(world.count(Transition.REFUSED)).isEqualTo(1);
    }

    @Test
    void oneThatRefusesSinceARestartAndHasAChannelSomewhereStays() {
        world.proven("a");
        world.membersReply(1, false, -1);
        world.behaves("a", ProbeResult.REFUSED);
        world.log.nextTerm();
        world.leads();

        world.passAnswering(9_000);
        assertThat(world.isRegistered("a")).isTrue();
        world.passAnswering(20_000);

        assertThat(world.isRegistered("a")).isTrue();
        assertThat(world.livenessCommands()).noneMatch(ExpireBroker.class::isInstance);
    }

    @Test
    void noMoreThanTwoHundredAndFiftySixAreAskedAboutAtATimeAndAllGo() {
        world.forwarder.delayQueries(true);
        for (int i = 0; i < 300; i++) {
            world.registered(LivenessWorld.of("b" + i)
                    .timeout(10_000 + i)); // one after the other, so that self-preservation stays off
        }
        for (int i = 0; i < 700; i++) {
            world.registered(LivenessWorld.of("c" + i));
        }
        world.pass(11_000);
        assertThat(world.forwarder.inquired())
                .extracting(asked -> asked.inquiry().getSuspectsCount())
                .allMatch(size -> size <= 256);
        assertThat(world.forwarder.inquired().stream()
                        .filter(asked -> asked.member().equals(Nodes.N2))
                        .mapToInt(asked -> asked.inquiry().getSuspectsCount())
                        .sum())
                .isEqualTo(256);

        world.forwarder.delayQueries(false);
        world.forwarder.inquired().forEach(each -> each.word().complete(Optional.empty()));
        world.pass(2_000);

        assertThat(world.log.views().view().brokerCount()).isEqualTo(700);
    }

    @Test
    void anEvictionDoesNotWaitForHundredsOfUndecidedDisconnects() {
        for (int i = 0; i < 1_000; i++) {
            world.registered(LivenessWorld.of("b" + i));
        }
        Epoch last = world.registered("z");
        world.pass(500);
        for (int i = 0; i < 300; i++) {
            disconnects("b" + i);
        }
        world.membersAreGone(); // and may have a channel to each of them
        world.passAnswering(5_000);
        assertThat(world.log.views().view().brokerCount()).isEqualTo(1_001);

        world.behaves("z", ProbeResult.REFUSED);
        world.service.opened(LivenessWorld.of("z").identity().key(), last, 2_000, LivenessWorld.UNUSABLE_CHANNEL);
        world.service.closed(2_000, CloseKind.COUNTED);
        world.passAnswering(5_000);
        assertThat(world.isRegistered("z")).isFalse();
    }

    private void disconnects(String name) {
        BrokerKey broker = LivenessWorld.of(name).identity().key();
        Epoch epoch = world.log.views().view().replica(broker).epoch();
        world.service.opened(broker, epoch, epoch.index(), LivenessWorld.UNUSABLE_CHANNEL);
        world.service.closed(epoch.index(), CloseKind.COUNTED);
    }

    private HeartbeatReportResult accepted() {
        return LivenessSamples.accepted(world.log.term(), new LogIndex(1));
    }

    private void reportsAreAccepted(long millis) {
        for (long passed = 0; passed < millis; passed += 500) {
            world.forwarder.reported().forEach(each -> each.word().complete(accepted()));
            world.pass(500);
        }
        world.forwarder.reported().forEach(each -> each.word().complete(accepted()));
    }

    private void fail(int report) {
        world.forwarder.reported().get(report).word().complete(LivenessMessages.NOT_ACCEPTED);
    }
}
