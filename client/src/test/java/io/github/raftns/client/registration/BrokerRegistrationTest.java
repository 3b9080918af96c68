package io.github.raftns.client.registration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NameServerException.Reason;
import io.github.raftns.client.call.Call;
import io.github.raftns.client.call.Reply;
import io.github.raftns.client.registration.RegistrationStatus.Phase;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One broker and a scripted cluster, in time that the test moves. */
@SuppressWarnings("FutureReturnValueIgnored") // of what only makes something happen
class BrokerRegistrationTest {
    private static final Duration HEARTBEAT = Duration.ofSeconds(5);
    private static final BrokerProfile PROFILE = BrokerProfile.of(new BrokerIdentity(
            new ClusterName("C"), new BrokerName("broker-a"), BrokerId.MASTER, new BrokerAddress("10.0.0.1:10911")));

    private final ManualTime time = new ManualTime();
    private final Registrar cluster = new Registrar();
    private final List<RegistrationStatus> heard = new ArrayList<>();
    private MonotonicClock clock = time;
    private Executor listeners = Runnable::run;
    private Consumer<RegistrationStatus> listener = heard::add;

    private BrokerRegistration begin(ReportedTopic... topics) {
        BrokerRegistration.Ports ports = new BrokerRegistration.Ports(
                cluster, time, () -> clock.nanoTime(), time, task -> listeners.execute(task), Runnable::run);
        return BrokerRegistration.begin(ports, PROFILE, List.of(topics), status -> listener.accept(status));
    }

    // ---- registered once, and kept so

    @Test
    void aBrokerRegistersOnceAndThenSendsOnlyHeartbeats() {
        BrokerRegistration registration = begin(topic("a", 4));

        assertThat(cluster.topics.values()).containsExactly(topic("a", 4));
        assertThat(cluster.codes()).containsExactly(RequestCode.REGISTER_BROKER);
        for (int i = 0; i < 10; i++) {
            time.advance(HEARTBEAT);
            assertThat(cluster.codes()).containsExactly(RequestCode.QUERY_DATA_VERSION);
        }
        RegistrationStatus status = registration.status();
        assertThat(status.phase()).isEqualTo(Phase.REGISTERED);
        assertThat(status.epoch()).isEqualTo(new Epoch(cluster.epoch));
        assertThat(status.acknowledgedAgo()).hasValue(Duration.ZERO);
        assertThat(status.unsaidTopics()).isZero();
        assertThat(status.problem()).isEmpty();
        assertThat(heard).extracting(RegistrationStatus::phase).containsExactly(Phase.REGISTERED);
    }

    /** An epoch of the former one may be ahead of all that the new one knows: it would be waited for, not denied. */
    @Test
    void inAClusterThatReplacedAnotherTheBrokerIsRegisteredAnew() {
        BrokerRegistration registration = begin(topic("a", 4));
        cluster.codes();
        cluster.topics.clear();
        registration.startAnew();
        assertThat(cluster.codes()).containsExactly(RequestCode.REGISTER_BROKER);
        assertThat(cluster.topics.values()).containsExactly(topic("a", 4));
    }

    @Test
    void aBrokerWithoutTopicsIsRegisteredToo() {
        begin();
        assertThat(cluster.epoch).isPositive();
    }

    @Test
    void heartbeatsComeAsTheNodeSuggestsWithinLimits() {
        cluster.heartbeatMillis = "10000";
        begin();
        cluster.codes();
        time.advance(Duration.ofMillis(9_700));
        assertThat(cluster.codes()).isEmpty();
        cluster.heartbeatMillis = "0";
        time.advance(Duration.ofMillis(300));
        assertThat(cluster.codes()).hasSize(1);
        time.advance(Duration.ofSeconds(10));
        assertThat(cluster.codes()).as("four times a second at most").hasSize(40);
        cluster.heartbeatMillis = "86400000";
        time.advance(Duration.ofMillis(250));
        cluster.codes();
        time.advance(Duration.ofMinutes(1));
        assertThat(cluster.codes()).as("every 30 s at least").hasSize(2);
    }

