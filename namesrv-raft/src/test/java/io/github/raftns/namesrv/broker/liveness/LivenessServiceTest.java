package io.github.raftns.namesrv.broker.liveness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.github.raftns.namesrv.broker.address.BrokerContacts;
import io.github.raftns.namesrv.broker.probe.ProvenAddresses;
import io.github.raftns.namesrv.broker.probe.SharedProber;
import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.replication.leadership.LivenessMessages;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RememberedPaths;
import io.github.raftns.namesrv.testing.ScriptedBarrier;
import io.github.raftns.namesrv.testing.ScriptedEventLoopLag;
import io.github.raftns.namesrv.testing.ScriptedForwarder;
import io.github.raftns.namesrv.testing.ScriptedProber;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.testing.ManualTime;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.rocksdb.Snapshot;

class LivenessServiceTest {
    private static final BrokerKey A = new BrokerKey(new BrokerName("a"), BrokerId.MASTER);
    private static final BrokerKey B = new BrokerKey(new BrokerName("b"), BrokerId.MASTER);

    private final ManualTime time = new ManualTime();
    private final LeadershipWatch leadership = new LeadershipWatch();
    private final ScriptedForwarder forwarder = new ScriptedForwarder();
    private final RecordingProposer proposer = new RecordingProposer();
    private BrokerDirectory.Snapshot directory = new BrokerDirectory.Snapshot(LogIndex.NONE, List.of());
    private Duration pauseInNextRoll = Duration.ZERO;
    private Runnable afterNextRoll = () -> {};
    private LivenessService service;

    @BeforeEach
    void start() {
        BrokerDirectory current = new BrokerDirectory() {
            @Override
            public Snapshot take() {
                time.freeze(pauseInNextRoll);
                pauseInNextRoll = Duration.ZERO;
                Snapshot taken = directory;
                afterNextRoll.run();
                afterNextRoll = () -> {};
                return taken;
            }

            @Override
            public LogIndex at() {
                return directory.at();
            }

            @Override
            public Optional<Registered> find(BrokerKey broker) {
                return directory.brokers().stream()
                        .filter(each -> each.broker().equals(broker))
                        .findFirst();
            }
        };
        service = new LivenessService(
                new LivenessService.Ports(
                        Nodes.N1.id(),
                        () -> List.of(Nodes.N1, Nodes.N2, Nodes.N3),
                        current,
                        leadership,
                        forwarder,
                        proposer,
                        new ScriptedBarrier(),
                        new SharedProber(new ScriptedProber(), new ScriptedEventLoopLag(time), time),
                        new ScriptedEventLoopLag(time),
                        new ProvenAddresses(new RememberedPaths()),
                        new BrokerContacts(time, new RouteViewHolder()::view),
                        time,
                        time,
                        time,
                        new NodeMetrics(new SimpleMeterRegistry())),
                LivenessLimits.DEFAULT);
        service.start();
    }

    @Test
    void aSilentBrokerIsExpiredWithinItsTimeoutPlusTwoSecondsAndNotBefore() {
        registered(1, broker(A, 1, 10_000));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        advance(10_000);
        assertThat(proposer.proposed()).isEmpty();

        advance(2_000);

        assertThat(proposer.proposed())
                .containsExactly(new ExpireBroker(A, new Epoch(1), new Term(3), DataVersion.INITIAL));
        assertThat(proposer.expectedTerms).containsExactly(new Term(3));
    }

    @Test
    void aBrokerHeardHereStays() {
        registered(1, broker(A, 1, 10_000));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        for (int i = 0; i < 60; i++) {
            advance(1_000);
            service.recordHeartbeat(A, new Epoch(1));
        }

        assertThat(proposer.proposed()).isEmpty();
    }

    @Test
    void aBrokerHeardByAFollowerStays() {
        registered(1, broker(A, 1, 10_000));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        for (int i = 0; i < 30; i++) {
            advance(2_000);
            HeartbeatReportResult reply = service.handleReport(LivenessSamples.report(
                    Nodes.N2.id(), List.of(LivenessSamples.contact(A, new Epoch(1), 400)), List.of()));
            assertThat(reply).isEqualTo(LivenessSamples.accepted(new Term(3), new LogIndex(1)));
        }

        assertThat(proposer.proposed()).isEmpty();
        advance(500);
        assertThat(service.describe(A, new Epoch(1)))
                .isEqualTo(new BrokerLiveness(9_100, 900, "n2", ProbePath.NONE, ""));
    }

