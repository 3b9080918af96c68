package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.metrics.Transition;
import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.rpc.model.Epoch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the protection against mass expiry. */
class SelfPreservationTest {
    /** The first three of the brokers that {@link #connectFive} connects. */
    private static final List<String> MOST = List.of("a", "b", "c");

    private final LivenessWorld world = new LivenessWorld();

    @Test
    void whenMostBrokersFallSilentNoneIsFencedAndLeasesRunOnceMore() {
        for (String name : List.of("a", "b", "c", "d")) {
            world.proven(name);
        }
        for (String name : List.of("a", "b", "c")) {
            world.behaves(name, ProbeResult.SILENT);
        }

        world.pass(115_000);
        assertThat(world.livenessCommands()).isEmpty();
        assertThat(world.service.selfPreservationOn()).isTrue();
        assertThat(world.count(Transition.GUARD_ON)).isEqualTo(1);
        world.pass(110_000);
        assertThat(world.isRegistered("a")).isTrue();
        world.pass(20_000);

        assertThat(world.isRegistered("a")).isFalse();
        assertThat(world.isRegistered("b")).isFalse();
        assertThat(world.isRegistered("c")).isFalse();
    }

    @Test
    void selfPreservationEndsWhenHeartbeatsArriveThoughProbesGetNoAnswer() {
        List<String> names = List.of("a", "b", "c", "d", "e", "f");
        Map<String, Epoch> epochs = new LinkedHashMap<>();
        names.forEach(name -> epochs.put(name, world.proven(name)));
        names.forEach(name -> world.behaves(name, ProbeResult.SILENT)); // a firewall, say
        for (int i = 0; i < 4; i++) {
            epochs.forEach((name, epoch) -> {
                world.heartbeat(name, epoch);
                world.pass(5_000);
            });
        }

        assertThat(world.service.selfPreservationOn()).isFalse();
        assertThat(world.count(Transition.GUARD_ON)).isEqualTo(1);
        assertThat(world.livenessCommands()).isEmpty();
    }

    @Test
    void selfPreservationEndsWhenHeartbeatsResume() {
        Epoch a = world.proven("a");
        Epoch b = world.proven("b");
        Epoch c = world.proven("c");
        world.proven("d");
        for (String name : List.of("a", "b", "c")) {
            world.behaves(name, ProbeResult.SILENT);
        }
        world.pass(30_000);
        assertThat(world.service.selfPreservationOn()).isTrue();

        for (int i = 0; i < 20; i++) {
            world.heartbeat("a", a);
            world.heartbeat("b", b);
            world.heartbeat("c", c);
            world.pass(1_000);
        }

        assertThat(world.service.selfPreservationOn()).isFalse();
        assertThat(world.count(Transition.GUARD_OFF)).isEqualTo(1);
        assertThat(world.livenessCommands()).isEmpty();
    }

    @Test
    void selfPreservationEndsWithTheLeadership() {
        for (String name : List.of("a", "b", "c", "d")) {
            world.proven(name);
            world.behaves(name, ProbeResult.SILENT);
        }
        world.pass(30_000);
        assertThat(world.service.selfPreservationOn()).isTrue();

        world.follows();
        world.pass(1_000);

        assertThat(world.service.selfPreservationOn()).isFalse();
        assertThat(world.count(Transition.GUARD_OFF)).isEqualTo(1);
    }

    @Test
    void selfPreservationLingersSoThatIntermittentSilenceIsOneEpisode() {
        List<String> names = List.of("a", "b", "c", "d");
        names.forEach(world::proven);
        names.forEach(name -> world.behaves(name, ProbeResult.SILENT));
        world.pass(30_000);

        names.forEach(name -> world.heartbeat(name, world.epochOf(name)));
        world.pass(2_000);

        assertThat(world.service.selfPreservationOn()).isTrue();
    }

    @Test
    void theEndOfALeadershipWithoutSelfPreservationReportsNothing() {
        world.proven("a");

        world.follows();
        world.pass(1_000);

        assertThat(world.count(Transition.GUARD_OFF)).isZero();
    }

    @Test
    void oneSilentBrokerOfAPairIsNotProtected() {
        world.proven(LivenessWorld.of("a").in("pair"));
        world.proven(LivenessWorld.of("b").in("pair"));
        world.behaves("a", ProbeResult.SILENT);

        world.pass(15_000);

        assertThat(world.isFenced("a")).isTrue();
    }

    @Test
    void halfOfThemIsNotMost() {
        for (String name : List.of("a", "b", "c", "d")) {
            world.proven(name);
        }
        for (String name : List.of("a", "b")) {
            world.behaves(name, ProbeResult.SILENT);
        }

        world.pass(15_000);

        assertThat(world.isFenced("a")).isTrue();
        assertThat(world.isFenced("b")).isTrue();
        assertThat(world.count(Transition.GUARD_ON)).isZero();
    }