    @Test
    void anUpdateSendsWhatIsNewOrChangedAndSaysWhenItIsAcknowledged() {
        BrokerRegistration registration = begin(topic("a", 4), topic("b", 4), topic("c", 4));
        DataVersion first = cluster.version;
        cluster.takeCalls();

        assertThat(registration.update(List.of(topic("a", 4), topic("b", 8), topic("d", 4))))
                .isCompleted();
        List<Call> calls = cluster.takeCalls();
        assertThat(calls).hasSize(1);
        assertThat(cluster.table(calls.get(0)).topics()).containsExactly(topic("b", 8), topic("d", 4));
        assertThat(cluster.version.isNewerThan(first)).isTrue();
        assertThat(cluster.topics.values())
                .as("c is deleted by whoever deletes it")
                .contains(topic("c", 4));

        assertThat(registration.update(List.of(topic("a", 4), topic("b", 8), topic("d", 4))))
                .isCompleted();
        assertThat(cluster.codes()).as("nothing changed").isEmpty();
    }

    @Test
    void aLargeTableGoesInPartsThatNameTheRegistration() {
        ReportedTopic[] topics = IntStream.range(0, 2 * BrokerTopics.PART_MAX + 1)
                .mapToObj(i -> topic("topic-" + i, 4))
                .toArray(ReportedTopic[]::new);
        begin(topics);
        List<Call> calls = cluster.takeCalls();
        assertThat(calls)
                .extracting(call -> cluster.table(call).topics().size())
                .containsExactly(0, BrokerTopics.PART_MAX, BrokerTopics.PART_MAX, 1);
        assertThat(calls)
                .extracting(call -> call.fields().get(ExtensionFields.EPOCH))
                .containsExactly(null, "1", "1", "1");
        assertThat(cluster.topics.values()).containsExactlyInAnyOrder(topics);
    }

    @Test
    void aTopicThatChangesWhileItIsInFlightIsSentAgain() {
        List<CompletableFuture<Reply>> late = new ArrayList<>();
        BrokerRegistration registration = begin(topic("a", 4));
        cluster.fault = call -> {
            late.add(new CompletableFuture<>());
            return late.get(late.size() - 1);
        };
        registration.update(List.of(topic("a", 5)));
        CompletableFuture<Void> last = registration.update(List.of(topic("a", 6)));
        assertThat(late).as("one request at a time").hasSize(1);
        cluster.fault = null;
        late.get(0).complete(cluster.well(cluster.takeCalls().get(1)).join());
        assertThat(last).isCompleted();
        assertThat(cluster.topics.values()).containsExactly(topic("a", 6));
    }

    @Test
    void aBrokerThatIsNotKnownUnderItsEpochRegistersWithEverythingAtOnce() {
        begin(topic("a", 4), topic("b", 4));
        cluster.epoch = 0;
        cluster.topics.clear();
        time.advance(HEARTBEAT);
        assertThat(cluster.topics).hasSize(2);
        assertThat(cluster.epoch).isEqualTo(2);
        assertThat(heard).extracting(RegistrationStatus::epoch).containsExactly(new Epoch(1), new Epoch(2));
    }

    @Test
    void anUpdateOfARegistrationThatHasGoneBecomesAWholeOne() {
        BrokerRegistration registration = begin(topic("a", 4), topic("b", 4));
        cluster.epoch = 0;
        cluster.topics.clear();
        assertThat(registration.update(List.of(topic("a", 4), topic("b", 8)))).isCompleted();
        assertThat(cluster.topics.values()).containsExactly(topic("a", 4), topic("b", 8));
        assertThat(registration.status().epoch()).isEqualTo(new Epoch(2));
    }

    @Test
    void aBrokerWithoutTopicsRegistersAgainWhenItIsToldToAsAfterAFence() {
        begin();
        cluster.takeCalls();
        cluster.version = DataVersion.INITIAL;
        time.advance(HEARTBEAT);
        assertThat(cluster.codes()).containsExactly(RequestCode.QUERY_DATA_VERSION, RequestCode.REGISTER_BROKER);
        time.advance(HEARTBEAT);
        assertThat(cluster.codes()).containsExactly(RequestCode.QUERY_DATA_VERSION);
    }

