package io.github.raftns.namesrv.broker.proposal;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.FixedLiveness;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.ScriptedBarrier;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.testing.ManualTime;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks the leader with a quota that has room for one broker of 100 topics. */
class FullRouteTableTest {
    private final InMemoryLog log = new InMemoryLog();
    private final ManualTime time = new ManualTime();

    private final LeadershipWatch leadership = new LeadershipWatch();
    private ProposalManager proposals;

    @BeforeEach
    void lead() {
        leadership.publish(Nodes.leads(Nodes.N1, 1));
        proposals = new ProposalManager(
                new ProposalManager.Ports(
                        log.views(),
                        leadership,
                        log,
                        new ScriptedBarrier(),
                        new FixedLiveness(),
                        new PendingTables(new ManualTime()),
                        time,
                        time,
                        Runnable::run,
                        new NodeMetrics(new SimpleMeterRegistry())),
                new ProposalLimits(
                        Long.MAX_VALUE, new StorageGrowth(log.views().view()).of(written(holding("b", 0, 100)))));
    }

    @Test
    void aRegistrationThatDoesNotFitWritesNothingAndOneThatJustFitsIsWritten() {
        assertFull(register(holding("b", 0, 101)));
        assertThat(log.entries()).isEmpty();

        assertApplied(register(holding("b", 0, 100)));
        assertThat(log.entries()).hasSize(1);
    }

    @Test
    void aRegisteredBrokerKeepsWhatItHadAndGetsNoneOfItsNewTopics() {
        assertApplied(register(holding("b", 0, 10)));
        assertFull(register(holding("b", 0, 200).versioned(2)));

        assertThat(log.views().view().topicCount()).isEqualTo(10);
    }

    @Test
    void theFirstOfTwoConcurrentRegistrationsThatDoNotBothFitIsApplied() {
        log.pause();
        CompletableFuture<Outcome> first = register(holding("b", 0, 70));
        CompletableFuture<Outcome> second = register(holding("c", 0, 70));
        CompletableFuture<Outcome> small = register(holding("d", 0, 5));
        log.resume();

        assertApplied(first);
        assertFull(second);
        assertApplied(small);
        assertThat(log.views().view().brokerCount()).isEqualTo(2);
    }

    @Test
    void otherWritesCannotTakeTheSpaceOfARegistrationInFlight() {
        log.pause();
        CompletableFuture<Outcome> begun = register(holding("b", 0, 100));
        Command item = new PutKv(new KvKey(new KvNamespace("n"), "k"), new KvValue("v"));

        assertFull(proposals.handle(new LeaderRequest.Direct(item)).toCompletableFuture());

        log.resume();
        assertApplied(begun);
    }

    @Test
    void aRegistrationThatFailsGivesItsSpaceBack() {
        log.answerNextWith(new Outcome.Overloaded("the log"));
        assertThat(register(holding("b", 0, 100))).isCompletedWithValue(new Outcome.Overloaded("the log"));

        assertApplied(register(holding("c", 0, 100)));
    }

    @Test
    void theTroubleLastsWhileTheBrokerTriesAndEndsWhenItStops() {
        for (int attempt = 0; attempt < 3; attempt++) {
            assertFull(register(holding("b", 0, 200)));
            time.advance(Duration.ofSeconds(60));
            assertThat(proposals.troubles()).singleElement().asString().contains("b-0:10911", "raft.tableBytesMax");
        }
        time.advance(RefusedBrokers.CURRENT_FOR);

        assertThat(proposals.troubles()).isEmpty();
    }

    @Test
    void theTroubleEndsWhenThereIsRoomAndTheBrokerGetsIn() {
        assertApplied(register(holding("c", 0, 70)));
        assertFull(register(holding("b", 0, 70)));
        log.append(new UnregisterBroker(
                broker("c").identity(),
                log.views().view().replica(broker("c").identity().key()).epoch()));
        assertThat(proposals.troubles()).hasSize(1);

        assertApplied(register(holding("b", 0, 70)));
        assertThat(proposals.troubles()).isEmpty();
    }

    @Test
    void theTroubleOutlastsAnUpdateAndEndsWhenAPassIsNotRefused() {
        assertApplied(register(holding("b", 0, 10)));
        assertFull(register(holding("b", 0, 200).versioned(2)));
        assertApplied(register(holding("b", 0, 1).versioned(3)));
        assertThat(proposals.troubles()).hasSize(1);

        assertApplied(register(holding("b", 0, 10).versioned(4)));
        time.advance(RefusedBrokers.CURRENT_FOR.plusSeconds(1));
        assertThat(proposals.troubles()).isEmpty();
    }

    @Test
    void chunksThatFitDoNotKeepHidingOneThatDoesNot() {
        for (int round = 1; round <= 2; round++) {
            assertFull(register(holding("b", 10, 200).versioned(2L * round)));
            assertApplied(register(holding("b", 0, 10).versioned(2L * round + 1)));
        }

        assertThat(proposals.troubles()).hasSize(1);
    }

    @Test
    void theTroubleEndsWhenTheBrokerUnregisters() {
        assertFull(register(holding("b", 0, 200)));
        proposals.handle(
                new LeaderRequest.Direct(new UnregisterBroker(broker("b").identity(), Epoch.NONE)));

        assertThat(proposals.troubles()).isEmpty();
    }

    @Test
    void onlyTheLeaderReportsAndNamesOnlySomeOfMany() {
        for (int i = 0; i < RefusedBrokers.NAMED_MAX + 3; i++) {
            assertFull(register(holding("b" + i, 0, 200)));
        }
        assertThat(proposals.troubles())
                .hasSize(RefusedBrokers.NAMED_MAX + 1)
                .last()
                .asString()
                .contains("3 more brokers");

        leadership.publish(Nodes.follows(Nodes.N2, 2));
        assertThat(proposals.troubles()).isEmpty();
    }

    private CompletableFuture<Outcome> register(Brokers broker) {
        return proposals
                .handle(new LeaderRequest.Register(broker.registration()))
                .toCompletableFuture();
    }

    private static void assertApplied(CompletableFuture<Outcome> outcome) {
        assertThat(outcome.getNow(null)).isInstanceOf(Outcome.Applied.class);
    }

    private static void assertFull(CompletableFuture<Outcome> outcome) {
        assertThat(outcome.getNow(null))
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Refusal.TABLE_FULL));
    }

    private static Command written(Brokers broker) {
        return new RegisterBroker(broker.registration(), null, true, 0);
    }

    private static Brokers holding(String name, int from, int to) {
        return broker(name)
                .with(IntStream.range(from, to).mapToObj(i -> "topic-" + i).toArray(String[]::new));
    }
}
