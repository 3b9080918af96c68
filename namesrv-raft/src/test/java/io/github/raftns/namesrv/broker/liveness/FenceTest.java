package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.metrics.Transition;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a broker that hangs is fenced and unfenced. */
class FenceTest {
    private final LivenessWorld world = new LivenessWorld();

    @Test
    void aBrokerThatHangsOnAProvenPathIsFencedTenSecondsAfterItsLastAnswerAndKeepsItsRegistration() {
        Epoch epoch = world.proven("a");
        world.heartbeat("a", epoch);
        world.pass(500);
        world.behaves("a", ProbeResult.SILENT);

        world.pass(9_000);
        assertThat(world.isFenced("a")).isFalse();
        world.pass(2_500);

        assertThat(world.livenessCommands()).singleElement().isInstanceOfSatisfying(FenceBroker.class, fence -> {
            assertThat(fence.epoch()).isEqualTo(epoch);
            assertThat(fence.term()).isEqualTo(world.log.term());
            assertThat(fence.cause()).isEqualTo(FenceCause.MERELY_SILENT);
        });
        assertThat(world.isFenced("a")).isTrue();
        assertThat(world.count(Transition.FENCED)).isEqualTo(1);
    }

    @Test
    void aHungBrokerLeavesWithinTwelveSecondsOfItsLastAnswer() {
        world.proven("a");
        world.pass(20_000); // it says nothing of its own accord, and answers
        world.behaves("a", ProbeResult.SILENT);

        world.pass(12_000);

        assertThat(world.isFenced("a")).isTrue();
    }

    @Test
    void silenceAloneFencesNobodyWhosePathIsNotProven() {
        world.registered("a");
        world.behaves("a", ProbeResult.SILENT);

        world.pass(100_000);

        assertThat(world.livenessCommands()).isEmpty();
    }

    @Test
    void aNativeBrokerThatCannotBeDialledIsAskedOnItsChannelAndFencedWhenItHangs() {
        Epoch epoch = onAChannel("a");
        world.pass(30_000); // says nothing, and answers
        assertThat(world.service.describe(key("a"), epoch).path()).isEqualTo(ProbePath.CHANNEL);
        assertThat(world.livenessCommands()).isEmpty();

        line = ChannelProbe.Result.SILENT;
        world.pass(9_000);
        assertThat(world.isFenced("a")).isFalse();
        world.pass(3_000);

        assertThat(world.livenessCommands())
                .singleElement()
                .isInstanceOfSatisfying(
                        FenceBroker.class, fence -> assertThat(fence.cause()).isEqualTo(FenceCause.MERELY_SILENT));
        line = ChannelProbe.Result.ANSWERED;
        world.pass(2_000);
        assertThat(world.isFenced("a")).isFalse();
    }

    @Test
    void aChannelOnWhichItCouldNotBeAskedSaysNothing() {
        onAChannel("a");
        line = ChannelProbe.Result.UNKNOWN;

        world.pass(100_000);

        assertThat(world.livenessCommands()).isEmpty();
    }

    @Test
    void aChannelThatNeverAnsweredFencesNobody() {
        line = ChannelProbe.Result.SILENT;
        onAChannel("a");

        world.pass(100_000);

        assertThat(world.livenessCommands()).isEmpty();
    }

    @Test
    void aBrokerWhoseAddressAnswersIsNotProbedOnItsChannel() {
        Epoch epoch = world.proven("a");
        opened("a", epoch);

        world.pass(100_000);

        assertThat(asked).isZero();
    }

    @Test
    void aBrokerThatAnswersOnlyOnItsChannelIsNotFenced() {
        Epoch epoch = world.proven("a");
        opened("a", epoch);
        world.behaves("a", ProbeResult.SILENT);

        world.pass(100_000);

        assertThat(world.livenessCommands()).isEmpty();
        assertThat(asked).isBetween(5, 15); // before each eviction attempt, not every second
    }

    @Test
    void aQueryReplySaysWhetherTheBrokerAnsweredOnItsChannel() {
        Epoch epoch = world.registered("a");
        opened("a", epoch);
        world.pass(500);

        assertThat(observation(epoch).getAnswers()).isTrue();
        line = ChannelProbe.Result.SILENT;
        assertThat(observation(epoch).getAnswers()).isFalse();
    }

    private LivenessReply.Observation observation(Epoch epoch) {
        return world.observe("a", epoch).get(0);
    }

