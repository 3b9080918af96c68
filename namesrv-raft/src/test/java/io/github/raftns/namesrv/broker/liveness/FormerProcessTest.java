package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.rpc.model.BrokerIdentity;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what makes the leader conclude that a broker's process has ended, when its data version gives no sign. */
class FormerProcessTest {
    private static final BrokerIdentity A = LivenessWorld.of("a").identity();

    private LivenessWorld world = new LivenessWorld();
    private LivenessWorld.Channel channel;

    @BeforeEach
    void register() {
        world.leads();
        channel = world.connect("a", world.proven("a"));
    }

    @Test
    void aDisconnectAloneIsNoSign() {
        channel.close();
        world.pass(1_000);

        assertThat(hasEnded()).isFalse();
    }

    @Test
    void aPauseIsNoSignEither() {
        failsFor(ProbeResult.SILENT, 15_000);

        assertThat(hasEnded()).isFalse();
    }

    @Test
    void aDisconnectAndAnAddressThatThenFailsShowIt() {
        world = new LivenessWorld(LivenessLimits.DEFAULT.withWholeGrace());
        register();
        channel.close();
        failsFor(ProbeResult.REFUSED, 600);

        assertThat(hasEnded()).isTrue();
    }

    @Test
    void aRefusalShowsItEvenIfNoDisconnectWasCounted() {
        failsFor(ProbeResult.REFUSED, 5_000);

        assertThat(hasEnded()).isTrue();
    }

    @Test
    void anOlderConnectionThatAnswersDisprovesItForGood() {
        world.service.registeredOn(A, 77, timeout -> CompletableFuture.completedStage(ChannelProbe.Result.ANSWERED));
        failsFor(ProbeResult.REFUSED, 5_000);
        assertThat(hasEnded()).isFalse();

        world.service.closed(77, CloseKind.IGNORED);

        assertThat(hasEnded()).isFalse();
    }

    @Test
    void theSignIsForgottenAMinuteAfterTheAddressAnswersAgain() {
        failsFor(ProbeResult.REFUSED, 5_000);
        world.pass(61_000);

        assertThat(hasEnded()).isFalse();
    }

    @Test
    void anAddressThatAnswersEverSinceTheCloseShowsAMereReconnect() {
        channel.close();
        world.pass(20_000);

        assertThat(hasEnded(RestartCheck.UNLESS_PROBES_SUCCEEDED)).isFalse();
    }

    @Test
    void withoutACloseOrAnOlderConnectionTheLeaderCannotTell() {
        assertThat(hasEnded(RestartCheck.UNLESS_PROBES_SUCCEEDED)).isTrue();
    }

    @Test
    void aProbeThatFailsLongAfterTheCloseMayHaveMetARestart() {
        channel.close();
        world.pass(5_000);
        failsFor(ProbeResult.SILENT, 5_000);

        assertThat(hasEnded(RestartCheck.UNLESS_PROBES_SUCCEEDED)).isTrue();
    }

    private void failsFor(ProbeResult result, long millis) {
        world.behaves("a", result);
        world.pass(millis);
        world.behaves("a", ProbeResult.ANSWERED);
        world.pass(1_000);
    }

    private boolean hasEnded() {
        return hasEnded(RestartCheck.IF_PROBES_FAILED);
    }

    private boolean hasEnded(RestartCheck check) {
        CompletionStage<Optional<Boolean>> ended = world.service.hasProcessEnded(A, check);
        world.pass(100);
        return ended.toCompletableFuture().getNow(Optional.empty()).orElseThrow();
    }
}