    @Test
    void anOldReportThatANodeStillTookIsOverwrittenWithTheNextHeartbeat() {
        BrokerRegistration registration = begin(topic("a", 4));
        Call old = cluster.takeCalls().get(0);
        registration.update(List.of(topic("a", 8)));
        cluster.well(old);
        assertThat(cluster.topics.values()).containsExactly(topic("a", 4));
        time.advance(HEARTBEAT);
        assertThat(cluster.topics.values()).containsExactly(topic("a", 8));
        assertThat(registration.status().epoch()).isEqualTo(new Epoch(1));
    }

    // ---- nothing stops the heartbeat

    /** Everything that a registration stands on, failing in every way it can. */
    @SuppressWarnings("ImmutableEnumChecker") // what begins a fault is a lambda without state
    enum Fault {
        NO_NODE_ANSWERS(test -> test.cluster.fault = call -> CompletableFuture.failedFuture(
                new NameServerException(Reason.NO_ANSWER, "no node: host unknown", true, List.of()))),
        THE_CLIENT_IS_OVERLOADED(test -> test.cluster.fault = call ->
                CompletableFuture.failedFuture(new NameServerException(Reason.OVERLOADED, "full", false, List.of()))),
        THE_CALLER_THROWS(test -> test.cluster.fault = call -> {
            throw new RejectedExecutionException("closed");
        }),
        THE_CALLER_THROWS_AN_ERROR(test -> test.cluster.fault = call -> {
            throw new StackOverflowError();
        }),
        THE_CALLER_FAILS_WITH_AN_ERROR(
                test -> test.cluster.fault = call -> CompletableFuture.failedFuture(new AssertionError())),
        THE_CALLER_FORGETS_THE_CALL(test -> test.cluster.fault = call -> new CompletableFuture<>()),
        THE_CALLER_GIVES_NOTHING(test -> test.cluster.fault = call -> null),
        THE_ANSWER_IS_NONE(test -> test.cluster.fault = call -> CompletableFuture.completedFuture(null)),
        THE_ANSWER_IS_UNREADABLE(test ->
                test.cluster.fault = call -> CompletableFuture.completedFuture(Registrar.answer(
                        0,
                        new TreeMap<>(
                                Map.of(ExtensionFields.EPOCH, "x", ExtensionFields.HEARTBEAT_INTERVAL, "soon"))))),
        THE_CLUSTER_REFUSES(test -> test.cluster.fault = call ->
                CompletableFuture.completedFuture(Registrar.answer(ResponseCode.SYSTEM_ERROR, new TreeMap<>()))),
        THE_CLUSTER_KNOWS_NOBODY(test -> test.cluster.fault = call ->
                CompletableFuture.completedFuture(Registrar.answer(ResponseCode.UNKNOWN_EPOCH, new TreeMap<>()))),
        THE_CLOCK_FAILS(test -> test.clock = () -> {
            throw new IllegalStateException("no time");
        }),
        THE_LISTENER_THROWS(test -> test.listener = status -> {
            throw new IllegalStateException("a listener");
        }),
        THE_LISTENER_THROWS_AN_ERROR(test -> test.listener = status -> {
            throw new NoClassDefFoundError("a listener");
        }),
        THE_LISTENERS_THREADS_REFUSE(test -> test.listeners = task -> {
            throw new RejectedExecutionException("closed");
        }),
        THE_LISTENERS_THREADS_HANG(test -> test.listeners = task -> {});

        private final Consumer<BrokerRegistrationTest> begin;

        Fault(Consumer<BrokerRegistrationTest> begin) {
            this.begin = begin;
        }
    }