    private ChannelProbe.Result line = ChannelProbe.Result.ANSWERED;
    private int asked;

    /** Registered through the native client, at an address that cannot be dialled. */
    private Epoch onAChannel(String name) {
        Epoch epoch = world.registered(name);
        opened(name, epoch);
        world.pass(500);
        return epoch;
    }

    private void opened(String name, Epoch epoch) {
        world.service.opened(key(name), epoch, 1, ChannelProbe.unlogged(timeout -> {
            asked++;
            CompletableFuture<ChannelProbe.Result> result = new CompletableFuture<>();
            if (line == ChannelProbe.Result.SILENT) {
                world.time.after(timeout, () -> result.complete(ChannelProbe.Result.SILENT));
            } else {
                result.complete(line);
            }
            return result;
        }));
    }

    private static BrokerKey key(String name) {
        return LivenessWorld.of(name).identity().key();
    }

    @Test
    void aBrokerThatAnswersProbesWithoutHeartbeatsIsNotFencedButExpires() {
        world.proven("a");

        world.pass(110_000);
        assertThat(world.livenessCommands()).isEmpty();
        world.pass(12_000);

        assertThat(world.isRegistered("a")).isFalse();
        assertThat(world.count(Transition.EXPIRED)).isEqualTo(1);
    }

    @Test
    void aPauseOfFiveSecondsFencesNobody() {
        world.proven("a");
        for (int i = 0; i < 10; i++) {
            world.behaves("a", ProbeResult.SILENT);
            world.pass(5_000);
            world.behaves("a", ProbeResult.ANSWERED);
            world.pass(1_500);
        }

        assertThat(world.livenessCommands()).isEmpty();
    }

    @Test
    void aBrokerWhoseHeartbeatsReachAnyNodeIsNotFenced() {
        Epoch epoch = world.proven("a");
        world.behaves("a", ProbeResult.SILENT);
        for (int i = 0; i < 10; i++) {
            world.service.handleReport(LivenessSamples.report(
                    Nodes.N2.id(),
                    List.of(LivenessSamples.contact(
                            LivenessWorld.of("a").identity().key(), epoch, 400)),
                    List.of()));
            world.pass(5_000);
        }

        assertThat(world.livenessCommands()).isEmpty();
    }

