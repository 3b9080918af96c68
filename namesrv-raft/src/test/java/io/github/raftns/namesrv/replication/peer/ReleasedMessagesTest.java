package io.github.raftns.namesrv.replication.peer;

import static io.github.raftns.namesrv.replication.leadership.LivenessMessages.validated;
import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.remoting.exception.CodecException;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.codec.LeaderRequestCodec;
import io.github.raftns.namesrv.state.codec.OutcomeCodec;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.namesrv.wire.PeerMessages;
import io.github.raftns.namesrv.wire.PeerMessages.LifecycleCall;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.FailoverAnswer;
import io.github.raftns.rpc.wire.FailoverCall;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/**
 * Compares the messages between nodes with those that the former release wrote, which include the class names of the
 * envelopes.
 */
class ReleasedMessagesTest {
    private final Properties released = new Properties();

    ReleasedMessagesTest() throws IOException {
        try (InputStream file = ReleasedMessagesTest.class.getResourceAsStream("/release-0.7.0/messages.properties")) {
            released.load(file);
        }
    }

    @Test
    void everyMessageIsWrittenAsTheReleaseWroteIt() throws CodecException {
        Map<String, String> written = SampleMessages.serialized();
        written.keySet().retainAll(released.stringPropertyNames());

        assertThat(released).hasSize(24).containsExactlyInAnyOrderEntriesOf(written);
    }

    @Test
    void theForwardedWritesOfTheFormerReleaseAreRead() throws CodecException {
        assertThat(((PeerRequest) read("write")).historyId()).isEqualTo(SampleMessages.HISTORY);
        assertThat(LeaderRequestCodec.decode(ByteBuffer.wrap(content("write")))).isEqualTo(SampleMessages.WRITE);
        assertThat(OutcomeCodec.decode(ByteBuffer.wrap(content("outcome")))).isEqualTo(SampleMessages.OUTCOME);
        assertThat(((PeerReply) read("refusal")).refusal()).isEqualTo("another history");
    }

    @Test
    void theLivenessMessagesOfTheFormerReleaseAreRead() throws CodecException {
        assertThat(validated(read("report").parse(HeartbeatReport.parser()))).isEqualTo(SampleMessages.REPORT);
        assertThat(validated(read("report-result").parse(HeartbeatReportResult.parser())))
                .isEqualTo(SampleMessages.REPORT_RESULT);
        assertThat(validated(read("query").parse(LivenessQuery.parser()))).isEqualTo(SampleMessages.QUERY);
        assertThat(validated(
                        read("query-reply").parse(LivenessReply.parser()),
                        new NodeId(SampleMessages.QUERY_REPLY.getFrom())))
                .isEqualTo(SampleMessages.QUERY_REPLY);
    }

    @Test
    void theLifecycleCallsOfTheFormerReleaseAreRead() throws CodecException, IOException {
        assertThat(HelloCodec.helloOf(LifecycleCall.parseFrom(content("hello")).getHello()))
                .isEqualTo(SampleMessages.HELLO);
        assertThat(HelloCodec.replyOf(PeerMessages.Hello.parseFrom(content("hello-reply"))))
                .isEqualTo(SampleMessages.HELLO_REPLY);
        assertThat(AdminRequest.parseFrom(
                        LifecycleCall.parseFrom(content("admin-request")).getAdminRequest()))
                .isEqualTo(SampleMessages.ADMIN_REQUEST);
        assertThat(AdminReply.parseFrom(content("admin-reply"))).isEqualTo(SampleMessages.ADMIN_REPLY);
    }

    @Test
    void theFailoverCallsOfTheFormerReleaseAreRead() throws CodecException, IOException {
        assertThat(FailoverCall.parseFrom(content("failover-request"))).isEqualTo(SampleMessages.FAILOVER_REQUEST);
        assertThat(FailoverAnswer.parseFrom(content("failover-reply"))).isEqualTo(SampleMessages.FAILOVER_REPLY);
        assertThat(FailoverCall.parseFrom(content("failover-query"))).isEqualTo(SampleMessages.FAILOVER_QUERY);
        assertThat(FailoverAnswer.parseFrom(content("failover-query-reply")))
                .isEqualTo(SampleMessages.FAILOVER_QUERY_REPLY);
    }

    @Test
    void thePeriodTheBuildTheLagAndTheSendersOfTheFormerReleaseAreRead() throws CodecException, IOException {
        assertThat(validated(read("report-with-period").parse(HeartbeatReport.parser())))
                .isEqualTo(SampleMessages.REPORT_WITH_PERIOD);
        assertThat(HelloCodec.helloOf(
                        LifecycleCall.parseFrom(content("hello-with-build")).getHello()))
                .isEqualTo(SampleMessages.HELLO_WITH_BUILD);
        assertThat(FailoverAnswer.parseFrom(content("failover-reply-with-lag")))
                .isEqualTo(SampleMessages.REPLY_WITH_LAG);
        assertThat(FailoverCall.parseFrom(content("failover-senders-query"))).isEqualTo(SampleMessages.SENDERS_QUERY);
        assertThat(FailoverAnswer.parseFrom(content("failover-senders-reply"))).isEqualTo(SampleMessages.SENDERS_REPLY);
    }

    @Test
    void theHistoryOfAReplicaIsReadAsTheFormerReleaseWroteIt() throws CodecException, IOException {
        assertThat(FailoverAnswer.parseFrom(content("failover-reply-with-shrunk-log")))
                .isEqualTo(SampleMessages.REPLY_WITH_SHRUNK_LOG);
        assertThat(FailoverAnswer.parseFrom(content("failover-query-reply-with-history")))
                .isEqualTo(SampleMessages.QUERY_REPLY_WITH_HISTORY);
    }

    @Test
    void anUncountedCloseAndTheLostBytesOfTheFormerReleaseAreRead() throws CodecException, IOException {
        assertThat(validated(read("report-with-uncounted-close").parse(HeartbeatReport.parser())))
                .isEqualTo(SampleMessages.REPORT_WITH_UNCOUNTED_CLOSE);
        assertThat(FailoverAnswer.parseFrom(content("failover-reply-with-lost-bytes")))
                .isEqualTo(SampleMessages.REPLY_WITH_LOST_BYTES);
    }

    private byte[] content(String name) throws CodecException {
        return read(name).content();
    }

    private Envelope read(String name) throws CodecException {
        String[] classAndBytes = released.getProperty(name).split(" ", 2);
        return SampleMessages.serializer().deserialize(HexFormat.of().parseHex(classAndBytes[1]), classAndBytes[0]);
    }
}