    @Test
    void aReportThatComesInAfterTheLeaseRanOutButSpeaksOfBeforeSavesTheBroker() {
        registered(1, broker(A, 1, 10_000));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        advance(500); // the lease begins with the first tick
        forwarder.delayQueries(true);
        advance(10_400);

        service.handleReport(LivenessSamples.report(
                Nodes.N2.id(), List.of(LivenessSamples.contact(A, new Epoch(1), 600)), List.of()));
        forwarder.inquired().forEach(each -> each.word().complete(Optional.empty()));
        advance(2_000);

        assertThat(forwarder.inquired()).hasSize(2);
        assertThat(proposer.proposed()).isEmpty();
    }

    @Test
    void aHeartbeatOfAnOldEpochDoesNotKeepTheNewOne() {
        registered(9, broker(A, 9, 10_000));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        for (int i = 0; i < 12; i++) {
            advance(1_000);
            service.recordHeartbeat(A, new Epoch(1));
        }

        assertThat(proposer.proposed())
                .containsExactly(new ExpireBroker(A, new Epoch(9), new Term(3), DataVersion.INITIAL));
    }

    @Test
    void aNewLeaderStartsEveryLeaseAfresh() {
        registered(1, broker(A, 1, 10_000));
        leadership.publish(Nodes.follows(Nodes.N2, 3));
        advance(60_000);

        leadership.publish(Nodes.leads(Nodes.N1, 4));
        advance(10_000);
        assertThat(proposer.proposed()).isEmpty();

        advance(2_000);
        assertThat(proposer.proposed())
                .containsExactly(new ExpireBroker(A, new Epoch(1), new Term(4), DataVersion.INITIAL));
    }

    @Test
    void leadershipLostAndWonAgainBetweenTwoTicksStartsEveryLeaseAfreshToo() {
        registered(1, broker(A, 1, 10_000));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        advance(10_400);

        leadership.publish(Nodes.follows(Nodes.N2, 4));
        leadership.publish(Nodes.leads(Nodes.N1, 5));
        advance(10_000);

        assertThat(proposer.proposed()).isEmpty();
    }

    @Test
    void aFollowerExpiresNobody() {
        registered(1, broker(A, 1, 10_000));
        leadership.publish(Nodes.follows(Nodes.N2, 3));
        advance(300_000);

        assertThat(proposer.proposed()).isEmpty();
        assertThat(service.describe(A, new Epoch(1))).isEqualTo(new BrokerLiveness(-1, -1, "", ProbePath.NONE, ""));
    }

    @Test
    void aLeaderThatWasPausedPushesAllLeasesBackByThePause() {
        registered(1, broker(A, 1, 10_000));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        advance(5_000);

        time.freeze(Duration.ofSeconds(30));
        assertThat(proposer.proposed()).isEmpty();
        advance(5_000);
        assertThat(proposer.proposed()).isEmpty();

        advance(2_000);
        assertThat(proposer.proposed()).hasSize(1);
    }

    @Test
    void aHeartbeatFromRightBeforeThePauseIsPushedBackLikeAllOthers() {
        registered(1, broker(A, 1, 10_000));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        advance(5_400);
        service.recordHeartbeat(A, new Epoch(1)); // no tick since

        time.freeze(Duration.ofSeconds(30));
        advance(9_900);
        assertThat(proposer.proposed()).isEmpty();

        advance(2_000);
        assertThat(proposer.proposed()).hasSize(1);
    }

    @Test
    void aReportThatMayHaveWaitedThroughAPauseIsToBeSentAgain() {
        registered(1, broker(A, 1, 10_000));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        advance(5_000);
        HeartbeatReport report = LivenessSamples.report(
                Nodes.N2.id(), List.of(LivenessSamples.contact(A, new Epoch(1), 100)), List.of());

        time.freeze(Duration.ofSeconds(30));
        assertThat(service.handleReport(report)).isEqualTo(LivenessMessages.NOT_ACCEPTED);

        advance(500);
        assertThat(service.handleReport(report).getAccepted()).isTrue();
    }

    @Test
    void aBrokerThatRegistersWhileItsLeaderStartsLeadingDoesNotLeaveAgain() {
        registered(1, broker(A, 1, 10_000));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        afterNextRoll = () -> registered(2, broker(A, 1, 10_000), broker(B, 2, 10_000));

        advance(500);

        assertThat(service.describe(B, new Epoch(2)).leaseLeftMillis()).isPositive();
    }

