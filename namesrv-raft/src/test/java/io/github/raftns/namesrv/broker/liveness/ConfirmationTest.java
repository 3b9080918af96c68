package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how the leader confirms suspect renewals, and how a member replies to the leader's query. */
class ConfirmationTest {
    private final LivenessWorld world = new LivenessWorld();
    private final BrokerKey a = LivenessWorld.of("a").identity().key();

    private CompletableFuture<Outcome> confirm(Epoch epoch) {
        return world.service.confirm(a, epoch).toCompletableFuture();
    }

    @Test
    void aRegisteredBrokerIsConfirmedAndItsLeaseIsFull() {
        Epoch epoch = world.registered(LivenessWorld.of("a").timeout(20_000));
        world.pass(15_000);

        CompletableFuture<Outcome> result = confirm(epoch);
        world.pass(0);

        assertThat(result).isCompletedWithValue(new Outcome.Unchanged(new LogIndex(epoch.index())));
        world.pass(19_000);
        assertThat(world.livenessCommands()).isEmpty();
    }

    @Test
    void theConfirmationOfAnUnregisteredBrokerIsRefused() {
        Epoch epoch = world.registered("a");
        world.pass(500);
        world.log.append(new UnregisterBroker(LivenessWorld.of("a").identity(), epoch));

        CompletableFuture<Outcome> result = confirm(epoch);
        world.pass(0);

        assertThat(result.join())
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Refusal.UNKNOWN_BROKER));
    }

    @Test
    void anEvictionInTheLogIsWaitedFor() {
        Epoch epoch = world.registered(LivenessWorld.of("a").timeout(10_000));
        world.log.pause();
        world.pass(12_000);
        assertThat(world.log.waiting()).isEqualTo(1);

        CompletableFuture<Outcome> result = confirm(epoch);
        world.pass(1_000);
        assertThat(result).isNotDone();
        world.log.resume();
        world.pass(0);

        assertThat(result.join()).isInstanceOf(Outcome.Refused.class);
    }

    @Test
    void aHeartbeatStopsAnEvictionThatIsNotProposedYet() {
        world.forwarder.delayQueries(true);
        Epoch epoch = world.registered(LivenessWorld.of("a").timeout(10_000));
        world.pass(11_000);
        assertThat(world.forwarder.inquired()).isNotEmpty();

        CompletableFuture<Outcome> result = confirm(epoch);
        world.forwarder.inquired().forEach(each -> each.word().complete(Optional.empty()));
        world.pass(5_000);

        assertThat(result.join()).isInstanceOf(Outcome.Unchanged.class);
        assertThat(world.livenessCommands()).isEmpty();
    }

    @Test
    void behindAnEvictionWithAnUnknownOutcomeSomethingIsWrittenThatTellsIt() {
        Epoch epoch = world.registered(LivenessWorld.of("a").timeout(10_000));
        world.log.answerNextWith(new Outcome.Unknown("timeout"));
        world.pass(10_700);

        CompletableFuture<Outcome> result = confirm(epoch);
        world.pass(1_000);

        assertThat(result.join()).isInstanceOf(Outcome.Unchanged.class);
        assertThat(world.livenessCommands()).last().isInstanceOf(UnfenceBroker.class);
        int written = world.livenessCommands().size();

        CompletableFuture<Outcome> again = confirm(epoch);
        world.pass(100);

        assertThat(again.join()).isInstanceOf(Outcome.Unchanged.class);
        assertThat(world.livenessCommands()).hasSize(written);
    }

    @Test
    void aFencedOneIsUnfencedBeforeItIsConfirmed() {
        Epoch epoch = world.proven("a");
        world.behaves("a", ProbeResult.SILENT);
        world.pass(15_000);
        assertThat(world.isFenced("a")).isTrue();

        CompletableFuture<Outcome> result = confirm(epoch);
        world.pass(0);

        assertThat(result.join()).isInstanceOf(Outcome.Unchanged.class);
        assertThat(world.isFenced("a")).isFalse();
    }

    @Test
    void aNodeWithoutAMajorityConfirmsNothing() {
        Epoch epoch = world.registered("a");
        world.pass(500);
        world.barrier.loseMajority();

        CompletableFuture<Outcome> result = confirm(epoch);
        world.pass(1_000);

        assertThat(result.join()).isInstanceOf(Outcome.Unknown.class);
    }

    @Test
    void aConfirmationWaitsForALeaderThatIsSecondsBehindWithApplying() {
        Epoch epoch = world.registered("a");
        world.pass(500);
        world.barrier.pause();

        CompletableFuture<Outcome> result = confirm(epoch);
        world.pass(5_000);
        assertThat(result).isNotDone();
        assertThat(world.barrier.lastTimeout()).isGreaterThan(Duration.ofSeconds(5));
        world.barrier.resume();
        world.pass(0);

        assertThat(result).isCompletedWithValueMatching(Outcome::isSuccess);
    }

    @Test
    void aFollowerConfirmsNothing() {
        Epoch epoch = world.registered("a");
        world.follows();

        assertThat(confirm(epoch).join()).isEqualTo(new Outcome.NotLeader("n2"));
    }

    @Test
    void aPendingConfirmationGetsNotLeaderWhenTheTermEnds() {
        Epoch epoch = world.registered(LivenessWorld.of("a").timeout(10_000));
        world.log.pause();
        world.pass(12_000);
        CompletableFuture<Outcome> result = confirm(epoch);
        world.pass(500);

        world.follows();
        world.pass(1_000);

        assertThat(result.join()).isInstanceOf(Outcome.NotLeader.class);
    }

    @Test
    void aHundredConfirmationsNeedFewReadIndexes() {
        Epoch epoch = world.registered("a");
        world.pass(500);
        int before = world.barrier.asked();
        List<CompletableFuture<Outcome>> results =
                IntStream.range(0, 100).mapToObj(i -> confirm(epoch)).toList();
        world.pass(0);

        assertThat(results).allMatch(CompletableFuture::isDone);
        assertThat(world.barrier.asked() - before).isLessThanOrEqualTo(2);
    }

    @Test
    void aRenewalIsSuspectUntilTheBrokerWasHeardHereAndWhenItIsLate() {
        Epoch epoch = world.registered(LivenessWorld.of("a").timeout(20_000));
        assertThat(world.service.isSuspect(a, epoch, 20_000)).isTrue();

        world.heartbeat("a", epoch);
        assertThat(world.service.isSuspect(a, epoch, 20_000)).isFalse();
        world.pass(10_000);
        assertThat(world.service.isSuspect(a, epoch, 20_000)).isFalse();
        world.pass(1_000);

        assertThat(world.service.isSuspect(a, epoch, 20_000)).isTrue();
        world.heartbeat("a", epoch);
        assertThat(world.service.isSuspect(a, new Epoch(epoch.index() + 1), 20_000))
                .isTrue();
    }

    @Test
    void aCloseAndAQueryMakeItSuspectForAWhile() {
        Epoch epoch = world.registered("a");
        world.pass(500);
        world.heartbeat("a", epoch);
        world.service.opened(a, epoch, 1, LivenessWorld.UNUSABLE_CHANNEL);
        world.service.closed(1, CloseKind.COUNTED);
        assertThat(world.service.isSuspect(a, epoch, 0)).isTrue();
        world.pass(11_000);
        world.heartbeat("a", epoch);
        assertThat(world.service.isSuspect(a, epoch, 0)).isFalse();

        world.service.handleQuery(query(epoch, false));
        assertThat(world.service.isSuspect(a, epoch, 0)).isTrue();
        world.pass(11_000);
        world.heartbeat("a", epoch);

        assertThat(world.service.isSuspect(a, epoch, 0)).isFalse();
    }

    @Test
    void aMemberReportsABrokersLastHeartbeatConnectionsAndProbeResult() {
        Epoch epoch = world.registered("a");
        world.follows();
        world.pass(500);
        world.heartbeat("a", epoch);
        world.service.opened(a, epoch, 1, LivenessWorld.UNUSABLE_CHANNEL);
        world.service.opened(a, epoch, 2, LivenessWorld.UNUSABLE_CHANNEL);
        world.pass(700);
        world.behaves("a", ProbeResult.ANSWERED);

        LivenessReply said = world.service
                .handleQuery(query(epoch, true))
                .toCompletableFuture()
                .join();

        assertThat(said)
                .isEqualTo(LivenessSamples.reply(
                        Nodes.N1.id(), List.of(LivenessSamples.observation(a, epoch, 700, 2, true))));
    }

    @Test
    void aMemberClosesNoProbeConnectionWhileItProbesForAQuery() {
        Epoch epoch = world.proven("a");
        world.follows();
        world.pass(1_000);
        world.behaves("a", ProbeResult.SILENT);
        CompletableFuture<LivenessReply> said =
                world.service.handleQuery(query(epoch, true)).toCompletableFuture();
        int before = world.addresses.tidied();

        world.pass(600);
        assertThat(said).isNotDone();
        assertThat(world.addresses.tidied()).isEqualTo(before);
        world.pass(1_000);

        assertThat(said).isDone();
        assertThat(world.addresses.tidied()).isGreaterThan(before);
    }

    @Test
    void aMemberThatDoesNotKnowTheRegistrationSaysNothingOfIt() {
        world.registered("a");

        LivenessReply said = world.service
                .handleQuery(query(new Epoch(99), true))
                .toCompletableFuture()
                .join();

        assertThat(said.getObservationsList()).isEmpty();
    }

    private LivenessQuery query(Epoch epoch, boolean dial) {
        return LivenessSamples.query(Nodes.N2.id(), world.log.term(), List.of(LivenessSamples.suspect(a, epoch, dial)));
    }
}