    @ParameterizedTest
    @EnumSource
    void heartbeatsSurviveEveryFault(Fault fault) {
        BrokerRegistration registration = begin(topic("a", 4));
        fault.begin.accept(this);
        for (int minute = 0; minute < 10; minute++) {
            cluster.epoch = minute % 2 == 0 ? 0 : cluster.epoch; // so that there is something to tell and to register
            time.advance(Duration.ofMinutes(1));
        }
        boolean calls = fault != Fault.THE_CLOCK_FAILS;
        assertThat(cluster.takeCalls().size()).as("calls in ten minutes").isGreaterThan(calls ? 60 : 0);

        heal();
        time.advance(HEARTBEAT.multipliedBy(2));
        assertThat(cluster.epoch).isPositive();
        assertThat(cluster.topics.values()).containsExactly(topic("a", 4));
        assertThat(registration.status().phase()).isEqualTo(Phase.REGISTERED);
        assertThat(registration.status().problem()).isEmpty();
        cluster.takeCalls();
        time.advance(HEARTBEAT.multipliedBy(12));
        assertThat(cluster.codes()).hasSize(12).containsOnly(RequestCode.QUERY_DATA_VERSION);
    }

    @ParameterizedTest
    @EnumSource
    void aBrokerThatBeginsDuringAFaultIsRegisteredAfterIt(Fault fault) {
        if (fault == Fault.THE_CLOCK_FAILS) {
            return; // whoever begins is told at once
        }
        fault.begin.accept(this);
        BrokerRegistration registration = begin(topic("a", 4));
        time.advance(Duration.ofMinutes(1));
        heal();
        time.advance(HEARTBEAT.multipliedBy(2));
        assertThat(registration.status().phase()).isEqualTo(Phase.REGISTERED);
        assertThat(cluster.topics.values()).containsExactly(topic("a", 4));
    }

    private void heal() {
        cluster.fault = null;
        clock = time;
        listeners = Runnable::run;
        listener = heard::add;
    }

    @Test
    void heartbeatsContinueWhileNewTopicsAreRefused() {
        BrokerRegistration registration = begin(topic("a", 4));
        cluster.fault = call -> call.code() == RequestCode.REGISTER_BROKER
                ? CompletableFuture.completedFuture(Registrar.answer(ResponseCode.SYSTEM_ERROR, new TreeMap<>()))
                : cluster.well(call);
        CompletableFuture<Void> update = registration.update(List.of(topic("a", 4), topic("b", 4)));
        cluster.takeCalls();
        time.advance(Duration.ofMinutes(1));
        assertThat(cluster.codes())
                .filteredOn(code -> code == RequestCode.QUERY_DATA_VERSION)
                .hasSize(12);
        RegistrationStatus status = registration.status();
        assertThat(status.phase()).isEqualTo(Phase.REGISTERED);
        assertThat(status.unsaidTopics()).isOne();
        assertThat(status.problem().map(Throwable::getMessage).orElse("")).contains("ns-1:9876 answers code 1");
        assertThat(update).isNotDone();
        assertThat(heard).as("a problem that stays is told once").hasSize(2);

        cluster.fault = null;
        time.advance(HEARTBEAT);
        assertThat(update).isCompleted();
        assertThat(heard).last().extracting(RegistrationStatus::problem).isEqualTo(Optional.empty());
    }

    @Test
    void attemptsThatFailComeEverLaterUpToTheHeartbeat() {
        cluster.fault = call -> CompletableFuture.failedFuture(new IllegalStateException());
        begin();
        time.advance(Duration.ofSeconds(4));
        assertThat(cluster.codes()).hasSizeBetween(4, 6);
        time.advance(Duration.ofSeconds(50));
        assertThat(cluster.codes()).hasSizeBetween(9, 11);
    }

    // ---- the end

    @Test
    void unregisterNamesTheEpochAndIsTheLastRequest() {
        BrokerRegistration registration = begin(topic("a", 4));
        cluster.takeCalls();
        registration.close();
        List<Call> calls = cluster.takeCalls();
        assertThat(calls).extracting(Call::code).containsExactly(RequestCode.UNREGISTER_BROKER);
        assertThat(calls.get(0).fields()).containsEntry(ExtensionFields.EPOCH, "1");
        assertThat(cluster.epoch).isZero();
        assertThat(registration.leave(HEARTBEAT)).isCompletedWithValue(Farewell.HEARD);
        assertThat(heard).last().extracting(RegistrationStatus::phase).isEqualTo(Phase.LEFT);
        assertThat(registration.status().epoch()).isEqualTo(Epoch.NONE);
        assertThat(time.pending()).as("periodic tasks").isZero();
        assertThatThrownBy(() -> registration.update(List.of()).join()).hasCauseInstanceOf(NameServerException.class);
    }

