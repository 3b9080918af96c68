package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.broker.probe.ProvenAddresses;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how a node finds out which brokers' addresses answer its probes. */
class ReachabilityTrackerTest {
    private final LivenessWorld world = new LivenessWorld();

    @Test
    void aRegistrationIsDialledOnceWhenItAnswers() {
        world.proven("a");
        world.follows();
        world.pass(200_000);

        assertThat(world.addresses.asked()).hasSize(1);
        assertThat(world.paths.read())
                .singleElement()
                .satisfies(path -> assertThat(path.address())
                        .isEqualTo(LivenessWorld.of("a").identity().address()));
    }

    @Test
    void oneThatDoesNotAnswerIsDialledMoreAndMoreSeldomAndIsProvenOnceItDoes() {
        world.registered("a");
        world.follows();
        world.pass(100_000);
        assertThat(world.addresses.asked()).hasSize(4);
        assertThat(world.paths.read()).isEmpty();

        world.behaves("a", ProbeResult.ANSWERED);
        world.pass(300_000);
        assertThat(world.addresses.asked()).hasSize(5);
        assertThat(world.paths.read()).hasSize(1);
    }

    @Test
    void anAddressThatIsSilentWhenItsBrokerIsHeardTwiceIsProvenNoMore() {
        Epoch epoch = world.proven("a");
        world.behaves("a", ProbeResult.REFUSED);
        world.pass(10_000);
        world.heartbeat("a", epoch);
        world.pass(1_000);
        assertThat(world.paths.read()).hasSize(1); // it may have died just after its heartbeat

        world.pass(10_000);
        world.heartbeat("a", epoch);
        world.pass(1_000);
        assertThat(world.paths.read()).isEmpty();
    }

    @Test
    void oneAnswerBetweenTwoSilencesKeepsTheProof() {
        Epoch epoch = world.proven("a");
        for (int i = 0; i < 5; i++) {
            world.behaves("a", ProbeResult.SILENT);
            world.pass(6_000);
            world.heartbeat("a", epoch);
            world.pass(1_500);
            world.behaves("a", ProbeResult.ANSWERED);
            world.pass(6_000);
        }

        assertThat(world.paths.read()).hasSize(1);
    }

    @Test
    void aFollowerTriesAProofAgainEveryTenMinutesWhenItHearsTheBroker() {
        Epoch epoch = world.proven("a");
        world.follows();
        world.behaves("a", ProbeResult.REFUSED);
        hearEveryHalfMinute(epoch, 18);
        assertThat(world.paths.read()).hasSize(1);

        hearEveryHalfMinute(epoch, 4);
        assertThat(world.paths.read()).isEmpty();
    }

    private void hearEveryHalfMinute(Epoch epoch, int times) {
        for (int i = 0; i < times; i++) {
            world.heartbeat("a", epoch);
            world.pass(30_000);
            world.forwarder
                    .reported()
                    .forEach(each -> each.word().complete(LivenessSamples.accepted(world.log.term(), new LogIndex(1))));
        }
    }

    @Test
    void aNewRegistrationIsDialledAnewAndTheOldProofIsForgotten() {
        Epoch epoch = world.proven("a");
        world.behaves("a", ProbeResult.UNREACHABLE);
        world.log.append(new UnregisterBroker(LivenessWorld.of("a").identity(), epoch));
        world.registered("a");
        world.pass(1_500);

        assertThat(world.addresses.asked()).hasSize(2);
        assertThat(world.paths.read()).isEmpty();
    }

    @Test
    void theProofOfAReplicaOutlastsItsRegistrationButNotItsGroup() {
        BrokerIdentity broker = LivenessWorld.of("a").identity();
        Epoch epoch = world.proven("a");
        world.proven.keepReplicas(Set.of(broker.address()));
        world.log.append(new UnregisterBroker(broker, epoch));
        world.pass(500);
        assertThat(world.proven.hasAnsweredSinceStart(broker.address())).isTrue();

        world.proven.keepReplicas(Set.of());
        assertThat(world.proven.hasAnsweredSinceStart(broker.address())).isFalse();
    }

    @Test
    void failoverCountsNeitherAStoredProofNorAWithdrawnOne() {
        BrokerIdentity broker = LivenessWorld.of("a").identity();
        world.proven("a");
        ProvenAddresses restarted = new ProvenAddresses(world.paths);
        world.proven.withdraw(broker.key());

        assertThat(restarted.of(broker.key())).isPresent();
        assertThat(List.of(restarted, world.proven)).noneMatch(each -> each.hasAnsweredSinceStart(broker.address()));
    }

    @Test
    void theProofOfABrokerThatUnregistersIsForgotten() {
        Epoch epoch = world.proven("a");
        world.log.append(new UnregisterBroker(LivenessWorld.of("a").identity(), epoch));
        world.pass(500);

        assertThat(world.paths.read()).isEmpty();
    }

    @Test
    void noMoreThanThirtyTwoAreDialledAtATime() {
        for (int i = 0; i < 100; i++) {
            world.registered(Brokers.broker("b" + i).at("10.0.0." + i + ":10911"));
        }
        world.follows();

        world.pass(500);
        assertThat(world.addresses.asked()).hasSize(32);
        world.pass(10_000);

        assertThat(world.addresses.asked().stream().distinct()).hasSize(100);
    }
}
