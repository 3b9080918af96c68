package io.github.raftns.namesrv.server.handler;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.request.admission.AdmissionLimits;
import io.github.raftns.namesrv.testing.RecordedCall;
import io.github.raftns.namesrv.testing.TestNode;
import io.github.raftns.rpc.message.ClusterInfoRequest;
import io.github.raftns.rpc.message.ClusterTopicsRequest;
import io.github.raftns.rpc.message.Extensions;
import io.github.raftns.rpc.message.GetKvRequest;
import io.github.raftns.rpc.message.ListKvRequest;
import io.github.raftns.rpc.message.LookupRouteRequest;
import io.github.raftns.rpc.message.MemberGroupRequest;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.ReadFreshness;
import io.github.raftns.rpc.message.Request;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.message.SystemTopicsRequest;
import io.github.raftns.rpc.message.TopicListRequest;
import io.github.raftns.rpc.message.UnitTopicsRequest;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FreshReadsTest {
    private static final Duration WAIT_LIMIT = Duration.ofMillis(300);
    private static final Request LOOKUP = new LookupRouteRequest(new TopicName("t1"), true, null);

    private final TestNode node = new TestNode();

    static Stream<Request> reads() {
        return Stream.of(
                LOOKUP,
                new ClusterInfoRequest(),
                new TopicListRequest(),
                new MemberGroupRequest(new ClusterName("c1"), new BrokerName("b")),
                new GetKvRequest(new KvKey(new KvNamespace("n"), "k")),
                new ListKvRequest(new KvNamespace("n")),
                new ClusterTopicsRequest(new ClusterName("c1")),
                new SystemTopicsRequest(),
                new UnitTopicsRequest(UnitTopicsRequest.Kind.UNIT_TOPICS),
                new NativeRequest(RequestCode.LOOKUP_TOPICS, EncodedBody.EMPTY),
                new NativeRequest(RequestCode.BROKER_TABLE, EncodedBody.EMPTY),
                new NativeRequest(RequestCode.DIGEST_AT, EncodedBody.EMPTY),
                new NativeRequest(RequestCode.KV_NAMESPACES, EncodedBody.EMPTY));
    }

    @ParameterizedTest
    @MethodSource("reads")
    void everyReadIsAsFreshAsItsSenderAsksOrIsToldThatItCannotBe(Request read) {
        node.barrier.pause();
        RecordedCall linearizable = node.ask(read, asking(ReadFreshness.linearizable(WAIT_LIMIT)));
        RecordedCall later = node.ask(read, asking(ReadFreshness.atLeast(9, WAIT_LIMIT)));
        assertThat(List.of(linearizable.isAnswered(), later.isAnswered())).containsOnly(false);
        assertThat(node.barrier.lastTimeout()).isEqualTo(WAIT_LIMIT);

        node.barrier.refuse("no majority");

        assertThat(linearizable.answer().code()).isEqualTo(ResponseCode.BEHIND);
        assertThat(linearizable.answer().remark()).isEqualTo("no majority");
        assertThat(later.answer().code()).isEqualTo(ResponseCode.BEHIND);
    }

    @ParameterizedTest
    @MethodSource("reads")
    void aLocalReadDoesNotWait(Request read) {
        node.barrier.pause();

        assertThat(node.ask(read).isAnswered()).isTrue();
        assertThat(node.askExtended(read).isAnswered()).isTrue();
    }

    @Test
    void aReadAtAnAppliedIndexIsAnsweredAtOnce() {
        node.register(broker("b").with("t1"));
        node.barrier.pause();

        assertThat(node.ask(LOOKUP, asking(ReadFreshness.atLeast(1, WAIT_LIMIT)))
                        .answer()
                        .code())
                .isZero();
        assertThat(node.ask(LOOKUP, asking(ReadFreshness.atLeast(2, WAIT_LIMIT)))
                        .isAnswered())
                .isFalse();
        assertThat(node.ask(LOOKUP, asking(ReadFreshness.linearizable(WAIT_LIMIT)))
                        .isAnswered())
                .isFalse();
    }

    @Test
    void aReadThatWaitedIsAnsweredFromTheNewView() {
        node.barrier.pause();
        RecordedCall call = node.ask(LOOKUP, asking(ReadFreshness.atLeast(1, WAIT_LIMIT)));
        node.register(broker("b").with("t1"));
        node.barrier.resume();

        assertThat(call.answer().code()).isZero();
        assertThat(call.answer().extFields()).containsEntry("raftnsIndex", "1");
    }

    @Test
    void theNodeCapsTheTimeoutOfARead() {
        node.barrier.pause();
        node.ask(LOOKUP, asking(ReadFreshness.linearizable(Duration.ofMillis(Long.MAX_VALUE))));

        assertThat(node.barrier.lastTimeout()).isEqualTo(FreshReads.MAX_WAIT);
    }

    @Test
    void aWaitingReadReleasesItsPermitOnSuccessAndOnFailure() {
        TestNode small = new TestNode(new AdmissionLimits(1, 1, 1, 1, 1, 1));
        Extensions linearizable = asking(ReadFreshness.linearizable(WAIT_LIMIT));
        small.barrier.pause();
        RecordedCall first = small.ask(LOOKUP, linearizable);

        assertThat(small.ask(LOOKUP, linearizable).answer().code()).isEqualTo(ResponseCode.SYSTEM_BUSY);
        assertThat(small.count("raftns.sheds", "lane", "read")).isEqualTo(1);
        assertThat(small.askExtended(LOOKUP).answer().code())
                .as("a read that need not wait")
                .isEqualTo(ResponseCode.TOPIC_NOT_EXIST);

        small.barrier.refuse("too late");
        assertThat(first.answer().code()).isEqualTo(ResponseCode.BEHIND);
        small.barrier.pause();
        RecordedCall second = small.ask(LOOKUP, linearizable);
        small.barrier.resume();
        assertThat(second.answer().code()).isEqualTo(ResponseCode.TOPIC_NOT_EXIST);
        assertThat(small.ask(LOOKUP, linearizable).answer().code()).isEqualTo(ResponseCode.TOPIC_NOT_EXIST);
    }

    @Test
    void aFaultAfterTheWaitIsAnsweredAsWell() {
        node.barrier.pause();
        RecordedCall call = node.ask(LOOKUP, asking(ReadFreshness.atLeast(1, WAIT_LIMIT)));
        node.leaderAgeFault = new IllegalStateException("a fault of ours");
        node.barrier.resume();

        assertThat(call.answer().code()).isEqualTo(ResponseCode.SYSTEM_ERROR);
        assertThat(call.answer().remark()).contains("a fault of ours");
    }

    private static Extensions asking(ReadFreshness freshness) {
        return new Extensions(freshness, null, null, null);
    }
}
