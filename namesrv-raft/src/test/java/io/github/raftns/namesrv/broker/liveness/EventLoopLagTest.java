package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that a node whose event loops lag takes no broker for silent, whatever the cause of the eviction. */
class EventLoopLagTest {
    private final LivenessWorld world = new LivenessWorld();
    private final BrokerKey a = LivenessWorld.of("a").identity().key();
    private ChannelProbe.Result line = ChannelProbe.Result.ANSWERED;

    @ParameterizedTest
    @EnumSource(names = {"SILENT", "UNREACHABLE"})
    void aDisconnectedBrokerIsRemovedOnlyAfterTheEventLoopsCatchUp(ProbeResult seemingly) {
        connect(world.proven("a"));
        world.lag.fallBehind();
        world.behaves("a", seemingly);
        world.service.closed(1, CloseKind.COUNTED);

        isRemovedOnlyAfterCatchingUp();
    }

    @Test
    void aBrokerThatNeverAnsweredAProbeIsRemovedOnlyAfterTheEventLoopsCatchUp() {
        connect(world.registered("a"));
        world.lag.fallBehind();
        world.service.closed(1, CloseKind.COUNTED);

        isRemovedOnlyAfterCatchingUp();
    }

    @Test
    void aRefusalCountsAllTheSame() {
        connect(world.proven("a"));
        world.lag.fallBehind();
        world.behaves("a", ProbeResult.REFUSED);
        world.service.closed(1, CloseKind.COUNTED);

        world.pass(3_000);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void noAddressIsTakenForSilent() {
        world.proven("a");
        world.lag.fallBehind();
        world.behaves("a", ProbeResult.SILENT);

        isFencedOnlyAfterCatchingUp();
    }

    @Test
    void noChannelIsTakenForSilent() {
        connect(world.registered("a"));
        world.pass(5_000);
        world.lag.fallBehind();
        line = ChannelProbe.Result.SILENT;

        isFencedOnlyAfterCatchingUp();
    }

    @Test
    void aBrokerSilentBeforeTheLagIsFencedOnlyAfterTheEventLoopsCatchUp() {
        world.heartbeat("a", world.proven("a"));
        world.behaves("a", ProbeResult.SILENT);
        world.pass(7_000);
        world.lag.fallBehind();

        isFencedOnlyAfterCatchingUp();
    }

    @Test
    void noLeaseEndsWhileItsRenewalMayBeWaitingToBeRead() {
        Epoch epoch = world.registered("a");
        world.pass(100_000);
        world.lag.fallBehind();

        world.pass(60_000);
        assertThat(world.livenessCommands()).isEmpty();

        world.heartbeat("a", epoch);
        world.lag.catchUp();
        world.pass(119_000);
        assertThat(world.livenessCommands()).isEmpty();
        world.pass(3_000);
        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void aLeaseThatHadEndedByThenIsOver() {
        world.registered("a");
        world.barrier.pause(); // no eviction yet
        world.pass(125_000);
        world.lag.fallBehind();
        world.barrier.resume();

        world.pass(10_000);

        assertThat(world.isRegistered("a")).isFalse();
    }

    @Test
    void noPathIsLost() {
        Epoch epoch = world.proven("a");
        world.behaves("a", ProbeResult.SILENT);
        world.pass(6_000);
        world.lag.fallBehind();

        for (int beat = 0; beat < 10; beat++) {
            world.heartbeat("a", epoch);
            world.pass(2_000);
        }

        assertThat(world.paths.read()).hasSize(1);
    }

    @Test
    void aFirstDialIsNotPutOff() {
        world.lag.fallBehind();
        world.registered("a");
        world.pass(100_000);

        world.behaves("a", ProbeResult.ANSWERED);
        world.pass(1_000);

        assertThat(world.paths.read()).hasSize(1);
    }

    @Test
    void repeatedProbesDoNotStarveOtherAddresses() {
        world.lag.fallBehind();
        for (int i = 0; i < 100; i++) {
            world.registered(Brokers.broker("b" + i).at("10.0.0." + i + ":10911"));
        }

        world.pass(10_000);

        assertThat(world.addresses.asked().stream().distinct()).hasSize(100);
    }

    @Test
    void aMemberReportsItsChannel() {
        Epoch epoch = world.registered("a");
        connect(epoch);
        world.follows();
        world.lag.fallBehind();
        line = ChannelProbe.Result.SILENT;

        assertThat(world.observe("a", epoch)).singleElement().matches(statement -> statement.getChannels() == 1);
    }

    @Test
    void aMemberReportsAnAnswerAndSaysNothingOfSilence() {
        Epoch epoch = world.proven("a");
        world.follows();
        world.lag.fallBehind();
        assertThat(world.observe("a", epoch)).singleElement().matches(LivenessReply.Observation::getAnswers);

        world.behaves("a", ProbeResult.SILENT);
        assertThat(world.observe("a", epoch)).isEmpty();

        world.lag.catchUp();
        assertThat(world.observe("a", epoch)).singleElement().matches(statement -> !statement.getAnswers());
    }

    private void connect(Epoch epoch) {
        world.service.opened(a, epoch, 1, ChannelProbe.unlogged(timeout -> {
            CompletableFuture<ChannelProbe.Result> result = new CompletableFuture<>();
            world.time.after(timeout, () -> result.complete(line));
            return result;
        }));
        world.heartbeat("a", epoch);
        world.pass(500);
    }

    private void isRemovedOnlyAfterCatchingUp() {
        world.pass(30_000);
        assertThat(world.livenessCommands()).isEmpty();

        world.lag.catchUp();
        world.pass(4_000);
        assertThat(world.isRegistered("a")).isFalse();
    }

    private void isFencedOnlyAfterCatchingUp() {
        world.pass(30_000);
        assertThat(world.livenessCommands()).isEmpty();

        world.lag.catchUp();
        world.pass(5_000);
        assertThat(world.isFenced("a")).isTrue();
    }
}