    @Test
    void unconfirmedUnregisterEndsInTimeAndSaysSo() {
        BrokerRegistration registration = begin(topic("a", 4));
        cluster.fault = call -> new CompletableFuture<>();
        CompletableFuture<Void> update = registration.update(List.of(topic("b", 4)));
        CompletableFuture<Farewell> unregistered = registration.leave(Duration.ofSeconds(2));
        time.advance(Duration.ofMillis(1_900));
        assertThat(unregistered).isNotDone();
        time.advance(Duration.ofMillis(200));
        assertThat(unregistered).isCompletedWithValue(Farewell.MAYBE_UNHEARD);
        assertThat(update).isCompletedExceptionally();
        cluster.takeCalls();
        time.advance(Duration.ofMinutes(1));
        assertThat(cluster.codes()).isEmpty();
    }

    @Test
    void unregisterIsRetriedWhileThereIsTime() {
        BrokerRegistration registration = begin();
        cluster.fault = call -> CompletableFuture.failedFuture(new IllegalStateException());
        CompletableFuture<Farewell> unregistered = registration.leave(HEARTBEAT);
        time.advance(Duration.ofSeconds(1));
        cluster.fault = null;
        time.advance(Duration.ofSeconds(1));
        assertThat(unregistered).isCompletedWithValue(Farewell.HEARD);
        assertThat(cluster.epoch).isZero();
    }

    @Test
    void unregisterWaitsForAReportInFlightButNotForAHeartbeat() {
        BrokerRegistration registration = begin(topic("a", 4));
        List<Runnable> pending = new ArrayList<>();
        cluster.fault = call -> {
            CompletableFuture<Reply> reply = new CompletableFuture<>();
            pending.add(() -> reply.complete(cluster.well(call).join()));
            return reply;
        };
        registration.update(List.of(topic("a", 8)));
        cluster.takeCalls();
        CompletableFuture<Farewell> unregistered = registration.leave(HEARTBEAT);
        assertThat(cluster.takeCalls()).isEmpty();
        cluster.fault = null;
        pending.get(0).run();
        assertThat(unregistered).isCompletedWithValue(Farewell.HEARD);
        assertThat(cluster.epoch).isZero();
    }

    @Test
    void aBrokerThatMayHaveBeenRegisteredUnregistersWithoutAnEpoch() {
        cluster.fault = call -> {
            cluster.well(call);
            return CompletableFuture.failedFuture(
                    new NameServerException(Reason.NO_ANSWER, "the answer was lost", true, List.of()));
        };
        BrokerRegistration registration = begin();
        assertThat(cluster.epoch).isPositive();
        cluster.fault = null;
        assertThat(registration.leave(HEARTBEAT)).isCompletedWithValue(Farewell.HEARD);
        assertThat(cluster.epoch).isZero();
    }

    @Test
    void aBrokerThatNeverWasRegisteredHasNothingToTakeBack() {
        cluster.fault = call -> CompletableFuture.failedFuture(
                new NameServerException(Reason.OVERLOADED, "nothing was sent", false, List.of()));
        BrokerRegistration registration = begin();
        cluster.takeCalls();
        assertThat(registration.leave(HEARTBEAT)).isCompletedWithValue(Farewell.HEARD);
        assertThat(cluster.takeCalls()).isEmpty();
    }

    @Test
    void aClosedClientCannotUnregister() {
        BrokerRegistration registration = begin();
        cluster.fault = call ->
                CompletableFuture.failedFuture(new NameServerException(Reason.CLOSED, "closed", false, List.of()));
        assertThat(registration.leave(HEARTBEAT)).isCompletedWithValue(Farewell.MAYBE_UNHEARD);
    }

    private static ReportedTopic topic(String name, int queues) {
        return ReportedTopic.of(new TopicConfig(new TopicName(name), queues, queues, new Permission(6), 0));
    }
}
