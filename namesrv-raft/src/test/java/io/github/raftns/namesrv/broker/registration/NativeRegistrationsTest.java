package io.github.raftns.namesrv.broker.registration;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.request.CloseKind;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RecordedActivity;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.namesrv.testing.TestPeer;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.Extensions;
import io.github.raftns.rpc.message.HeartbeatRequest;
import io.github.raftns.rpc.message.QueryDataVersionRequest;
import io.github.raftns.rpc.message.ReadFreshness;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.UnregisterBrokerRequest;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.Ending;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests brokers that use the native client, which talks to one node at a time and names its registration epoch. */
class NativeRegistrationsTest {
    private static final Brokers BROKER = broker("b").with("t1", "t2");
    private static final Request HEARTBEAT = new HeartbeatRequest(
            BROKER.identity().cluster(),
            BROKER.identity().name(),
            BROKER.identity().address());
    private static final Request VERSION = new QueryDataVersionRequest(BROKER.identity(), BROKER.version());
    private static final Request UNREGISTER = new UnregisterBrokerRequest(BROKER.identity());
    private static final List<Request> ALL = List.of(HEARTBEAT, VERSION, UNREGISTER);

    private final TestNode node = new TestNode();

    @Test
    void theReplyToARegistrationNamesItsEpochAndTheNextHeartbeat() {
        node.register(broker("other"));

        assertThat(register(BROKER).extFields())
                .containsEntry(ExtensionFields.EPOCH, "2")
                .containsEntry(ExtensionFields.HEARTBEAT_INTERVAL, "5000");
        assertThat(register(BROKER).extFields()).as("a renewal").containsEntry(ExtensionFields.EPOCH, "2");
        assertThat(node.register(BROKER).answer().extFields())
                .as("stock's reply")
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "1, 0, 5000",
        "10000, 0, 5000",
        "20000, 0, 10000",
        "1000000, 0, 40000", // a third of the lease of a broker that announces no timeout
        "1, 9000, 3000",
        "100000, 30000, 10000",
        "1, 2, 1"
    })
    void theMoreBrokersTheLongerTheyAreAskedToWaitButNeverMoreThanAThirdOfTheirTimeout(
            int brokers, long timeoutMillis, long beatMillis) {
        assertThat(NativeHeartbeats.intervalMillis(brokers, timeoutMillis)).isEqualTo(beatMillis);
    }

    @Test
    void aHeartbeatRenewsTheRegistrationItNamesAndNoOther() {
        register(BROKER);

        assertThat(send(HEARTBEAT, 1)).satisfies(NativeRegistrationsTest::isHeard);
        assertThat(send(VERSION, 1)).satisfies(NativeRegistrationsTest::isHeard);
        assertThat(send(VERSION, 1).extFields()).containsEntry("changed", "false");
        node.activity.heard.clear();
        node.log.append(new UnregisterBroker(BROKER.identity(), new Epoch(1)));
        node.log.append(new RegisterBroker(BROKER.registration(), null, true, 0));

        for (Request request : ALL) {
            assertThat(send(request, 1).code()).isEqualTo(ResponseCode.UNKNOWN_EPOCH);
        }
        assertThat(node.activity.heard).isEmpty();
        assertThat(node.log.views().view().brokerCount()).isEqualTo(1);

        node.log.append(new UnregisterBroker(BROKER.identity(), new Epoch(3)));
        for (Request request : ALL) {
            assertThat(send(request, 3).code()).isEqualTo(ResponseCode.UNKNOWN_EPOCH);
        }
        assertThat(node.log.entries()).hasSize(4);
    }

    @Test
    void aNodeThatDoesNotShowTheRegistrationYetWaitsForItBeforeItSaysAnything() {
        node.barrier.pause();
        List<RecordedCall> calls = ALL.stream()
                .map(request -> node.ask(request, new TestPeer(), named(1)))
                .toList();
        assertThat(calls).noneMatch(RecordedCall::isAnswered);
        node.barrier.refuse("not in time");
        assertThat(calls).allSatisfy(call -> assertThat(call.answer().code()).isEqualTo(ResponseCode.BEHIND));

        node.barrier.pause();
        RecordedCall heartbeat = node.ask(HEARTBEAT, new TestPeer(), named(1));
        node.log.append(new RegisterBroker(BROKER.registration(), null, true, 0));
        node.barrier.resume();
        node.time.advance(Duration.ZERO);
        assertThat(heartbeat.answer()).satisfies(NativeRegistrationsTest::isHeard);
    }

    @Test
    void anUnregisterRemovesWhatItNamesByWhateverNodeItComes() {
        register(BROKER);

        assertThat(node.ask(UNREGISTER, new TestPeer(2), named(1)).answer().code())
                .isZero();

        assertThat(node.log.views().view().brokerCount()).isZero();
    }

    /**
     * After its node has died, the first heartbeat at another node is confirmed by the leader, as for a stock broker.
     */
    @Test
    void aBrokerThatMovesFromAnotherNodeIsConfirmedByTheLeaderOnce() {
        node.log.append(new RegisterBroker(BROKER.registration(), null, true, 0));
        node.leadership.publish(Nodes.follows(Nodes.N2, 1));
        RecordedCall first = node.ask(HEARTBEAT, named(1));
        assertThat(forwardedRequests())
                .containsExactly(new LeaderRequest.Confirm(BROKER.identity().key(), new Epoch(1)));
        leaderReplies(0, new Outcome.Unchanged(new LogIndex(1)));
        assertThat(first.answer()).satisfies(NativeRegistrationsTest::isHeard);

        assertThat(send(HEARTBEAT, 1)).satisfies(NativeRegistrationsTest::isHeard);
        assertThat(forwardedRequests()).hasSize(1);
    }

    @Test
    void aBrokerWhoseEpochTheLeaderRefusesGetsUnknownEpoch() {
        node.log.append(new RegisterBroker(BROKER.registration(), null, true, 0));
        node.leadership.publish(Nodes.follows(Nodes.N2, 1));
        List<RecordedCall> calls = List.of(node.ask(HEARTBEAT, named(1)), node.ask(VERSION, named(1)));
        leaderReplies(0, new Outcome.Refused(Refusal.STALE_EPOCH, "gone"));

        assertThat(calls).allSatisfy(call -> assertThat(call.answer().code()).isEqualTo(ResponseCode.UNKNOWN_EPOCH));
    }

    /** A stock broker waits; a native one has other nodes to ask. */
    @Test
    void aNodeWithoutALeaderSendsItElsewhereAtOnceAndRemembersThatItLives() {
        register(BROKER);
        node.leadership.publish(Nodes.noLeader(2));
        node.leaderAgeMillis = 1_001;
        node.activity.heard.clear();

        for (Request request : ALL) {
            assertThat(send(request, 1).code()).isEqualTo(ResponseCode.NOT_LEADER);
        }
        assertThat(register(BROKER).code()).isEqualTo(ResponseCode.NOT_LEADER);
        assertThat(node.activity.heard)
                .isNotEmpty()
                .containsOnly(BROKER.identity().key());
    }

    @Test
    void aPartOfTheTableIsAnUpdateOfTheRegistrationItNames() {
        register(BROKER);

        Response answer = update(BROKER.versioned(2).with("t3"), 1);

        assertThat(answer.extFields())
                .containsEntry(ExtensionFields.EPOCH, "1")
                .containsKey(ExtensionFields.HEARTBEAT_INTERVAL);
        assertThat(topics()).containsExactly("t1", "t2", "t3");
        assertThat(node.ask(new QueryDataVersionRequest(BROKER.identity(), Brokers.version(2)), named(1))
                        .answer()
                        .extFields())
                .containsEntry("changed", "false");
    }

    /** Some stock releases raise their data version without a change, and the nodes do not always store that. */
    @Test
    void theDataVersionOfANativeBrokerIsKeptHoweverOftenItMoves() {
        for (int version = 1; version < 10; version++) {
            register(BROKER.versioned(version));
            assertThat(node.ask(new QueryDataVersionRequest(BROKER.identity(), Brokers.version(version)), named(1))
                            .answer()
                            .extFields())
                    .containsEntry("changed", "false");
        }
    }

    /** The part has the two topics that every whole table has, and it is repeated, as after a lost reply. */
    @Test
    void aPartIsNeverTakenForTheWholeTableHoweverItLooks() {
        node.log.append(new ChangeSettings(
                new TreeMap<>(Map.of(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION, true)), false));
        register(BROKER.with("b", "c1", "t1"));
        Brokers part = BROKER.versioned(2).with("b", "c1", "t9");
        for (int time = 0; time < 4; time++) {
            assertThat(update(part, 2).code()).isZero();
        }

        assertThat(topics()).containsExactly("b", "c1", "t1", "t9");
    }

    @Test
    void anUpdateOfWhatHasGoneIsToldSoAndMakesNothing() {
        register(BROKER);
        node.log.append(new UnregisterBroker(BROKER.identity(), new Epoch(1)));
        assertThat(update(BROKER.versioned(2).with("t3"), 1).code()).isEqualTo(ResponseCode.UNKNOWN_EPOCH);
        assertThat(node.log.views().view().brokerCount()).isZero();

        // Another process registers the same table. Nothing differs, but the registration has a new epoch.
        node.log.append(new RegisterBroker(BROKER.registration(), null, true, 0));
        assertThat(update(BROKER, 1).code()).isEqualTo(ResponseCode.UNKNOWN_EPOCH);
    }

    /** It may have left this node for any reason, and sends heartbeats to another one within seconds. */
    @Test
    void theCloseOfANativeConnectionSaysNothingOfItsBroker() {
        register(BROKER);
        node.router.closed(node.peer, new Ending(true));
        TestPeer stock = new TestPeer(2);
        node.ask(TestNode.request(broker("s"), 0), stock);
        node.router.closed(stock, new Ending(true));

        assertThat(node.activity.closed)
                .containsExactly(
                        new RecordedActivity.Closed(1, CloseKind.IGNORED),
                        new RecordedActivity.Closed(2, CloseKind.COUNTED));
    }

    private Response register(Brokers broker) {
        return node.askExtended(TestNode.request(broker, 0)).answer();
    }

    private Response update(Brokers changes, long epoch) {
        return node.ask(TestNode.request(changes, 0), named(epoch)).answer();
    }

    private Response send(Request request, long epoch) {
        return node.ask(request, named(epoch)).answer();
    }

    private static Extensions named(long epoch) {
        return new Extensions(ReadFreshness.LOCAL, null, new Epoch(epoch), null);
    }

    private static void isHeard(Response response) {
        assertThat(response.code()).isZero();
        assertThat(response.extFields()).containsEntry(ExtensionFields.HEARTBEAT_INTERVAL, "5000");
    }

    private List<String> topics() {
        return node.log.views().view().topicsOf(BROKER.identity().name()).names().stream()
                .map(TopicName::value)
                .toList();
    }

    private List<LeaderRequest> forwardedRequests() {
        return node.forwarder.forwarded().stream()
                .map(forwarded -> forwarded.intent())
                .toList();
    }

    private void leaderReplies(int number, Outcome outcome) {
        node.forwarder.forwarded().get(number).word().complete(outcome);
    }
}