    @Test
    void aPauseInTheMiddleOfATickPushesAllLeasesBackToo() {
        registered(1, broker(A, 1, 10_000));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        advance(5_000);

        registered(2, broker(A, 1, 10_000));
        pauseInNextRoll = Duration.ofSeconds(30);
        advance(500);
        advance(4_500);
        assertThat(proposer.proposed()).isEmpty();

        advance(3_000);
        assertThat(proposer.proposed()).hasSize(1);
    }

    @Test
    void aProposerThatFailsOnceExpiresTheBrokerAtTheNextTick() {
        registered(1, broker(A, 1, 10_000));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        advance(10_000);
        proposer.failing = true;
        advance(1_000);
        assertThat(proposer.proposed()).isEmpty();
        proposer.failing = false;
        advance(1_000);

        assertThat(proposer.proposed()).hasSize(1);
    }

    @Test
    void oneEvictionABrokerIsInFlightAtATime() {
        registered(1, broker(A, 1, 10_000), broker(B, 1, 10_000));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        advance(30_000);

        assertThat(proposer.proposed())
                .containsExactlyInAnyOrder(
                        new ExpireBroker(A, new Epoch(1), new Term(3), DataVersion.INITIAL),
                        new ExpireBroker(B, new Epoch(1), new Term(3), DataVersion.INITIAL));
    }

    @Test
    void anEvictionOfUnknownOutcomeIsRetriedWhileItIsDue() {
        registered(1, broker(A, 1, 10_000));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        advance(12_000);

        proposer.answerLast(new Outcome.Unknown("timeout"));
        advance(500);

        assertThat(proposer.proposed()).hasSize(2);
    }

    @Test
    void anEvictionOfUnknownOutcomeIsDroppedWhenTheBrokerWasHeardMeanwhile() {
        registered(1, broker(A, 1, 10_000));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        advance(12_000);

        service.recordHeartbeat(A, new Epoch(1));
        proposer.answerLast(new Outcome.NotLeader(""));
        advance(5_000);

        assertThat(proposer.proposed()).hasSize(1);
    }

    @Test
    void anEvictionRefusedForANewerEpochLeavesThatEpochItsFullLease() {
        registered(1, broker(A, 1, 10_000));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        advance(12_000);

        registered(20, broker(A, 20, 10_000));
        proposer.answerLast(new Outcome.Refused(Refusal.STALE_EPOCH, "registered at epoch 20"));
        advance(10_000);

        assertThat(proposer.proposed()).hasSize(1);
    }

    @Test
    void anAppliedEvictionEndsTheMatter() {
        registered(1, broker(A, 1, 10_000));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        advance(12_000);

        registered(2);
        proposer.answerLast(new Outcome.Applied(new LogIndex(2), 0));
        advance(60_000);

        assertThat(proposer.proposed()).hasSize(1);
    }

    @Test
    void aFollowerReportsEveryTickEvenWhenItHeardNobody() {
        leadership.publish(Nodes.follows(Nodes.N2, 3));
        advance(500);
        accept(0, 40);
        advance(500);
        accept(1, 41);

        assertThat(forwarder.reported()).hasSize(2).allSatisfy(report -> {
            assertThat(report.leader()).isEqualTo(Nodes.N2);
            assertThat(report.signs()).isEqualTo(LivenessSamples.report(Nodes.N1.id(), List.of(), List.of()));
        });
    }

    @Test
    void aReportHoldsTheLatestHeartbeatOfEachBrokerOnceWithItsAge() {
        registered(2, broker(A, 1, 0), broker(B, 2, 0));
        leadership.publish(Nodes.follows(Nodes.N2, 3));
        service.recordHeartbeat(A, new Epoch(1));
        advance(300);
        service.recordHeartbeat(A, new Epoch(1));
        service.recordHeartbeat(B, new Epoch(2));
        advance(200);

        assertThat(forwarder.reported().get(0).signs().getContactsList())
                .containsExactlyInAnyOrder(
                        LivenessSamples.contact(A, new Epoch(1), 200), LivenessSamples.contact(B, new Epoch(2), 200));
        accept(0, 40);
        advance(500);
        assertThat(forwarder.reported().get(1).signs().getContactsList()).isEmpty();
    }

    @Test
    void theHeartbeatsOfAFailedReportAreSentWithTheNext() {
        registered(1, broker(A, 1, 0));
        leadership.publish(Nodes.follows(Nodes.N2, 3));
        service.recordHeartbeat(A, new Epoch(1));
        advance(500);
        forwarder.reported().get(0).word().complete(LivenessMessages.NOT_ACCEPTED);
        advance(500);

        assertThat(forwarder.reported().get(1).signs().getContactsList())
                .containsExactly(LivenessSamples.contact(A, new Epoch(1), 1_000));
    }

