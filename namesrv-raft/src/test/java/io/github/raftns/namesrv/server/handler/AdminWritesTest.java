package io.github.raftns.namesrv.server.handler;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.ChangePermissionRequest;
import io.github.raftns.rpc.message.DeleteKvRequest;
import io.github.raftns.rpc.message.DeleteTopicRequest;
import io.github.raftns.rpc.message.GetKvRequest;
import io.github.raftns.rpc.message.ListKvRequest;
import io.github.raftns.rpc.message.PutKvRequest;
import io.github.raftns.rpc.message.RegisterTopicRequest;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.TopicName;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AdminWritesTest {
    private static final KvNamespace SPACE = new KvNamespace("NS");
    private static final KvKey ITEM = new KvKey(SPACE, "k");

    private final TestNode node = new TestNode();

    @Test
    void anItemThatWasPutIsReadAndListed() {
        assertThat(answer(new PutKvRequest(ITEM, new KvValue("v")))).isEqualTo(Response.ok());

        assertThat(answer(new GetKvRequest(ITEM))).isEqualTo(Response.ok(fields("value", "v"), EncodedBody.EMPTY));
        assertThat(answer(new ListKvRequest(SPACE))).isEqualTo(Response.ok(body("{\"table\":{\"k\":\"v\"}}")));
    }

    @Test
    void aMissingKvItemGetsStocksReply() {
        assertThat(answer(new GetKvRequest(ITEM)))
                .isEqualTo(new Response(
                        ResponseCode.QUERY_NOT_FOUND,
                        "No config item, Namespace: NS Key: k",
                        new TreeMap<>(),
                        EncodedBody.EMPTY));
        assertThat(answer(new ListKvRequest(SPACE)))
                .isEqualTo(Response.error(ResponseCode.QUERY_NOT_FOUND, "No config item, Namespace: NS"));
    }

    @Test
    void aDeletedItemIsGoneAndItsNamespaceIsStillKnown() {
        answer(new PutKvRequest(ITEM, new KvValue("v")));

        assertThat(answer(new DeleteKvRequest(ITEM))).isEqualTo(Response.ok());

        assertThat(answer(new GetKvRequest(ITEM)).code()).isEqualTo(ResponseCode.QUERY_NOT_FOUND);
        assertThat(answer(new ListKvRequest(SPACE))).isEqualTo(Response.ok(body("{\"table\":{}}")));
    }

    @Test
    void deletingAnItemThatNeverWasSucceedsAndMakesNoNamespace() {
        assertThat(answer(new DeleteKvRequest(ITEM))).isEqualTo(Response.ok());
        assertThat(answer(new ListKvRequest(SPACE)).code()).isEqualTo(ResponseCode.QUERY_NOT_FOUND);
    }

    @Test
    void everyArrivalOfAWipeIsAnsweredWithTheFullCount() {
        node.register(broker("b").with("t1", "t2", "t3"));

        for (int arrival = 0; arrival < 3; arrival++) {
            assertThat(answer(wipe("b"))).isEqualTo(Response.ok(fields("wipeTopicCount", "3"), EncodedBody.EMPTY));
        }
        SortedMap<String, String> wiped = node.log.rows();
        for (int arrival = 0; arrival < 3; arrival++) {
            assertThat(answer(add("b"))).isEqualTo(Response.ok(fields("addTopicCount", "3"), EncodedBody.EMPTY));
        }

        assertThat(wiped).hasToString(wiped.toString()).isNotEqualTo(node.log.rows());
        assertThat(node.log.views().view().group(new BrokerName("b")).isMasked())
                .isFalse();
    }

    @Test
    void permissionOfAnUnknownNameChangesNoTopic() {
        assertThat(answer(wipe("b"))).isEqualTo(Response.ok(fields("wipeTopicCount", "0"), EncodedBody.EMPTY));
        assertThat(answer(add("b"))).isEqualTo(Response.ok(fields("addTopicCount", "0"), EncodedBody.EMPTY));
        assertThat(node.log.rows()).containsOnlyKeys("membership");
    }

    @Test
    void aMaskShowsTheLeadersTime() {
        node.register(broker("b").with("t"));
        answer(wipe("b"));

        assertThat(node.log.entries().get(1))
                .isEqualTo(new ChangePermission(new BrokerName("b"), false, node.time.millis()));
        assertThat(node.time.millis()).isNotZero();
    }

    @Test
    void eachCommandThatArrivesForEveryNodeIsOneEntry() {
        node.register(broker("b").with("t1", "t2"));
        List<Request> commands = List.of(
                new PutKvRequest(ITEM, new KvValue("v")),
                new DeleteKvRequest(ITEM),
                wipe("b"),
                add("b"),
                new RegisterTopicRequest(new TopicName("t3"), List.of(queues("b", 3))),
                new DeleteTopicRequest(new TopicName("t3"), null));
        for (Request command : commands) {
            int before = node.log.entries().size();
            for (int arrival = 0; arrival < 3; arrival++) {
                assertThat(answer(command).code()).isZero();
            }
            assertThat(node.log.entries()).as(command.toString()).hasSize(before + 1);
        }
    }

    @Test
    void aNodeThatNoMajorityConfirmsDoesNotSayWhatItsStateSays() {
        answer(new PutKvRequest(ITEM, new KvValue("v")));
        node.barrier.loseMajority();
        RecordedCall call = node.ask(new PutKvRequest(ITEM, new KvValue("v")));
        assertThat(call.isAnswered()).isFalse();

        node.time.advance(Duration.ofSeconds(3));

        assertThat(call.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        assertThat(node.barrier.asked()).isGreaterThan(1);
        assertThat(node.log.entries()).hasSize(1);
    }

    @Test
    void aPutOverwritesAValueThatChangedDuringTheReadIndex() {
        answer(new PutKvRequest(ITEM, new KvValue("v")));
        node.barrier.meanwhile(() -> node.log.append(new PutKv(ITEM, new KvValue("other"))));

        assertThat(answer(new PutKvRequest(ITEM, new KvValue("v")))).isEqualTo(Response.ok());

        assertThat(answer(new GetKvRequest(ITEM)).extFields()).isEqualTo(Map.of("value", "v"));
        assertThat(node.log.entries()).hasSize(3);
    }

    @Test
    void aFollowerAnswersWithTheLeadersCount() {
        node.leadership.publish(Nodes.follows(Nodes.N2, 2));
        RecordedCall call = node.ask(wipe("b"));
        assertThat(call.isAnswered()).isFalse();

        node.forwarder.forwarded().get(0).word().complete(new Outcome.Applied(new LogIndex(2), 7));

        assertThat(call.answer().extFields()).isEqualTo(Map.of("wipeTopicCount", "7"));
    }

    @Test
    void aDeletionSucceedsWhateverItFinds() {
        node.register(broker("b").with("t"));

        assertThat(answer(new DeleteTopicRequest(new TopicName("none"), null))).isEqualTo(Response.ok());
        assertThat(answer(new DeleteTopicRequest(new TopicName("t"), new ClusterName("other"))))
                .isEqualTo(Response.ok());
        assertThat(topics("b")).isEqualTo(1);
        assertThat(answer(new DeleteTopicRequest(new TopicName("t"), new ClusterName("c1"))))
                .isEqualTo(Response.ok());
        assertThat(topics("b")).isZero();
    }

    @Test
    void aTopicIsPutOnRegisteredNames() {
        node.register(broker("a"));
        node.register(broker("b"));

        assertThat(answer(new RegisterTopicRequest(new TopicName("t"), List.of(queues("a", 3), queues("b", 5)))))
                .isEqualTo(Response.ok());

        assertThat(node.log.views().view().topic(new BrokerName("b"), new TopicName("t")))
                .isEqualTo(Brokers.topic("t", 5));
        assertThat(topics("a")).isEqualTo(1);
    }

    @Test
    void aTopicOnAnUnknownNameIsPutNowhereAndTheNameIsTold() {
        node.register(broker("a"));

        Response answer =
                answer(new RegisterTopicRequest(new TopicName("t"), List.of(queues("a", 3), queues("nobody", 3))));

        assertThat(answer.code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
        assertThat(answer.remark()).contains("no broker named nobody is registered");
        assertThat(topics("a")).isZero();
    }

    @Test
    void aTopicOnNothingIsDoneWithoutAnEntry() {
        assertThat(answer(new RegisterTopicRequest(new TopicName("t"), List.of())))
                .isEqualTo(Response.ok());
        assertThat(node.log.entries()).isEmpty();
    }

    @Test
    void anUnknownOutcomeIsToldSoAndTheSenderMayAskAgain() {
        node.register(broker("b").with("t"));
        node.log.answerNextWith(new Outcome.Unknown("leadership was lost"));

        Response answer = answer(wipe("b"));

        assertThat(answer.code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        assertThat(answer.remark()).startsWith("outcome unknown").contains("leadership was lost");
        assertThat(answer(wipe("b")).code()).isZero();
    }

    @Test
    void withoutALeaderAWriteWaitsAndIsThenAnsweredBusy() {
        node.leadership.publish(Nodes.noLeader(2));
        RecordedCall call = node.ask(new PutKvRequest(ITEM, new KvValue("v")));
        assertThat(call.isAnswered()).isFalse();

        node.time.advance(Duration.ofMillis(2_500));

        assertThat(call.answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        assertThat(node.log.entries()).isEmpty();
    }

    @Test
    void aFullAdmissionLimitIsBusyAtOnceAndReadsGoOn() {
        TestNode small = new TestNode(new AdmissionLimits(8, 1 << 20, 1, 1, 1, 1));
        small.log.pause();
        RecordedCall first = small.ask(new PutKvRequest(ITEM, new KvValue("v")));

        assertThat(small.ask(new DeleteKvRequest(ITEM)).answer()).isEqualTo(OutcomeReply.overloaded());
        assertThat(small.ask(new GetKvRequest(ITEM)).answer().code()).isEqualTo(ResponseCode.QUERY_NOT_FOUND);

        small.log.resume();
        assertThat(first.answer()).isEqualTo(Response.ok());
        assertThat(small.ask(new DeleteKvRequest(ITEM)).answer()).isEqualTo(Response.ok());
    }

    private Response answer(Request request) {
        return node.ask(request).answer();
    }

    private int topics(String broker) {
        return node.log.views().view().group(new BrokerName(broker)).topicCount();
    }

    private static RouteQueues queues(String broker, int queues) {
        return new RouteQueues(new BrokerName(broker), queues, queues, new Permission(6), 0);
    }

    private static Request wipe(String broker) {
        return new ChangePermissionRequest(new BrokerName(broker), false);
    }

    private static Request add(String broker) {
        return new ChangePermissionRequest(new BrokerName(broker), true);
    }

    private static SortedMap<String, String> fields(String name, String value) {
        return new TreeMap<>(Map.of(name, value));
    }

    private static EncodedBody body(String json) {
        return EncodedBody.owning(json.getBytes(StandardCharsets.UTF_8));
    }
}
