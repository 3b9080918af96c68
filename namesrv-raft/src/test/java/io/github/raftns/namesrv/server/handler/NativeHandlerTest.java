package io.github.raftns.namesrv.server.handler;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.request.health.NodeCondition;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.testing.Nodes;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.BucketReply;
import io.github.raftns.rpc.wire.BucketRequest;
import io.github.raftns.rpc.wire.CompareReply;
import io.github.raftns.rpc.wire.DigestReply;
import io.github.raftns.rpc.wire.DigestRequest;
import io.github.raftns.rpc.wire.KvNamespaces;
import io.github.raftns.rpc.wire.NodeMember;
import io.github.raftns.rpc.wire.NodeStatus;
import io.github.raftns.rpc.wire.RecountReply;
import io.github.raftns.rpc.wire.RecountRequest;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.RowDigest;
import io.github.raftns.rpc.wire.WriteMask;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class NativeHandlerTest {
    private final TestNode node = new TestNode();

    @Test
    void theStatusSaysWhatTheNodeIsAndHowFarItIs() throws InvalidProtocolBufferException {
        node.register(broker("b").with("t1", "t2"));
        node.leadership.publish(Nodes.follows(Nodes.N2, 7));
        node.leaderAgeMillis = 33;

        NodeStatus status = ask(RequestCode.NODE_STATUS, NodeStatus.parser());

        assertThat(status.getMembersList()).extracting(NodeMember::getNodeId).containsExactly("n1", "n2", "n3");
        assertThat(status.toBuilder().clearMembers().build())
                .isEqualTo(NodeStatus.newBuilder()
                        .setClusterId(TestNode.HISTORY.id().toString())
                        .setConfiguredClusterId("test")
                        .setControllerPort(0)
                        .setNodeId("n1")
                        .setRemotingAddress("127.0.0.1:9877")
                        .setRaftAddress("127.0.0.1:8877")
                        .setRole("FOLLOWER")
                        .setTerm(7)
                        .setLeaderId("n2")
                        .setAppliedIndex(1)
                        .setDigest(node.log.views().view().at().digest().toString())
                        .setLeaderAgeMillis(33)
                        .setBrokers(1)
                        .setTopics(2)
                        .setProcessId(42)
                        .setVersion("1.0")
                        .setReady(true)
                        .build());
    }

    @Test
    void theDigestOfAnIndexComesWithTheRangeThatIsKnown() throws InvalidProtocolBufferException {
        DigestReply known = DigestReply.parseFrom(ask(
                        RequestCode.DIGEST_AT,
                        DigestRequest.newBuilder().setIndex(5).build())
                .buffer());
        DigestReply unknown = DigestReply.parseFrom(ask(
                        RequestCode.DIGEST_AT,
                        DigestRequest.newBuilder().setIndex(99).build())
                .buffer());

        assertThat(known)
                .isEqualTo(DigestReply.newBuilder()
                        .setKnown(true)
                        .setDigest("d5")
                        .setOldestIndex(3)
                        .setNewestIndex(9)
                        .build());
        assertThat(unknown)
                .isEqualTo(DigestReply.newBuilder()
                        .setOldestIndex(3)
                        .setNewestIndex(9)
                        .build());
    }

    @Test
    void theBrokerTableShowsEpochsLeasesAndMasks() throws InvalidProtocolBufferException {
        node.core.start();
        node.register(broker("b").with("t1").timeout(10_000).zone("z"));
        node.log.append(new ChangePermission(new BrokerName("b"), false, 777));
        node.time.advance(Duration.ofSeconds(2));

        RegisteredBrokers table = ask(RequestCode.BROKER_TABLE, RegisteredBrokers.parser());

        assertThat(table.getIndex()).isEqualTo(2);
        assertThat(table.getBrokersList())
                .containsExactly(BrokerRow.newBuilder()
                        .setCluster("c1")
                        .setName("b")
                        .setId(0)
                        .setAddress("b-0:10911")
                        .setEpoch(1)
                        .setDataTimestamp(1_700_000_000_000L)
                        .setDataCounter(1)
                        .setHaAddress("b-0:10912")
                        .setHeartbeatTimeoutMillis(10_000)
                        .setZone("z")
                        .setTopics(1)
                        .setLeaseLeftMillis(8_500)
                        .setHeardAgeMillis(2_000)
                        .setHeardBy("n1")
                        .setMaskSinceMillis(777)
                        .setNoFenceReason("its address has not answered a probe yet")
                        .build());
        assertThat(table.getMasksList())
                .containsExactly(WriteMask.newBuilder()
                        .setBrokerName("b")
                        .setSinceMillis(777)
                        .build());
        assertThat(node.log.views().view().maskCount()).isEqualTo(1);
    }

    @Test
    void theBrokerTableShowsTheTimeAndCauseOfAFence() throws InvalidProtocolBufferException {
        node.register(broker("b"));
        node.register(broker("c"));
        ReplicaRecord replica =
                node.log.views().view().group(new BrokerName("b")).replicas().get(BrokerId.MASTER);
        node.log.append(new FenceBroker(
                replica.key(), replica.epoch(), node.log.term(), FenceCause.SEEMS_GONE, 1_700_000_000_123L));

        RegisteredBrokers table = ask(RequestCode.BROKER_TABLE, RegisteredBrokers.parser());

        assertThat(table.getBrokers(0).getFenced()).isTrue();
        assertThat(table.getBrokers(0).getFencedSinceMillis()).isEqualTo(1_700_000_000_123L);
        assertThat(table.getBrokers(0).getFenceCause()).isEqualTo("channel-silent");
        assertThat(table.getBrokers(1).getFenced()).isFalse();
        assertThat(table.getBrokers(1).getFenceCause()).isEmpty();
    }

    @Test
    void theNamespacesOfTheKeyValueConfigurationAreListed() throws InvalidProtocolBufferException {
        node.log.append(new PutKv(new KvKey(new KvNamespace("z"), "k"), new KvValue("1")));
        node.log.append(new PutKv(new KvKey(KvNamespace.ORDER_TOPIC_CONFIG, "t"), new KvValue("b:4")));

        KvNamespaces namespaces = ask(RequestCode.KV_NAMESPACES, KvNamespaces.parser());

        assertThat(namespaces.getIndex()).isEqualTo(2);
        assertThat(namespaces.getNamesList()).containsExactly("ORDER_TOPIC_CONFIG", "z");
    }

    @Test
    void aMarkGoesThroughTheLogAndItsIndexIsAnswered() throws InvalidProtocolBufferException {
        node.register(broker("b"));

        CompareReply reply = ask(RequestCode.COMPARE_STATE, CompareReply.parser());

        assertThat(reply.getIndex()).isEqualTo(2);
        assertThat(node.log.entries().get(1)).isEqualTo(new CompareState());
    }

    @Test
    void aMarkOnAFollowerGoesToTheLeader() {
        node.leadership.publish(Nodes.follows(Nodes.N2, 2));
        RecordedCall call = node.ask(new NativeRequest(RequestCode.COMPARE_STATE, EncodedBody.EMPTY));
        node.forwarder.forwarded().get(0).word().complete(new Outcome.Applied(new LogIndex(9), 0));

        assertThat(call.answer().code()).isZero();
    }

    @Test
    void withoutALeaderAMarkIsToldSoAtOnce() {
        node.leadership.publish(Nodes.noLeader(2));

        Response answer = node.askExtended(new NativeRequest(RequestCode.COMPARE_STATE, EncodedBody.EMPTY))
                .answer();

        assertThat(answer.code()).isEqualTo(ResponseCode.NOT_LEADER);
        assertThat(answer.extFields()).containsEntry("raftnsNode", "n1");
    }

    @Test
    void aLeaderThatTakesNothingIsNotLeaderInTheEnd() {
        node.leadership.publish(Nodes.follows(Nodes.N2, 2));
        RecordedCall call = node.ask(new NativeRequest(RequestCode.COMPARE_STATE, EncodedBody.EMPTY));
        node.forwarder.forwarded().get(0).word().complete(new Outcome.NotLeader("n3"));
        node.leadership.publish(Nodes.noLeader(3));
        assertThat(call.isAnswered()).isFalse();
        node.time.advance(Duration.ofSeconds(5));

        assertThat(call.answer())
                .isEqualTo(Response.error(
                        ResponseCode.NOT_LEADER,
                        "this node does not lead and n3 did not take the change, nothing was changed"));
    }

    @Test
    void aRecountIsDoneOnAWorkerAndAnsweredFromTheAudit() throws InvalidProtocolBufferException {
        node.workers.pause();
        RecordedCall call = node.ask(new NativeRequest(
                RequestCode.RECOUNT,
                EncodedBody.owning(
                        RecountRequest.newBuilder().setIndex(5).build().toByteArray())));
        assertThat(call.isAnswered()).isFalse();
        node.workers.resume();

        assertThat(RecountReply.parseFrom(call.answer().body().buffer()))
                .isEqualTo(RecountReply.newBuilder()
                        .setKnown(true)
                        .setRunningDigest("d5")
                        .setRowsDigest("r5")
                        .setViewDigest("v5")
                        .addRowBuckets("r0")
                        .addRowBuckets("r1")
                        .addViewBuckets("v0")
                        .build());
        assertThat(RecountReply.parseFrom(ask(
                                RequestCode.RECOUNT,
                                RecountRequest.newBuilder().setIndex(6).build())
                        .buffer()))
                .isEqualTo(RecountReply.getDefaultInstance());
    }

    @Test
    void recountsLeaveAWorkerToOthers() {
        node.workers.pause();
        RecordedCall first = node.ask(new NativeRequest(RequestCode.RECOUNT, EncodedBody.EMPTY));
        assertThat(node.ask(new NativeRequest(RequestCode.RECOUNT_BUCKET, EncodedBody.EMPTY))
                        .answer())
                .isEqualTo(OutcomeReply.overloaded());
        assertThat(node.ask(new NativeRequest(RequestCode.NODE_STATUS, EncodedBody.EMPTY))
                        .answer()
                        .code())
                .isZero();

        node.workers.resume();
        assertThat(first.answer().code()).isZero();
        assertThat(node.ask(new NativeRequest(RequestCode.RECOUNT, EncodedBody.EMPTY))
                        .answer()
                        .code())
                .isZero();
    }

    @Test
    void aBucketListsItsRows() throws InvalidProtocolBufferException {
        BucketReply reply = BucketReply.parseFrom(ask(
                        RequestCode.RECOUNT_BUCKET,
                        BucketRequest.newBuilder().setIndex(5).setBucket(17).build())
                .buffer());

        assertThat(reply)
                .isEqualTo(BucketReply.newBuilder()
                        .setKnown(true)
                        .addRows(RowDigest.newBuilder().setKey("topic/b/t").setDigest("d17"))
                        .addViewRows(RowDigest.newBuilder().setKey("topic/b/u").setDigest("e"))
                        .build());
    }

    @Test
    void anUnreadableBodyIsToldSo() {
        Response answer = node.ask(new NativeRequest(RequestCode.DIGEST_AT, EncodedBody.owning(new byte[] {8, -1, -1})))
                .answer();

        assertThat(answer.code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
        assertThat(answer.remark()).startsWith("the body of a request to verify the state (29002) is not readable");
    }

    @Test
    void aNativeCodeOfALaterReleaseIsNotSupported() {
        assertThat(node.ask(new NativeRequest(29_099, EncodedBody.EMPTY)).answer())
                .isEqualTo(FrameworkReplies.notSupported(29_099));
    }

    @Test
    void aFullAdmissionLimitAndFullWorkersAreBusyAndEveryEndGivesThePermitBack() {
        TestNode small = new TestNode(new AdmissionLimits(1, 1, 1, 1, 1, 1));
        small.ask(new NativeRequest(29_099, EncodedBody.EMPTY));
        small.ask(new NativeRequest(RequestCode.DIGEST_AT, EncodedBody.owning(new byte[] {8, -1, -1})));
        small.workers.full(true);
        assertThat(small.ask(new NativeRequest(RequestCode.BROKER_TABLE, EncodedBody.EMPTY))
                        .answer())
                .isEqualTo(OutcomeReply.overloaded());
        small.workers.full(false);
        small.workers.pause();
        small.ask(new NativeRequest(RequestCode.BROKER_TABLE, EncodedBody.EMPTY));

        assertThat(small.ask(new NativeRequest(RequestCode.DIGEST_AT, EncodedBody.EMPTY))
                        .answer())
                .isEqualTo(OutcomeReply.overloaded());
        assertThat(small.ask(new NativeRequest(RequestCode.NODE_STATUS, EncodedBody.EMPTY))
                        .answer()
                        .code())
                .as("the status of a busy node")
                .isZero();

        small.workers.resume();
        assertThat(small.ask(new NativeRequest(RequestCode.DIGEST_AT, EncodedBody.EMPTY))
                        .answer()
                        .code())
                .isZero();
    }

    @Test
    void theStatusSaysWhatIsWrongAndWhetherClientsMayCome() throws InvalidProtocolBufferException {
        node.condition = new NodeCondition(
                false, false, List.of("apply has been stuck for 7000 ms"), List.of(), NodeCondition.Security.NONE);
        NodeStatus status = ask(RequestCode.NODE_STATUS, NodeStatus.parser());
        assertThat(status.getReady()).isFalse();
        assertThat(status.getTroublesList()).containsExactly("apply has been stuck for 7000 ms");
    }

    private <M> M ask(int code, Parser<M> parser) throws InvalidProtocolBufferException {
        Response answer = node.ask(new NativeRequest(code, EncodedBody.EMPTY)).answer();
        assertThat(answer.code()).isZero();
        return parser.parseFrom(answer.body().buffer());
    }

    private EncodedBody ask(int code, MessageLite body) {
        Response answer = node.ask(new NativeRequest(code, EncodedBody.owning(body.toByteArray())))
                .answer();
        assertThat(answer.code()).isZero();
        return answer.body();
    }
}