    @Test
    void evictionsOfAWholeClusterOfTwoArePostponedAndOthersAreNot() {
        world.proven(LivenessWorld.of("a").in("pair"));
        world.proven(LivenessWorld.of("b").in("pair"));
        for (String name : List.of("c", "d", "e", "f")) {
            world.proven(name);
        }
        for (String name : List.of("a", "b", "c")) {
            world.behaves(name, ProbeResult.SILENT);
        }

        world.pass(15_000);

        assertThat(world.isFenced("a")).isFalse();
        assertThat(world.isFenced("b")).isFalse();
        assertThat(world.isFenced("c")).isTrue();
        assertThat(world.service.selfPreservationOn()).isTrue();
    }

    @Test
    void oneBrokerAloneInItsClusterIsNotProtected() {
        world.proven("a");
        world.behaves("a", ProbeResult.SILENT);

        world.pass(15_000);

        assertThat(world.isFenced("a")).isTrue();
    }

    @Test
    void leasesThatRunOutTogetherRunOnceMoreWithoutAnyProvenPath() {
        for (String name : List.of("a", "b", "c", "d")) {
            world.registered(LivenessWorld.of(name).timeout(20_000));
        }

        world.pass(35_000);
        assertThat(world.livenessCommands()).isEmpty();
        world.pass(10_000);

        assertThat(world.livenessCommands()).hasSize(4);
        world.pass(15_000);
        assertThat(world.service.selfPreservationOn()).isFalse();
    }

    @Test
    void aRenewedLeaseMayBeSparedAgain() {
        Epoch a = world.registered(LivenessWorld.of("a").timeout(20_000).in("pair"));
        world.registered(LivenessWorld.of("b").timeout(20_000).in("pair"));
        world.pass(30_000);
        assertThat(world.livenessCommands()).isEmpty();

        world.heartbeat("a", a);
        world.pass(15_000); // b expires, and a gets a new lease
        assertThat(world.livenessCommands()).hasSize(1);
        Epoch b = world.registered(LivenessWorld.of("b").timeout(20_000).in("pair"));
        world.heartbeat("a", a);
        world.heartbeat("b", b);
        world.pass(30_000);

        assertThat(world.isRegistered("a")).isTrue();
        assertThat(world.isRegistered("b")).isTrue();
    }

    @Test
    void brokersThatHaveClosedAndAnsweredNothingSinceAreNotProtectedEvenIfANodeWasSlow() {
        List<LivenessWorld.Channel> channels = connectFive();

        closeMost(channels);
        makeMostUnreachable();
        world.pass(12_000);

        assertThat(MOST).allMatch(world::isFenced);
    }

    @Test
    void brokersThatStillHaveChannelsAtOtherMembersAreProtected() {
        List<LivenessWorld.Channel> channels = connectFive();
        world.membersReply(1, false, -1);

        closeMost(channels);
        makeMostUnreachable();
        world.passAnswering(60_000);

        assertThat(world.livenessCommands()).isEmpty();
    }

    /** A 5.x broker gives up on a node that pauses for 3 s, and has no channel until it next registers. */
    @Test
    void brokersThatHaveAnsweredAProbeButNotReconnectedAreNotProtectedEither() {
        List<LivenessWorld.Channel> channels = connectFive();
        closeMost(channels);
        world.pass(5_000);

        makeMostUnreachable();
        world.pass(12_000);

        assertThat(MOST).allMatch(world::isFenced);
    }

    @Test
    void brokersThatHaveSentAHeartbeatAfterSuchACloseAreProtected() {
        closeMost(connectFive());
        world.pass(1_000);
        MOST.forEach(name -> world.heartbeat(name, world.epochOf(name)));

        makeMostUnreachable();
        world.pass(60_000);

        assertThat(world.livenessCommands()).isEmpty();
    }

    private List<LivenessWorld.Channel> connectFive() {
        List<LivenessWorld.Channel> channels = Stream.of("a", "b", "c", "d", "e")
                .map(name -> world.connect(name, world.proven(name)))
                .toList();
        world.pass(1_000);
        return channels;
    }

    private void closeMost(List<LivenessWorld.Channel> channels) {
        channels.subList(0, MOST.size()).forEach(channel -> world.service.closed(channel.id, CloseKind.UNCOUNTED));
    }

    private void makeMostUnreachable() {
        MOST.forEach(name -> world.behaves(name, ProbeResult.UNREACHABLE));
    }

    @Test
    void brokersWhoseAddressesRefuseAreNotProtected() {
        for (String name : List.of("a", "b", "c", "d")) {
            Epoch epoch = world.proven(name);
            world.service.opened(
                    LivenessWorld.of(name).identity().key(), epoch, name.charAt(0), LivenessWorld.UNUSABLE_CHANNEL);
            world.behaves(name, ProbeResult.REFUSED);
        }
        for (String name : List.of("a", "b", "c", "d")) {
            world.service.closed(name.charAt(0), CloseKind.COUNTED);
        }

        world.pass(4_000);

        assertThat(world.count(Transition.HUNG_UP)).isEqualTo(4);
    }
}