    @Test
    void aBrokerThatAnswersAnotherMembersProbeIsNotFenced() {
        world.proven("a");
        world.membersReply(1, true, -1);
        world.behaves("a", ProbeResult.SILENT);

        world.passAnswering(60_000);

        assertThat(world.forwarder.inquired())
                .isNotEmpty()
                .allSatisfy(asked ->
                        assertThat(asked.inquiry().getSuspectsList()).allMatch(LivenessQuery.Suspect::getDial));
        assertThat(world.livenessCommands()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void membersAreAskedAgainAfterASlowReadIndex(boolean answersThemByThen) {
        world.proven("a");
        world.membersReply(1, false, -1);
        world.behaves("a", ProbeResult.SILENT);
        world.barrier.pause();
        world.passAnswering(20_000);
        assertThat(world.barrier.waiting()).isPositive();

        world.membersReply(1, answersThemByThen, -1);
        world.barrier.resume();
        world.passAnswering(3_000);

        assertThat(world.isFenced("a")).isEqualTo(!answersThemByThen);
    }

    @Test
    void membersThatCannotBeAskedDelayAFenceAndDoNotPreventIt() {
        world.proven("a");
        world.membersAreGone();
        world.behaves("a", ProbeResult.SILENT);

        world.passAnswering(13_000);

        assertThat(world.isFenced("a")).isTrue();
    }

    @Test
    void anAnswerLiftsAFenceAtOnce() {
        world.proven("a");
        world.pass(4_000); // it answers a probe, but has not registered with these nodes yet
        world.behaves("a", ProbeResult.SILENT);
        world.pass(20_300); // between two ticks
        assertThat(world.isFenced("a")).isTrue();

        world.behaves("a", ProbeResult.ANSWERED);
        world.pass(0);

        assertThat(world.isFenced("a")).isFalse();
        assertThat(world.count(Transition.UNFENCED)).isEqualTo(1);
    }

    @Test
    void oneReturnIsOneUnfenceHoweverManyHeartbeatsFollow() {
        Epoch epoch = world.proven("a");
        world.behaves("a", ProbeResult.SILENT);
        world.pass(20_300);
        world.behaves("a", ProbeResult.ANSWERED);
        for (int i = 0; i < 10; i++) {
            world.pass(20);
            world.heartbeat("a", epoch);
            CompletableFuture<Outcome> confirmed = world.service
                    .confirm(LivenessWorld.of("a").identity().key(), epoch)
                    .toCompletableFuture();
            world.pass(0);
            assertThat(confirmed.join().isSuccess()).isTrue();
        }
        world.pass(5_000);

        assertThat(world.livenessCommands()).hasSize(2);
        assertThat(world.count(Transition.UNFENCED)).isEqualTo(1);
    }

    @Test
    void aHeartbeatLiftsAFence() {
        Epoch epoch = world.proven("a");
        world.behaves("a", ProbeResult.SILENT);
        world.pass(20_000);

        world.heartbeat("a", epoch);
        world.pass(500);

        assertThat(world.isFenced("a")).isFalse();
    }

    @Test
    void aHeartbeatThatArrivesWhileTheFenceIsInTheLogIsFollowedByAnUnfence() {
        Epoch epoch = world.proven("a");
        world.behaves("a", ProbeResult.SILENT);
        world.log.pause();
        world.pass(13_000);
        assertThat(world.log.waiting()).isEqualTo(1);

        world.heartbeat("a", epoch);
        world.pass(500);
        world.log.resume();
        world.pass(1_000);

        assertThat(world.livenessCommands()).hasSize(2);
        assertThat(world.isFenced("a")).isFalse();
    }

    @Test
    void aNewLeaderLiftsAFenceOfABrokerThatAnswersItToo() {
        world.heartbeat("a", world.proven("a"));
        world.behaves("a", ProbeResult.SILENT);
        world.pass(20_000);
        world.log.nextTerm();
        world.leads();
        world.pass(2_000);
        assertThat(world.isFenced("a")).isTrue();

        world.behaves("a", ProbeResult.ANSWERED);
        world.pass(1_500);

        assertThat(world.isFenced("a")).isFalse();
    }

    @Test
    void anElectionDoesNotRestartTheLeaseOfAHungBroker() {
        hangsUntilAnElection(40_000);

        world.pass(79_000);
        assertThat(world.isRegistered("a")).isTrue();
        world.pass(14_000);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void aFencedBrokerHasTimeToReconnectHoweverLongNoLeaderCouldHearIt() {
        hangsUntilAnElection(300_000);

        world.pass(69_000);
        assertThat(world.isRegistered("a")).isTrue();
        world.pass(4_000);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void aFencedBrokerThatAMemberHasHeardKeepsItsRegistrationUnderANewLeader() {
        hangsUntilAnElection(300_000);
        world.membersReply(1, false, 20_000);

        world.passAnswering(80_000);

        assertThat(world.isRegistered("a")).isTrue();
    }

    @Test
    void theTimeToReconnectDoesNotLengthenAShortLease() {
        Lease lease = new Lease(0, Duration.ofSeconds(30).toNanos(), false);

        assertThat(lease.backdated(Duration.ofSeconds(-5).toNanos(), Duration.ofSeconds(70)))
                .isEqualTo(lease);
    }

    @Test
    void aFenceThatWasLiftedShortensNoLaterLease() {
        Epoch epoch = world.proven("a");
        world.behaves("a", ProbeResult.SILENT);
        world.pass(100_000);
        world.heartbeat("a", epoch);
        world.pass(20_000);
        assertThat(world.isFenced("a")).isTrue();

        world.leadsNextTerm();
        world.pass(100_000);

        assertThat(world.isRegistered("a")).isTrue();
    }

    @Test
    void aNewLeaderCountsTheLeaseFromTheLatestFence() {
        world.heartbeat("a", world.proven("a"));
        world.behaves("a", ProbeResult.SILENT);
        world.pass(50_000);
        world.behaves("a", ProbeResult.ANSWERED);
        world.pass(10_000);
        assertThat(world.isFenced("a")).isFalse();
        world.behaves("a", ProbeResult.SILENT);
        world.pass(20_000);

        world.leadsNextTerm();
        world.pass(100_000);
        assertThat(world.isRegistered("a")).isTrue();
        world.pass(15_000);

        assertThat(world.isRegistered("a")).isFalse();
    }

    private void hangsUntilAnElection(long millis) {
        world.heartbeat("a", world.proven("a"));
        world.behaves("a", ProbeResult.SILENT);
        world.pass(20_000);
        world.follows();
        world.pass(millis - 20_000);
        assertThat(world.isFenced("a")).isTrue();
        world.leadsNextTerm();
    }

    @Test
    void aNewLeaderFencesNobodyBeforeItHasLedForTheFenceTimeout() {
        world.proven("a");
        world.behaves("a", ProbeResult.SILENT);
        world.pass(8_000);
        world.log.nextTerm();
        world.leads();

        world.pass(9_000);
        assertThat(world.livenessCommands()).isEmpty();
        world.pass(3_000);

        assertThat(world.isFenced("a")).isTrue();
    }

    @Test
    void theLeadersOwnPauseCountsAgainstNobody() {
        world.proven("a");
        world.behaves("a", ProbeResult.SILENT);
        world.pass(5_000);

        world.time.freeze(Duration.ofSeconds(60));
        world.pass(1_000);
        world.behaves("a", ProbeResult.ANSWERED);
        world.pass(60_000);

        assertThat(world.livenessCommands()).isEmpty();
    }

    @Test
    void aLeaderWithoutAMajorityEvictsNobody() {
        world.proven("a");
        world.barrier.loseMajority();
        world.behaves("a", ProbeResult.SILENT);

        world.pass(200_000);

        assertThat(world.livenessCommands()).isEmpty();
        assertThat(world.barrier.asked()).isPositive();
    }

    @Test
    void aFollowerEvictsAndProbesNobody() {
        world.proven("a");
        world.follows();
        world.pass(1_000);
        int before = world.addresses.asked().size();

        world.pass(200_000);

        assertThat(world.livenessCommands()).isEmpty();
        assertThat(world.addresses.asked()).hasSize(before);
    }

    @Test
    void aHeartbeatThatIsReportedAgainALittleYoungerDoesNotEndASilence() {
        Epoch epoch = world.proven("a");
        world.heartbeat("a", epoch);
        world.pass(500);
        world.behaves("a", ProbeResult.SILENT);
        world.pass(3_000);
        for (long passed = 0; passed < 8_500; passed += 500) {
            world.service.handleReport(LivenessSamples.report(
                    Nodes.N2.id(),
                    List.of(LivenessSamples.contact(
                            LivenessWorld.of("a").identity().key(), epoch, 3_400 + passed - passed / 100)),
                    List.of()));
            world.pass(500);
        }

        assertThat(world.isFenced("a")).isTrue();
    }

    @Test
    void aRegistrationThatLiftsAFenceIsCountedAsAReturnToo() {
        Epoch epoch = world.proven("a");
        world.behaves("a", ProbeResult.SILENT);
        world.pass(20_300);

        world.log.append(new RegisterBroker(LivenessWorld.of("a").registration(), null, true, 1));
        world.heartbeat("a", epoch);
        world.pass(500);

        assertThat(world.isFenced("a")).isFalse();
        assertThat(world.count(Transition.UNFENCED)).isEqualTo(1);
        assertThat(world.livenessCommands()).hasSize(1);
    }

    @Test
    void withFencingOffNobodyIsFencedAndFencesAreLifted() {
        LivenessWorld off = new LivenessWorld(
                LivenessLimits.DEFAULT.probing(Duration.ofSeconds(3), Duration.ZERO, Duration.ofSeconds(2)));
        Epoch epoch = off.proven("a");
        off.log.append(new FenceBroker(
                LivenessWorld.of("a").identity().key(), epoch, off.log.term(), FenceCause.MERELY_SILENT, 1));
        off.pass(2_000);
        assertThat(off.isFenced("a")).isFalse();

        off.behaves("a", ProbeResult.SILENT);
        off.pass(100_000);

        assertThat(off.livenessCommands())
                .noneMatch(each -> each != off.livenessCommands().get(0) && each instanceof FenceBroker);
    }

    @Test
    void oneBrokerIsAskedOnceInThreeSecondsWhileItAnswers() {
        world.proven("a");
        int before = world.addresses.asked().size();

        world.pass(60_000);

        assertThat(world.addresses.asked().size() - before).isBetween(15, 21);
    }

    @Test
    void aBrokerThatIsHeardIsNotAsked() {
        Epoch epoch = world.proven("a");
        int before = world.addresses.asked().size();
        for (int i = 0; i < 60; i++) {
            world.heartbeat("a", epoch);
            world.pass(1_000);
        }

        assertThat(world.addresses.asked()).hasSize(before);
    }
}