    @Test
    void aForwarderThatFailsOnceSilencesThisNodeNoLongerThanATick() {
        registered(1, broker(A, 1, 0));
        leadership.publish(Nodes.follows(Nodes.N2, 3));
        service.recordHeartbeat(A, new Epoch(1));
        forwarder.failing(true);
        assertThatIllegalStateException().isThrownBy(() -> advance(500));
        forwarder.failing(false);
        restart();
        advance(500);

        assertThat(forwarder.reported().get(0).signs().getContactsList())
                .containsExactly(LivenessSamples.contact(A, new Epoch(1), 1_000));
    }

    @Test
    void oneReportIsInFlightAtATime() {
        leadership.publish(Nodes.follows(Nodes.N2, 3));
        advance(5_000);

        assertThat(forwarder.reported()).hasSize(1);
    }

    @Test
    void withoutALeaderNothingIsReportedAndNothingIsForgotten() {
        registered(1, broker(A, 1, 0));
        leadership.publish(Nodes.noLeader(3));
        service.recordHeartbeat(A, new Epoch(1));
        advance(5_000);
        assertThat(forwarder.reported()).isEmpty();

        leadership.publish(Nodes.follows(Nodes.N3, 4));
        advance(500);

        assertThat(forwarder.reported().get(0).signs().getContactsList())
                .containsExactly(LivenessSamples.contact(A, new Epoch(1), 5_500));
    }

    @Test
    void aNodeThatWasElectedButDoesNotLeadYetDoesNotReportToItself() {
        leadership.publish(Nodes.follows(Nodes.N1, 3));
        advance(2_000);

        assertThat(forwarder.reported()).isEmpty();
    }

    @Test
    void aReportToANodeThatDoesNotLeadIsNotAccepted() {
        leadership.publish(Nodes.follows(Nodes.N2, 3));

        assertThat(service.handleReport(LivenessSamples.report(Nodes.N3.id(), List.of(), List.of())))
                .isEqualTo(LivenessMessages.NOT_ACCEPTED);
    }

    @Test
    void brokersThatHaveGoneAreForgotten() {
        registered(1, broker(A, 1, 0));
        leadership.publish(Nodes.leads(Nodes.N1, 3));
        service.recordHeartbeat(A, new Epoch(1));
        advance(500);
        assertThat(service.describe(A, new Epoch(1)).contactNode()).isEqualTo("n1");

        registered(2);
        advance(500);

        assertThat(service.describe(A, new Epoch(1))).isEqualTo(new BrokerLiveness(-1, -1, "", ProbePath.NONE, ""));
    }

    /** The machine's timers log a fault and go on; manual time throws it and drops the task. */
    private void restart() {
        service.start();
    }

    private void registered(long index, BrokerDirectory.Registered... brokers) {
        directory = new BrokerDirectory.Snapshot(new LogIndex(index), List.of(brokers));
    }

    private static BrokerDirectory.Registered broker(BrokerKey key, long epoch, long timeoutMillis) {
        return new BrokerDirectory.Registered(
                key,
                new Epoch(epoch),
                new BrokerAddress("127.0.0.1:1"),
                new ClusterName("of " + key.name()),
                DataVersion.INITIAL,
                timeoutMillis,
                null);
    }

    private void advance(long millis) {
        time.advance(Duration.ofMillis(millis));
    }

    private void accept(int report, long leaderIndex) {
        forwarder
                .reported()
                .get(report)
                .word()
                .complete(LivenessSamples.accepted(new Term(3), new LogIndex(leaderIndex)));
    }

    private static final class RecordingProposer implements Proposer {
        private boolean failing;
        private final List<Command> commands = new ArrayList<>();
        private final List<Term> expectedTerms = new ArrayList<>();
        private final List<CompletableFuture<Outcome>> outcomes = new ArrayList<>();

        List<Command> proposed() {
            return commands;
        }

        void answerLast(Outcome outcome) {
            outcomes.get(outcomes.size() - 1).complete(outcome);
        }

        @Override
        public CompletionStage<Outcome> propose(Command command, Origin origin) {
            throw new AssertionError("an eviction without its term: " + command);
        }

        @Override
        public CompletionStage<Outcome> propose(Command command, Origin origin, Term expectedTerm) {
            if (failing) {
                throw new IllegalStateException("failing");
            }
            commands.add(command);
            expectedTerms.add(expectedTerm);
            CompletableFuture<Outcome> result = new CompletableFuture<>();
            outcomes.add(result);
            return result;
        }
    }
}
