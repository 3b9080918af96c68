package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how long a broker whose address answers may take to reconnect. */
class ObservedPeriodTest {
    private static final BrokerIdentity BROKER = LivenessWorld.of("a").identity();

    private final LivenessWorld world = new LivenessWorld();
    private final Epoch epoch = world.proven("a");
    private LivenessWorld.Channel channel = world.connect("a", epoch);

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "one registration, 0, 40",
        "the default period, 0 10 30 30, 40",
        "a pause of a broker with the default period, 0 30 58 2 30 30 30 30 30, 40",
        "a pause of a broker that registers in two parts, 0 58 0 30 0 30 0 30 0 30 0 30 0, 40",
        "the longest period in two parts, 0 61 0 60 0 60 0 60 0, 70",
        "a change in the middle of the longest period, 0 60 30 30, 70",
        "a longer period, 0 10 45, 55",
        "the longest period, 0 10 60, 70",
        "changes of topics, 0 60 20 1 1 38 30 30, 70",
        "a change every minute, 0 60 5 55 5 55 5 55 5 55 5 55 5 55 5 55 5 55 5 55 5 55 5, 65",
        "an outage, 0 30 90 30, 40",
        "one long gap ten minutes ago, 0 60 45 45 45 45 45 45 45 45 45 45 45 45 45 45, 55"
    })
    void theFenceAfterACloseWaitsForTheLongestRecentGapAndTenSeconds(String name, String gaps, int seconds) {
        registerAfter(Stream.of(gaps.split(" ")).mapToInt(Integer::parseInt).toArray());
        channel.close();

        assertFencedAfter(seconds);
    }

    @Test
    void theTimeBetweenTwoConnectionsIsNoPeriod() {
        registerAfter(0, 45);
        world.service.closed(channel.id, CloseKind.IGNORED);
        channel = world.connect("a", epoch);
        registerAfter(60);
        channel.close();

        assertFencedAfter(55);
    }

    @Test
    void aNewLeaderKnowsThePeriodFromBeforeItsTerm() {
        registerAfter(0, 60);
        channel.close();
        world.leadsNextTerm();

        assertFencedAfter(70);
    }

    @Test
    void aFollowerReportsThePeriodWithTheClose() {
        registerAfter(0, 60);
        world.follows();
        channel.close();
        world.pass(0);

        assertThat(world.forwarder.reported().get(0).disconnects())
                .containsExactly(LivenessSamples.disconnect(BROKER.key(), epoch, 0, 60_000));
    }

    @Test
    void aLeaderThatHasObservedNoPeriodTakesThatOfAMember() {
        world.service.handleReport(LivenessSamples.report(
                Nodes.N2.id(), List.of(), List.of(LivenessSamples.disconnect(BROKER.key(), epoch, 0, 60_000))));
        world.pass(100);
        channel.close();

        assertFencedAfter(70);
    }

    private void registerAfter(int... gapSeconds) {
        for (int gap : gapSeconds) {
            world.pass(gap * 1_000L);
            world.contacts.requested(BrokerSender.of(BROKER), channel.id, false);
            world.heartbeat("a", epoch);
        }
    }

    private void assertFencedAfter(int seconds) {
        world.pass((seconds - 1) * 1_000L);
        assertThat(world.livenessCommands()).isEmpty();
        world.pass(3_000);
        assertThat(world.isFenced("a")).isTrue();
    }
}
