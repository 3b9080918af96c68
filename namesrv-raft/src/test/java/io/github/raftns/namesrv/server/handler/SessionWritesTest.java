package io.github.raftns.namesrv.server.handler;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.CloseSession;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.OpenSession;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.ChangePermissionRequest;
import io.github.raftns.rpc.message.DeleteKvRequest;
import io.github.raftns.rpc.message.DeleteTopicRequest;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.PutKvRequest;
import io.github.raftns.rpc.message.RegisterTopicRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.RouteQueues;
import io.github.raftns.rpc.message.SequencedRequest;
import io.github.raftns.rpc.message.WriteRequest;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.WriteNumber;
import io.github.raftns.rpc.wire.SessionClose;
import io.github.raftns.rpc.wire.SessionOpened;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SessionWritesTest {
    private static final KvKey ITEM = new KvKey(new KvNamespace("NS"), "k");

    private final TestNode node = new TestNode();

    @Test
    void anOpenedSessionIsNamedByItsEntryAndItsLimitsAreTold() throws InvalidProtocolBufferException {
        node.register(broker("b"));

        Response answer = node.ask(new NativeRequest(RequestCode.OPEN_SESSION, EncodedBody.EMPTY))
                .answer();

        assertThat(SessionOpened.parseFrom(answer.body().buffer()))
                .isEqualTo(SessionOpened.newBuilder()
                        .setSession(2)
                        .setWindow(32)
                        .setIdleMillis(600_000)
                        .build());
        assertThat(node.log.entries().get(1)).isEqualTo(new OpenSession());
    }

    @Test
    void everyKindOfWriteIsAppliedOnceAndItsRepeatAnsweredAlike() {
        node.register(broker("b").with("t1", "t2"));
        SessionId session = open();
        List<WriteRequest> writes = List.of(
                put("v"),
                new DeleteKvRequest(ITEM),
                new ChangePermissionRequest(new BrokerName("b"), false),
                new ChangePermissionRequest(new BrokerName("b"), true),
                topic("t3", "b"),
                new DeleteTopicRequest(new TopicName("t3"), null));
        long sequence = 0;
        for (WriteRequest write : writes) {
            WriteNumber number = new WriteNumber(session, ++sequence, 1);
            Response first = answer(number, write);
            int entries = node.log.entries().size();

            assertThat(first.code()).as(write.toString()).isZero();
            assertThat(last())
                    .isInstanceOfSatisfying(
                            SequencedWrite.class,
                            entry -> assertThat(entry.number()).isEqualTo(number));
            assertThat(answer(number, write)).as(write.toString()).isEqualTo(first);
            assertThat(node.log.entries()).hasSize(entries);
        }
    }

    @Test
    void aRepeatDoesNotUndoWhatOthersWroteAndIsStampedWithWhatMayBeRead() {
        SessionId session = open();
        answer(first(session), put("v"));
        node.ask(put("of somebody else"));

        Response repeated =
                node.askExtended(new SequencedRequest(first(session), put("v"))).answer();

        assertThat(repeated.code()).isZero();
        assertThat(repeated.extFields()).containsEntry("raftnsIndex", "3");
        assertThat(item()).isEqualTo("of somebody else");
    }

    /** Without the entry, a late repeat of the write would undo what was written since. */
    @Test
    void aWriteThatChangesNothingIsAnEntryAllTheSame() {
        SessionId session = open();
        node.ask(put("v"));
        assertThat(answer(first(session), put("v")).code()).isZero();
        assertThat(node.log.entries()).hasSize(3);

        node.ask(put("of somebody else"));
        answer(first(session), put("v"));

        assertThat(item()).isEqualTo("of somebody else");
    }

    @Test
    void aWriteOfNobodysSessionStillIsOneEntryForAllNodes() {
        SessionId session = open();
        answer(first(session), put("v"));

        for (int arrival = 0; arrival < 3; arrival++) {
            assertThat(node.ask(put("v")).answer().code()).isZero();
        }

        assertThat(node.log.entries()).hasSize(2);
    }

    @Test
    void twoArrivalsAtOnceAreTwoEntriesWithOneEffect() {
        SessionId session = open();
        node.log.pause();
        RecordedCall one = node.ask(new SequencedRequest(first(session), put("v")));
        node.log.append(new PutKv(ITEM, new KvValue("of somebody else")));
        RecordedCall other = node.ask(new SequencedRequest(first(session), put("v")));
        assertThat(node.log.waiting()).isEqualTo(2);

        node.log.resume();

        assertThat(one.answer()).isEqualTo(other.answer()).isEqualTo(Response.ok());
        assertThat(node.log.entries()).hasSize(4);
        assertThat(item()).isEqualTo("v");
    }

    @Test
    void aWipeInASessionShowsTheLeadersTimeAndItsRepeatTheFirstCount() {
        node.register(broker("b").with("t1", "t2"));
        SessionId session = open();
        ChangePermissionRequest wipe = new ChangePermissionRequest(new BrokerName("b"), false);
        answer(first(session), wipe);
        node.register(broker("b").versioned(2).with("t1", "t2", "t3"));

        assertThat(answer(first(session), wipe).extFields()).isEqualTo(Map.of("wipeTopicCount", "2"));
        assertThat(node.log.entries().get(2))
                .isEqualTo(new SequencedWrite(
                        first(session), new ChangePermission(new BrokerName("b"), false, node.time.millis())));
    }

    @Test
    void aNodeThatKnowsTheResultSaysItWithoutALeader() {
        SessionId session = open();
        answer(first(session), put("v"));
        node.leadership.publish(Nodes.noLeader(2));

        assertThat(answer(first(session), put("v")).code()).isZero();
        assertThat(answer(new WriteNumber(session, 2, 2), put("w")).code()).isEqualTo(ResponseCode.NOT_LEADER);
        assertThat(item()).isEqualTo("v");
    }

    @Test
    void aFollowerSendsAWriteWithItsNumberToTheLeaderAgainAndAgain() {
        node.leadership.publish(Nodes.follows(Nodes.N2, 2));
        WriteNumber number = new WriteNumber(new SessionId(50), 4, 3);
        RecordedCall call = node.ask(new SequencedRequest(number, put("v")));
        node.forwarder.forwarded().get(0).word().complete(new Outcome.Unknown("connection lost"));
        node.time.advance(Duration.ofMillis(100));

        assertThat(node.forwarder.forwarded()).hasSize(2);
        assertThat(node.forwarder.forwarded().get(1).intent())
                .isEqualTo(node.forwarder.forwarded().get(0).intent());
        node.forwarder.forwarded().get(1).word().complete(new Outcome.Applied(new LogIndex(60), 1));
        assertThat(call.answer()).isEqualTo(Response.ok());
    }

    @Test
    void anUnknownOutcomeIsToldByACodeOfItsOwn() {
        node.leadership.publish(Nodes.follows(Nodes.N2, 2));
        RecordedCall call = node.ask(new SequencedRequest(new WriteNumber(new SessionId(50), 1, 1), put("v")));

        node.time.advance(Duration.ofMillis(2_500));

        assertThat(call.answer().code()).isEqualTo(ResponseCode.OUTCOME_UNKNOWN);
    }

    @Test
    void aRefusedWriteIsRefusedAgainWhateverBecamePossible() {
        SessionId session = open();
        Response refused = answer(first(session), topic("t", "b"));
        node.register(broker("b"));

        assertThat(refused.code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
        assertThat(refused.remark()).endsWith("no broker named b is registered");
        assertThat(answer(first(session), topic("t", "b"))).isEqualTo(refused);
        assertThat(answer(new WriteNumber(session, 2, 2), topic("t", "b")).code())
                .isZero();
    }

    @Test
    void aWriteThatComesTooLateHasExpired() {
        SessionId session = open();
        answer(new WriteNumber(session, 2, 2), put("v"));
        int entries = node.log.entries().size();

        assertExpired(first(session));
        close(session);
        assertExpired(new WriteNumber(session, 2, 2));
        assertThat(node.log.entries()).hasSize(entries + 1);
        assertExpired(new WriteNumber(new SessionId(1_000), 1, 1)); // this node might only lag behind that session
        assertThat(item()).isEqualTo("v");
    }

    private void assertExpired(WriteNumber number) {
        assertThat(answer(number, put("late")).code()).isEqualTo(ResponseCode.SESSION_EXPIRED);
    }

    @Test
    void aSessionMayBeClosedTwice() {
        SessionId session = open();

        assertThat(close(session)).isEqualTo(Response.ok());
        assertThat(close(session)).isEqualTo(Response.ok());

        assertThat(node.log.entries()).containsExactly(new OpenSession(), new CloseSession(session));
    }

    @Test
    void aCloseThatNamesNoSessionIsToldSo() {
        Response answer = node.ask(new NativeRequest(RequestCode.CLOSE_SESSION, EncodedBody.EMPTY))
                .answer();

        assertThat(answer)
                .isEqualTo(
                        Response.error(
                                ResponseCode.SYSTEM_ERROR,
                                "the body of a request to close a write session (29011) is not readable: session 0 is not 1 or more"));
    }

    private SessionId open() {
        Outcome.Applied opened = (Outcome.Applied) node.log.append(new OpenSession());
        return new SessionId(opened.index().value());
    }

    private Response close(SessionId session) {
        SessionClose body =
                SessionClose.newBuilder().setSession(session.index()).build();
        return node.ask(new NativeRequest(RequestCode.CLOSE_SESSION, EncodedBody.owning(body.toByteArray())))
                .answer();
    }

    private static WriteNumber first(SessionId session) {
        return new WriteNumber(session, 1, 1);
    }

    private Response answer(WriteNumber number, WriteRequest write) {
        return node.ask(new SequencedRequest(number, write)).answer();
    }

    private Command last() {
        return node.log.entries().get(node.log.entries().size() - 1);
    }

    private String item() {
        return node.log.views().view().configuration().value(ITEM).text();
    }

    private static PutKvRequest put(String value) {
        return new PutKvRequest(ITEM, new KvValue(value));
    }

    private static RegisterTopicRequest topic(String topic, String broker) {
        RouteQueues queues = new RouteQueues(new BrokerName(broker), 3, 3, new Permission(6), 0);
        return new RegisterTopicRequest(new TopicName(topic), List.of(queues));
    }
}
