package io.github.raftns.namesrv.broker.proposal;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static io.github.raftns.namesrv.testing.Brokers.topic;
import static io.github.raftns.namesrv.testing.RetainedSize.longestName;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.DropTopics;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.FixedLiveness;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.namesrv.testing.ManualWorkers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RetainedSize;
import io.github.raftns.namesrv.testing.ScriptedBarrier;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.testing.ManualTime;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProposalManagerTest {
    private static final BrokerKey B = new BrokerKey(new BrokerName("b"), BrokerId.MASTER);

    private final InMemoryLog log = new InMemoryLog();
    private final ManualTime time = new ManualTime();
    private final ManualWorkers thread = new ManualWorkers();
    private final LeadershipWatch leadership = new LeadershipWatch();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ScriptedBarrier barrier = new ScriptedBarrier();
    private final List<CompletableFuture<Outcome>> started = new ArrayList<>();
    private ProposalManager proposals;

    @BeforeEach
    void lead() {
        leadership.publish(Nodes.leads(Nodes.N1, 1));
        proposals = newProposalManager(TestNode.UNLIMITED);
    }

    @Test
    void aChangeIsProposedAsTheDifferenceFromItsBase() {
        register(broker("b").with("t1", "t2"));

        Outcome outcome =
                register(broker("b").versioned(2).with(List.of(topic("t1", 4), topic("t2", 8), topic("t3", 4))));

        assertThat(outcome).isEqualTo(new Outcome.Applied(new LogIndex(2), 0));
        assertThat(log.entries().get(1))
                .isEqualTo(new RegisterBroker(
                        broker("b")
                                .versioned(2)
                                .with(List.of(topic("t2", 8), topic("t3", 4)))
                                .registration(),
                        new Base(new Epoch(1), new LogIndex(1)),
                        true,
                        time.millis()));
    }

    @Test
    void anUpdateIsEvaluatedAgainstTheRegistrationThatItNames() {
        register(broker("b").with("t1", "t2"));

        Outcome outcome = update(broker("b").versioned(2).with("t3"), new Epoch(1));

        assertThat(outcome).isEqualTo(new Outcome.Applied(new LogIndex(2), 0));
        assertThat(topicsOfB()).containsExactly("t1", "t2", "t3");
        assertThat(log.views().view().replica(B).epoch()).isEqualTo(new Epoch(1));
        assertThat(update(broker("b").versioned(2).with("t3"), new Epoch(1)))
                .as("sent again")
                .isInstanceOf(Outcome.Unchanged.class);
    }

    @Test
    void anUpdateOfARegistrationThatHasGoneMakesNoOther() {
        register(broker("b").with("t1", "t2"));
        register(broker("c"));
        assertThat(update(broker("b").versioned(2).with("t3"), new Epoch(2))).satisfies(ProposalManagerTest::isStale);
        assertThat(update(broker("b").at("elsewhere:1").versioned(2).with("t3"), new Epoch(1)))
                .satisfies(ProposalManagerTest::isStale);

        // The broker unregisters between the evaluation and the entry.
        log.goesBeforeNext(new UnregisterBroker(broker("b").identity(), new Epoch(1)));
        assertThat(update(broker("b").versioned(2).with("t3"), new Epoch(1))).satisfies(ProposalManagerTest::isStale);

        assertThat(log.views().view().replica(B)).isNull();
        assertThat(topicsOfB()).isEmpty();
    }

    @Test
    void anUpdateThatALaterOneHasOvertakenChangesNothing() {
        register(broker("b").with("t1"));
        Epoch epoch = new Epoch(1);
        update(broker("b").versioned(5).with("t2"), epoch);
        int entries = log.entries().size();

        assertThat(update(broker("b").versioned(4).with("t1", "t9"), epoch)).isInstanceOf(Outcome.Unchanged.class);

        assertThat(log.entries()).hasSize(entries);
    }

    /** Without a base, the state machine would store the update as a new registration if the broker had gone. */
    @Test
    void anUpdateWhoseBaseKeepsMovingIsPutOffAndNeverGoesWithoutOne() {
        register(broker("b").with("t1"));
        for (int move = 0; move < 10; move++) {
            log.goesBeforeNext(
                    new RegisterBroker(broker("b", 1).versioned(10 + move).registration(), null, true, 0));
        }

        assertThat(update(broker("b").versioned(2).with("t2"), new Epoch(1))).isInstanceOf(Outcome.Overloaded.class);
        assertThat(topicsOfB()).containsExactly("t1");
        assertThat(log.entries())
                .filteredOn(entry -> entry instanceof RegisterBroker registered
                        && registered.registration().broker().equals(broker("b").identity()))
                .allSatisfy(entry -> assertThat(((RegisterBroker) entry).base()).isNotNull());
    }

    @Test
    void aDifferenceThatAnotherNodeHasBroughtIsConfirmedWithoutAnEntry() {
        register(broker("b").with("t1", "t2"));
        Base first = new Base(new Epoch(1), new LogIndex(1));
        differing(broker("b").versioned(2).with("t3"), first);

        assertThat(differing(broker("b").versioned(2).with("t3"), first))
                .isEqualTo(new Outcome.Unchanged(new LogIndex(2)));
        assertThat(log.entries()).hasSize(2);
    }

    @Test
    void aDifferenceCountsInTheStateThatItWasMadeFromAlone() {
        register(broker("b").with("t1", "t2"));
        Base first = new Base(new Epoch(1), new LogIndex(1));

        assertThat(differing(broker("b").versioned(2).with("t3"), first)).isInstanceOf(Outcome.Applied.class);
        assertThat(topicsOfB()).containsExactly("t1", "t2", "t3");

        int entries = log.entries().size();
        assertThat(differing(broker("b").versioned(3).with("t4"), first))
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Refusal.BASE_MOVED));
        assertThat(log.entries()).hasSize(entries);

        // and also when something comes between its evaluation and its entry
        log.goesBeforeNext(new RegisterBroker(broker("b", 1).registration(), null, true, 0));
        assertThat(differing(broker("b").versioned(3).with("t4"), new Base(new Epoch(1), new LogIndex(2))))
                .isInstanceOf(Outcome.Refused.class);
        assertThat(topicsOfB()).containsExactly("t1", "t2", "t3");
    }

    private Outcome differing(Brokers difference, Base from) {
        return proposals
                .handle(new LeaderRequest.Register(difference.registration(), from))
                .toCompletableFuture()
                .join();
    }

    /** The node that told the broker of its epoch may be ahead of its leader. */
    @Test
    void anUpdateOfARegistrationNotYetSeenHereWaitsForIt() {
        barrier.pause();
        CompletableFuture<Outcome> outcome = proposals
                .handle(new LeaderRequest.Update(
                        broker("b").versioned(2).with("t2").registration(), new Epoch(1)))
                .toCompletableFuture();
        assertThat(outcome).isNotDone();
        log.append(new RegisterBroker(broker("b").with("t1").registration(), null, true, 0));
        barrier.resume();

        assertThat(outcome.join()).isInstanceOf(Outcome.Applied.class);
        assertThat(topicsOfB()).containsExactly("t1", "t2");

        barrier.pause();
        CompletableFuture<Outcome> never = proposals
                .handle(new LeaderRequest.Update(
                        broker("b").versioned(3).with("t3").registration(), new Epoch(99)))
                .toCompletableFuture();
        barrier.refuse("not in time");
        assertThat(never.join()).as("to be tried again").isInstanceOf(Outcome.NotLeader.class);
    }

    private Outcome update(Brokers changes, Epoch epoch) {
        return proposals
                .handle(new LeaderRequest.Update(changes.registration(), epoch))
                .toCompletableFuture()
                .join();
    }

    private List<String> topicsOfB() {
        return log.views().view().topicsOf(B.name()).names().stream()
                .map(TopicName::value)
                .toList();
    }

    private static void isStale(Outcome outcome) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Refusal.STALE_EPOCH));
    }

    @Test
    void anUnregisterSentToEveryNodeIsLoggedOnce() {
        register(broker("b").with("t1"));
        UnregisterBroker unregister = new UnregisterBroker(broker("b").identity(), new Epoch(1));

        assertThat(direct(unregister)).isEqualTo(new Outcome.Applied(new LogIndex(2), 0));
        assertThat(direct(unregister)).isEqualTo(new Outcome.Unchanged(new LogIndex(2)));
        assertThat(log.entries()).hasSize(2);
    }

    @Test
    void anUnregisterForARegistrationNotYetSeenHereIsLeftToTheLog() {
        register(broker("b").with("t1"));
        UnregisterBroker ahead = new UnregisterBroker(broker("b").identity(), new Epoch(9));

        assertThat(direct(ahead))
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Refusal.STALE_EPOCH));
        assertThat(log.entries()).hasSize(2);
    }

    @Test
    void aRemovalComputedAtARevisionThatHasPassedIsRefusedWithoutAnEntry() {
        turnOn(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION);
        register(broker("b").with("t1", "t2"));
        register(broker("b").versioned(2).with("t1"));
        List<TopicName> missing = List.of(new TopicName("t2"));

        assertThat(direct(new DropTopics(B, new Base(new Epoch(2), new LogIndex(2)), missing)))
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Refusal.BASE_MOVED));
        assertThat(log.entries()).hasSize(3);
        assertThat(direct(new DropTopics(B, new Base(new Epoch(2), new LogIndex(3)), missing)))
                .isEqualTo(new Outcome.Applied(new LogIndex(4), 1));
    }

    @Test
    void aRegistrationThatAddsNothingWritesNoEntry() {
        register(broker("b").with("t1", "t2"));
        log.append(new CompareState());

        assertThat(register(broker("b").with("t2"))).isEqualTo(new Outcome.Unchanged(new LogIndex(2)));
        assertThat(log.entries()).hasSize(2);
    }

    @Test
    void aRegistrationThatTheStateMachineWouldRefuseWritesNoEntry() {
        register(broker("b").versioned(new DataVersion(2, 0, 0)));

        Outcome outcome = register(broker("b").at("elsewhere:1").versioned(new DataVersion(1, 0, 0)));

        assertThat(outcome)
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Refusal.NEWER_STATE_VERSION));
        assertThat(log.entries()).hasSize(1);
    }

    @Test
    void aTakenNameIsRefusedAtEachRepeatWithoutAnEntryAndReportedOnce() {
        register(broker("b").with("t1"));
        strictNames();

        for (int repeat = 0; repeat < 5; repeat++) {
            time.advance(Duration.ofSeconds(30));
            assertThat(register(broker("b").at("elsewhere:1").with("t1")))
                    .isInstanceOfSatisfying(
                            Outcome.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(Refusal.NAME_TAKEN));
        }

        assertThat(log.entries()).hasSize(2);
        assertThat(conflicts("refused")).isEqualTo(1);
        assertThat(log.views().view().replica(B).identity())
                .isEqualTo(broker("b").identity());
    }

    @Test
    void aBrokerThatStrictNamesKeepInItsClusterIsReported() {
        register(broker("b").with("t1"));
        strictNames();

        assertThat(register(broker("b").in("c2").with("t1")))
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.reason()).isEqualTo(Refusal.NAME_TAKEN));

        assertThat(conflicts("refused")).isEqualTo(1);
    }

    @Test
    void aBrokerThatMovesToAnotherClusterIsNoConflict() {
        register(broker("b").with("t1"));

        assertThat(register(broker("b").in("c2").with("t1"))).isInstanceOf(Outcome.Applied.class);

        for (String result : List.of("refused", "taken_over", "shared")) {
            assertThat(conflicts(result)).isZero();
        }
    }

    @Test
    void aNameThatBecomesStrictBeforeItsClaimIsAppliedIsRefusedByTheLogAndReported() {
        register(broker("b").with("t1"));
        repeatInVain(broker("b").at("elsewhere:1"));
        log.goesBeforeNext(new ChangeSettings(
                new TreeMap<>(Collections.singletonMap(ClusterSetting.STRICT_BROKER_NAMES, true)), false));

        assertThat(register(broker("b").at("elsewhere:1"))).isInstanceOf(Outcome.Refused.class);
        assertThat(conflicts("refused")).isEqualTo(1);
        assertThat(conflicts("taken_over")).isZero();
    }

    @Test
    void twoBrokersThatTakeAnIdFromEachOtherAreServedAsInStockAndReportedOnce() {
        register(broker("b").with("t1"));
        for (int heartbeat = 0; heartbeat < 3; heartbeat++) {
            repeatInVain(broker("b").at("elsewhere:1").with("t1"));
            assertThat(register(broker("b").at("elsewhere:1").with("t1"))).isInstanceOf(Outcome.Applied.class);
            repeatInVain(broker("b").with("t1"));
            assertThat(register(broker("b").with("t1"))).isInstanceOf(Outcome.Applied.class);
        }

        assertThat(conflicts("taken_over")).isEqualTo(1);
    }

    @Test
    void aNameInTwoClustersIsSharedAsInStockAndReportedWhenTheSecondJoins() {
        register(broker("b").with("t1"));
        register(broker("b", 1).in("c2"));
        register(broker("b", 1).in("c2").versioned(2));
        register(broker("b").with("t1", "t2"));

        assertThat(conflicts("shared")).isEqualTo(1);
    }

    @Test
    void aClaimWithAnUnknownOutcomeIsReportedWhenItIsDecided() {
        register(broker("b").with("t1"));
        repeatInVain(broker("b").at("elsewhere:1"));
        log.answerNextWith(new Outcome.Unknown("timed out"));
        register(broker("b").at("elsewhere:1"));
        assertThat(conflicts("taken_over")).isZero();

        register(broker("b").at("elsewhere:1"));
        assertThat(conflicts("taken_over")).isEqualTo(1);
    }

    /** Sends the first repeat of an id 0 that another broker holds, and waits until the next one would get it. */
    private void repeatInVain(Brokers broker) {
        assertThat(register(broker)).isInstanceOf(Outcome.Refused.class);
        time.advance(Duration.ofSeconds(24));
    }

    private void strictNames() {
        turnOn(ClusterSetting.STRICT_BROKER_NAMES);
    }

    private void turnOn(ClusterSetting setting) {
        log.append(new ChangeSettings(new TreeMap<>(Collections.singletonMap(setting, true)), false));
    }

    private double conflicts(String result) {
        return meters.counter("raftns.broker.conflicts", "result", result).count();
    }

    @Test
    void theSameChangeThroughThreeNodesIsProposedOnce() {
        log.pause();
        List<CompletableFuture<Outcome>> results = new ArrayList<>();
        for (int node = 0; node < 3; node++) {
            results.add(submit(broker("b").with("t1")));
        }
        assertThat(log.waiting()).isEqualTo(1);

        log.resume();

        assertThat(log.entries()).hasSize(1);
        assertThat(results.get(0)).isCompletedWithValue(new Outcome.Applied(new LogIndex(1), 0));
        assertThat(results.get(1)).isCompletedWithValue(new Outcome.Unchanged(new LogIndex(1)));
        assertThat(results.get(2)).isCompletedWithValue(new Outcome.Unchanged(new LogIndex(1)));
        assertThat(proposals.inFlight()).isZero();
    }

    @Test
    void aRepeatIsEvaluatedAfterItsOriginal() {
        register(broker("b").with("t1"));
        log.pause();
        CompletableFuture<Outcome> first = submit(broker("b").versioned(2).with("t1"));
        CompletableFuture<Outcome> comesBack = submit(broker("b").versioned(2).with("t1"));
        // An unregistration is applied before the first registration has its outcome, and so before the second.
        log.goesAfterNext(new UnregisterBroker(broker("b").identity(), new Epoch(1)));

        log.resume();

        assertThat(first).isCompletedWithValue(new Outcome.Applied(new LogIndex(2), 0));
        assertThat(comesBack).isCompletedWithValue(new Outcome.Applied(new LogIndex(4), 0));
        assertThat(log.views().view().replica(B).epoch()).isEqualTo(new Epoch(4));
    }

    @Test
    void registrationsOfOneNameGoOneAfterTheOtherAndThoseOfOthersBesideThem() {
        log.pause();
        begin(broker("b").with("t1"));
        begin(broker("b", 1));
        begin(broker("c").with("t1"));
        assertThat(log.waiting()).isEqualTo(2);

        log.resume();

        assertThat(log.entries()).hasSize(3);
        assertThat(log.views().view().brokerCount()).isEqualTo(3);
    }

    @Test
    void aMovedBaseIsEvaluatedAgain() {
        register(broker("b").with("t1"));
        log.goesBeforeNext(register(broker("b", 1), 0));

        Outcome outcome = register(broker("b").versioned(2).with("t1", "t2"));

        assertThat(outcome).isEqualTo(new Outcome.Applied(new LogIndex(4), 0));
        assertThat(log.entries()).hasSize(4);
        assertThat(((RegisterBroker) log.entries().get(3)).base()).isEqualTo(new Base(new Epoch(1), new LogIndex(2)));
    }

    @Test
    void aBaseThatMovesAgainAndAgainEndsInTheWholeTableWithoutBase() {
        register(broker("b").with("t1"));
        for (int slave = 1; slave <= 4; slave++) {
            log.goesBeforeNext(register(broker("b", slave), 0));
        }

        Outcome outcome = register(broker("b").versioned(2).with("t1", "t2"));

        assertThat(outcome).isEqualTo(new Outcome.Applied(new LogIndex(10), 0));
        RegisterBroker last = (RegisterBroker) log.entries().get(9);
        assertThat(last.base()).isNull();
        assertThat(last.registration())
                .isEqualTo(broker("b").versioned(2).with("t1", "t2").registration());
    }

    /**
     * Each deletion moves the base, until the leader proposes the whole table. The forwarding node has no response yet,
     * and so repeats the registration.
     */
    @Test
    void noDeletionIsUndoneByATableThatGoesWholeNorByItsRepeat() {
        register(broker("b").with("t1", "t2", "t3", "t4", "t5"));
        Brokers newer = broker("b").versioned(2).with("t0", "t1", "t2", "t3", "t4", "t5");
        for (int topic = 1; topic <= 4; topic++) {
            log.goesBeforeNext(new DeleteTopic(new TopicName("t" + topic), null));
        }
        log.pause();
        CompletableFuture<Outcome> first = submit(newer);
        CompletableFuture<Outcome> repeated = submit(newer);
        log.resume();

        assertThat(first).isCompletedWithValueMatching(Outcome::isSuccess);
        assertThat(repeated).isCompletedWithValueMatching(Outcome::isSuccess);
        assertThat(topicsOfB()).containsExactly("t0", "t5");
    }

    @Test
    void anOutcomeThatIsNobodysFaultGoesToTheSender() {
        log.answerNextWith(new Outcome.Unknown("timeout"));
        assertThat(register(broker("b"))).isEqualTo(new Outcome.Unknown("timeout"));

        log.answerNextWith(new Outcome.NotLeader("n2"));
        assertThat(register(broker("b"))).isEqualTo(new Outcome.NotLeader("n2"));
        assertThat(proposals.inFlight()).isZero();
    }

    @Test
    void aNodeThatDoesNotLeadEvaluatesNothing() {
        leadership.publish(Nodes.follows(Nodes.N2, 2));

        assertThat(register(broker("b"))).isEqualTo(new Outcome.NotLeader("n2"));
        assertThat(direct(new CompareState())).isEqualTo(new Outcome.NotLeader("n2"));
        assertThat(log.entries()).isEmpty();
    }

    @Test
    void aQueuedRegistrationGetsNotLeaderAfterLeadershipIsLost() {
        thread.pause();
        CompletableFuture<Outcome> result = submit(broker("b"));
        leadership.publish(Nodes.follows(Nodes.N2, 2));
        thread.resume();

        assertThat(result).isCompletedWithValue(new Outcome.NotLeader("n2"));
    }

    @Test
    void directCommandsAreProposedAsTheyAre() {
        assertThat(direct(new CompareState())).isEqualTo(new Outcome.Applied(new LogIndex(1), 0));
        assertThat(log.entries()).containsExactly(new CompareState());
    }

    @Test
    void aFullQueueShedsAtOnceAndSaysSoInTheMetrics() {
        proposals = newProposalManager(new ProposalLimits(10_000, Long.MAX_VALUE));
        log.pause();
        begin(broker("b").with("t1"));
        begin(broker("b").with("t2"));

        assertThat(submit(broker("c"))).isCompletedWithValueMatching(Outcome.Overloaded.class::isInstance);
        assertThat(proposals.inFlight()).isEqualTo(2);

        log.resume();
        assertThat(register(broker("c")).isSuccess()).isTrue();
        assertThat(meters.counter("raftns.sheds", "lane", "desk").count()).isEqualTo(1);
    }

    @Test
    void aFullQueueTakesNoMoreHeapThanItsLimit() {
        long limitBytes = 256 << 10;
        proposals = newProposalManager(new ProposalLimits(limitBytes, Long.MAX_VALUE));
        String[] topics = IntStream.range(0, 200).mapToObj(Integer::toString).toArray(String[]::new);
        log.pause();
        long before = RetainedSize.of(proposals);

        for (int i = 0; i == proposals.inFlight(); i++) {
            begin(broker(longestName(i))
                    .in(longestName(i))
                    .at(longestName(i))
                    .ha(longestName(i))
                    .zone(longestName(i))
                    .with(topics));
        }

        assertThat(RetainedSize.of(proposals) - before).isBetween(limitBytes / 2, limitBytes);
    }

    @Test
    void aTableBeyondTheBudgetIsTakenAloneAsOneEntryAndKeepsNoUnregisterOut() {
        proposals = newProposalManager(new ProposalLimits(10_000, Long.MAX_VALUE));
        register(broker("c"));
        log.pause();
        begin(broker("b").with(IntStream.range(0, 10_000).mapToObj(i -> "t" + i).toArray(String[]::new)));

        assertThat(submit(broker("d"))).isCompletedWithValueMatching(Outcome.Overloaded.class::isInstance);
        proposals.handle(
                new LeaderRequest.Direct(new UnregisterBroker(broker("c").identity(), new Epoch(1))));

        log.resume();
        assertThat(log.entries()).hasSize(3);
        assertThat(topicsOfB()).hasSize(10_000);
    }

    @Test
    void anUnregisterWaitsForTheRegistrationsAheadOfIt() {
        register(broker("b").with("t1"));
        log.pause();
        begin(broker("b").versioned(2).with("t2"));
        begin(broker("b").versioned(3).with("t3"));
        proposals.handle(
                new LeaderRequest.Direct(new UnregisterBroker(broker("b").identity(), new Epoch(1))));

        log.resume();

        assertThat(started).allSatisfy(result -> assertThat(result).isCompletedWithValueMatching(Outcome::isSuccess));
        assertThat(log.views().view().replica(B)).isNull();
    }

    @Test
    void aFaultIsAnUnknownOutcomeAndLeavesTheQueueFree() {
        log.follow((before, changes, after) -> {
            if (after.at().index().value() == 1) {
                throw new IllegalStateException("broken by the test");
            }
        });

        assertThat(register(broker("b"))).isInstanceOf(Outcome.Unknown.class);
        assertThat(proposals.inFlight()).isZero();
        assertThat(register(broker("b", 1))).isInstanceOf(Outcome.Applied.class);
    }

    /** The broker has stopped waiting for the reply, and may have unregistered since. */
    @Test
    void aRegistrationQueuedBeyondTheBrokersTimeoutIsNotApplied() {
        log.pause();
        begin(broker("b").with("t1"));
        CompletableFuture<Outcome> late = submit(broker("b", 1));
        time.advance(Duration.ofSeconds(25));

        log.resume();

        assertThat(late).isCompletedWithValueMatching(Outcome.Overloaded.class::isInstance);
        assertThat(log.entries()).hasSize(1);
    }

    @Test
    void theQueueDurationIsTheWaitForTheThreadAndNotForTheLog() {
        thread.pause();
        log.pause();
        begin(broker("b"));
        time.advance(Duration.ofSeconds(2));
        begin(broker("b", 1));
        time.advance(Duration.ofSeconds(1));
        thread.resume();
        time.advance(Duration.ofSeconds(10));
        log.resume();

        assertThat(started).allSatisfy(result -> assertThat(result).isCompletedWithValueMatching(Outcome::isSuccess));
        assertThat(proposals.queueDurations().count()).isEqualTo(2);
        assertThat(proposals.queueDurations().sumSeconds()).isEqualTo(3 + 1);
    }

    @Test
    void reportsGoToLiveness() {
        assertThat(proposals.handleReport(LivenessSamples.report(Nodes.N2.id(), List.of(), List.of())))
                .isEqualTo(LivenessSamples.accepted(new Term(1), new LogIndex(77)));
    }

    /** Submits what the test does not wait for. */
    private void begin(Brokers broker) {
        started.add(submit(broker));
    }

    private CompletableFuture<Outcome> submit(Brokers broker) {
        return proposals
                .handle(new LeaderRequest.Register(broker.registration()))
                .toCompletableFuture();
    }

    private Outcome register(Brokers broker) {
        CompletableFuture<Outcome> result = submit(broker);
        assertThat(result).isDone();
        return result.join();
    }

    private static RegisterBroker register(Brokers broker, long time) {
        return new RegisterBroker(broker.registration(), null, true, time);
    }

    private Outcome direct(Command command) {
        return proposals
                .handle(new LeaderRequest.Direct(command))
                .toCompletableFuture()
                .join();
    }

    private ProposalManager newProposalManager(ProposalLimits limits) {
        return new ProposalManager(
                new ProposalManager.Ports(
                        log.views(),
                        leadership,
                        log,
                        barrier,
                        new FixedLiveness(),
                        new PendingTables(new ManualTime()),
                        time,
                        time,
                        thread,
                        new NodeMetrics(meters)),
                limits);
    }
}
