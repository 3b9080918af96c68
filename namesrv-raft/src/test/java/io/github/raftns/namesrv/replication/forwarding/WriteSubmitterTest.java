package io.github.raftns.namesrv.replication.forwarding;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.replication.leadership.ReadNotPossible;
import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.testing.ManualWorkers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.ScriptedForwarder;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.testing.ManualTime;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WriteSubmitterTest {
    private static final LeaderRequest REGISTRATION =
            new LeaderRequest.Register(broker("b").with("t").registration());
    private static final LeaderRequest MARK = new LeaderRequest.Direct(new CompareState());
    private static final LeaderRequest UNREGISTER =
            new LeaderRequest.Direct(new UnregisterBroker(broker("b").identity(), new Epoch(1)));
    private static final LeaderRequest WIPE =
            new LeaderRequest.Direct(new ChangePermission(new BrokerName("b"), false, 0));
    private static final LeaderRequest DELETION = new LeaderRequest.Direct(new DeleteTopic(new TopicName("t"), null));
    private static final Outcome APPLIED = new Outcome.Applied(new LogIndex(7), 0);
    private static final Outcome UNCHANGED = new Outcome.Unchanged(new LogIndex(7));
    private static final Outcome UNKNOWN = new Outcome.Unknown("lost");

    private final ManualTime time = new ManualTime();
    private final ManualWorkers retryThread = new ManualWorkers();
    private final LeadershipWatch leadership = new LeadershipWatch();
    private final ScriptedForwarder forwarder = new ScriptedForwarder();
    private final FakeLeader leaderApi = new FakeLeader();
    private final List<CompletableFuture<Void>> barriers = new ArrayList<>();
    private final List<ReadPolicy> policies = new ArrayList<>();
    private final List<CompletableFuture<Outcome>> started = new ArrayList<>();
    private WriteSubmitter submitter;

    @BeforeEach
    void open() {
        submitter = new WriteSubmitter(
                new WriteSubmitter.Ports(
                        Nodes.N1.id(),
                        leadership,
                        leaderApi,
                        forwarder,
                        (policy, timeout) -> {
                            policies.add(policy);
                            barriers.add(new CompletableFuture<>());
                            return barriers.get(barriers.size() - 1);
                        },
                        time,
                        time,
                        retryThread,
                        new NodeMetrics(new SimpleMeterRegistry())),
                SubmitLimits.DEFAULT);
    }

    @Test
    void theLeaderDecidesItsOwnWrites() {
        leadership.publish(Nodes.leads(Nodes.N1, 1));
        CompletableFuture<Outcome> result = submit(REGISTRATION);
        leaderApi.answerLast(APPLIED);

        assertThat(result).isCompletedWithValue(APPLIED);
        assertThat(forwarder.forwarded()).isEmpty();
        assertThat(policies).isEmpty();
        assertThat(time.pending()).isZero();
    }

    @Test
    void aFollowerForwardsOnceAndSucceedsOnlyWhenItShowsTheChangeItself() {
        leadership.publish(Nodes.follows(Nodes.N2, 1));
        CompletableFuture<Outcome> result = submit(REGISTRATION);
        assertThat(forwarder.forwarded()).singleElement().satisfies(forwarded -> {
            assertThat(forwarded.leader()).isEqualTo(Nodes.N2);
            assertThat(forwarded.intent()).isEqualTo(REGISTRATION);
        });

        answerLast(APPLIED);
        assertThat(result).isNotDone();
        assertThat(policies).containsExactly(new ReadPolicy.AtLeast(7));

        barriers.get(0).complete(null);
        assertThat(result).isCompletedWithValue(APPLIED);
        assertThat(leaderApi.requests).isEmpty();
    }

    @Test
    void nothingChangedAtTheLeaderIsAwaitedHereToo() {
        leadership.publish(Nodes.follows(Nodes.N2, 1));
        CompletableFuture<Outcome> result = submit(REGISTRATION);
        answerLast(UNCHANGED);
        assertThat(result).isNotDone();

        barriers.get(0).complete(null);
        assertThat(result).isCompletedWithValue(UNCHANGED);
    }

    @Test
    void aChangeThatThisNodeDoesNotShowInTimeHasAnUnknownOutcome() {
        leadership.publish(Nodes.follows(Nodes.N2, 1));
        CompletableFuture<Outcome> result = submit(REGISTRATION);
        answerLast(APPLIED);
        barriers.get(0).completeExceptionally(new ReadNotPossible("lag"));

        assertThat(result).isCompletedWithValueMatching(Outcome.Unknown.class::isInstance);
    }

    @Test
    void aRegistrationWaitsThroughAnElectionAndGoesToTheNewLeader() {
        leadership.publish(Nodes.noLeader(1));
        CompletableFuture<Outcome> result = submit(REGISTRATION);
        advance(3_000);
        assertThat(result).isNotDone();
        assertThat(forwarder.forwarded()).isEmpty();

        leadership.publish(Nodes.follows(Nodes.N3, 2));
        assertThat(forwarder.forwarded()).hasSize(1);
        answerLast(APPLIED);
        barriers.get(0).complete(null);

        assertThat(result).isCompletedWithValue(APPLIED);
    }

    @Test
    void afterTenSecondsWithoutALeaderAWriteFailsAtOnceUntilOneIsKnownAgain() {
        leadership.publish(Nodes.follows(Nodes.N2, 1));
        advance(60_000);
        leadership.publish(Nodes.noLeader(1));
        advance(5_000);
        leadership.publish(Nodes.noLeader(2));
        advance(4_999);
        assertThat(submit(REGISTRATION)).isNotDone();

        advance(1);
        assertThat(submit(REGISTRATION)).isCompletedWithValue(new Outcome.NotLeader(""));

        leadership.publish(Nodes.follows(Nodes.N3, 3));
        leadership.publish(Nodes.noLeader(3));
        assertThat(submit(REGISTRATION)).isNotDone();
    }

    @Test
    void aNewLeaderThatHasNotCommittedYetIsAskedAgainAfterGrowingPauses() {
        leadership.publish(Nodes.noLeader(1));
        begin(REGISTRATION);
        leadership.publish(Nodes.follows(Nodes.N3, 2));

        for (int pause : List.of(5, 10, 20, 40)) {
            int tries = forwarder.forwarded().size();
            answerLast(new Outcome.NotLeader(""));
            advance(pause - 1);
            assertThat(forwarder.forwarded()).hasSize(tries);
            advance(1);
            assertThat(forwarder.forwarded()).hasSize(tries + 1);
        }

        answerLast(APPLIED);
        barriers.get(0).complete(null);
        advance(200);
        assertThat(time.pending()).isZero();
    }

    @Test
    void aNodeThatBecomesTheLeaderDecidesItsWaitingWritesItself() {
        leadership.publish(Nodes.follows(Nodes.N1, 2)); // elected, but it has not committed an entry yet
        CompletableFuture<Outcome> result = submit(REGISTRATION);
        assertThat(forwarder.forwarded()).isEmpty();

        leadership.publish(Nodes.leads(Nodes.N1, 2));
        leaderApi.answerLast(APPLIED);

        assertThat(result).isCompletedWithValue(APPLIED);
    }

    @Test
    void aNodeThatWasPausedDoesNotHandOverWhatNobodyWaitsForAnyMore() {
        leadership.publish(Nodes.follows(Nodes.N2, 1));
        CompletableFuture<Outcome> result = submit(UNREGISTER);
        answerLast(new Outcome.NotLeader(""));

        time.freeze(Duration.ofSeconds(30)); // its next try is due before its deadline

        assertThat(result).isCompletedWithValueMatching(Outcome.NotLeader.class::isInstance);
        assertThat(forwarder.forwarded()).hasSize(1);
    }

    @Test
    void aWriteThatGetsNotLeaderIsRetriedSoon() {
        leadership.publish(Nodes.follows(Nodes.N2, 1));
        begin(WIPE);
        answerLast(new Outcome.NotLeader(""));
        assertThat(forwarder.forwarded()).hasSize(1);

        advance(100);

        assertThat(forwarder.forwarded()).hasSize(2);
    }

    @Test
    void anUnknownOutcomeIsRetriedForWhatDoesNoHarmTwice() {
        leadership.publish(Nodes.follows(Nodes.N2, 1));
        for (LeaderRequest request : List.of(REGISTRATION, UNREGISTER, MARK)) {
            int before = forwarder.forwarded().size();
            begin(request);
            answerLast(UNKNOWN);
            advance(100);
            assertThat(forwarder.forwarded()).hasSize(before + 2);
            answerLast(APPLIED);
        }
    }

    @Test
    void anUnknownOutcomeIsTheAnswerForWhatMayDoHarmTwice() {
        leadership.publish(Nodes.follows(Nodes.N2, 1));
        for (LeaderRequest request : List.of(WIPE, DELETION)) {
            CompletableFuture<Outcome> result = submit(request);
            answerLast(UNKNOWN);
            assertThat(result).isCompletedWithValue(UNKNOWN);
        }
        advance(10_000);
        assertThat(forwarder.forwarded()).hasSize(2);
    }

    @Test
    void aLeaderThatHangsIsNotWaitedForOnceAnotherLeads() {
        leadership.publish(Nodes.follows(Nodes.N2, 1));
        CompletableFuture<Outcome> registration = submit(REGISTRATION);
        CompletableFuture<Outcome> deletion = submit(DELETION);
        leadership.publish(Nodes.noLeader(2));
        assertThat(forwarder.forwarded()).hasSize(2);

        leadership.publish(Nodes.follows(Nodes.N3, 2));
        assertThat(forwarder.forwarded()).hasSize(3); // what may do harm twice is not asked again
        assertThat(forwarder.forwarded().get(2).leader()).isEqualTo(Nodes.N3);
        forwarder.forwarded().get(0).word().complete(UNKNOWN); // comes too late to count
        answerLast(APPLIED);
        barriers.get(0).complete(null);

        assertThat(registration).isCompletedWithValue(APPLIED);
        assertThat(forwarder.forwarded()).hasSize(3);
        assertThat(deletion).isNotDone();
    }

    @Test
    void aLeaderThatIsElectedAgainIsAskedAgain() {
        leadership.publish(Nodes.follows(Nodes.N2, 1));
        started.add(submit(REGISTRATION));

        leadership.publish(Nodes.follows(Nodes.N2, 2));

        assertThat(forwarder.forwarded()).hasSize(2);
    }

    @Test
    void aRegistrationIsNotSentAgainToALeaderThatIsOnlySlow() {
        leadership.publish(Nodes.follows(Nodes.N2, 1));

        begin(REGISTRATION);

        assertThat(forwarder.forwarded().get(0).timeout()).isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void duringAnElectionNothingIsTriedInVain() {
        leadership.publish(Nodes.noLeader(1));
        CompletableFuture<Outcome> result = submit(REGISTRATION);
        retryThread.pause();
        advance(3_000);
        assertThat(retryThread.waiting()).isZero();

        leadership.publish(Nodes.follows(Nodes.N2, 2));
        assertThat(retryThread.waiting()).isEqualTo(1);
        retryThread.resume();
        answerLast(APPLIED);
        barriers.get(0).complete(null);

        assertThat(result).isCompletedWithValue(APPLIED);
    }

    @Test
    void withoutALeaderItFailsWhenItsTimeIsUpAndSaysThatNothingChanged() {
        leadership.publish(Nodes.noLeader(1));
        CompletableFuture<Outcome> result = submit(REGISTRATION);
        advance(4_999);
        assertThat(result).isNotDone();
        advance(1);

        assertThat(result).isCompletedWithValue(new Outcome.NotLeader(""));
        advance(10_000);
        assertThat(time.pending()).isZero();
    }

    @Test
    void aWritePastItsDeadlineIsOverloadedAndNotForwarded() {
        CompletableFuture<Outcome> result =
                submitter.submit(REGISTRATION, Duration.ZERO).toCompletableFuture();

        assertThat(result).isCompletedWithValueMatching(Outcome.Overloaded.class::isInstance);
        assertThat(forwarder.forwarded()).isEmpty();
    }

    @Test
    void aLeaderThatNeverAnswersLeavesTheOutcomeUnknown() {
        leadership.publish(Nodes.leads(Nodes.N1, 1));
        CompletableFuture<Outcome> result = submit(REGISTRATION);
        advance(5_000);

        assertThat(result).isCompletedWithValueMatching(Outcome.Unknown.class::isInstance);
        leaderApi.answerLast(APPLIED); // too late, and harmless
        assertThat(result).isCompletedWithValueMatching(Outcome.Unknown.class::isInstance);
    }

    @Test
    void anUnknownOutcomeStaysUnknownEvenWhenTheLastTryWasNotTaken() {
        leadership.publish(Nodes.follows(Nodes.N2, 1));
        CompletableFuture<Outcome> result = submit(REGISTRATION);
        answerLast(UNKNOWN);
        leadership.publish(Nodes.noLeader(2));
        advance(5_000);

        assertThat(result).isCompletedWithValue(UNKNOWN);
    }

    @Test
    void anUnknownOutcomeStaysUnknownWhenTheLastTryTellsOfItselfAlone() {
        leadership.publish(Nodes.follows(Nodes.N2, 1));
        for (Outcome last :
                List.of(new Outcome.Overloaded("queue"), new Outcome.Refused(Refusal.SESSION_EXPIRED, "closed"))) {
            CompletableFuture<Outcome> result = submit(REGISTRATION);
            answerLast(UNKNOWN);
            advance(100);
            answerLast(last);

            assertThat(result).isCompletedWithValue(UNKNOWN);
        }
    }

    @Test
    void oneAttemptDoesNotUseTheWholeTimeoutOfARepeatableWrite() {
        leadership.publish(Nodes.follows(Nodes.N2, 1));
        begin(new LeaderRequest.Direct(new CompareState()));
        begin(WIPE);

        assertThat(forwarder.forwarded().get(0).timeout()).isEqualTo(Duration.ofSeconds(2));
        assertThat(forwarder.forwarded().get(1).timeout()).isEqualTo(Duration.ofSeconds(5));
    }

    @Test
    void refusedAndOverloadedAreAnswersAndNotTriedAgain() {
        leadership.publish(Nodes.follows(Nodes.N2, 1));
        for (Outcome answer :
                List.of(new Outcome.Refused(Refusal.STALE_EPOCH, "old"), new Outcome.Overloaded("queue"))) {
            CompletableFuture<Outcome> result = submit(REGISTRATION);
            answerLast(answer);
            assertThat(result).isCompletedWithValue(answer);
        }
        advance(10_000);
        assertThat(forwarder.forwarded()).hasSize(2);
    }

    @Test
    void aPortThatBreaksItsPromiseLeavesTheOutcomeUnknown() {
        leadership.publish(Nodes.follows(Nodes.N2, 1));
        CompletableFuture<Outcome> result = submit(WIPE);
        forwarder.forwarded().get(0).word().completeExceptionally(new IllegalStateException("broken"));

        assertThat(result).isCompletedWithValueMatching(Outcome.Unknown.class::isInstance);
    }

    /** Submits what the test does not wait for. */
    private void begin(LeaderRequest request) {
        started.add(submit(request));
    }

    private CompletableFuture<Outcome> submit(LeaderRequest request) {
        return submitter.submit(request, Duration.ofSeconds(5)).toCompletableFuture();
    }

    private void answerLast(Outcome outcome) {
        forwarder.forwarded().get(forwarder.forwarded().size() - 1).word().complete(outcome);
    }

    private void advance(long millis) {
        time.advance(Duration.ofMillis(millis));
    }

    private static final class FakeLeader implements LeaderApi {
        private final List<LeaderRequest> requests = new ArrayList<>();
        private final List<CompletableFuture<Outcome>> results = new ArrayList<>();

        void answerLast(Outcome outcome) {
            results.get(results.size() - 1).complete(outcome);
        }

        @Override
        public CompletionStage<Outcome> handle(LeaderRequest request) {
            requests.add(request);
            CompletableFuture<Outcome> result = new CompletableFuture<>();
            results.add(result);
            return result;
        }

        @Override
        public HeartbeatReportResult handleReport(HeartbeatReport report) {
            throw new AssertionError("nobody reports here");
        }
    }
}
