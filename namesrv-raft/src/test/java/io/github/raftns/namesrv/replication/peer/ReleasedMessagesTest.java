package io.github.raftns.namesrv.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.remoting.exception.CodecException;
import io.github.raftns.namesrv.state.cluster.FeatureGated;
import io.github.raftns.namesrv.state.command.ControllerRequestCodec;
import io.github.raftns.namesrv.state.command.OutcomeCodec;
import io.github.raftns.namesrv.wire.PeerMessages;
import io.github.raftns.namesrv.wire.PeerMessages.LifecycleCall;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares the messages between nodes with those that release 0.2.0 wrote, which include the class names of the envelopes. */
class ReleasedMessagesTest {
    private final Properties released = new Properties();

    @BeforeEach
    void load() throws IOException {
        try (InputStream file = getClass().getResourceAsStream("/release-0.2.0/messages.properties")) {
            released.load(file);
        }
    }

    @Test
    void everyMessageIsWrittenAsTheReleaseWroteIt() throws CodecException {
        assertThat(released).containsExactlyInAnyOrderEntriesOf(SampleMessages.serialized());
    }

    @Test
    void itsForwardedWritesAreRead() throws CodecException {
        assertThat(((PeerRequest) read("write")).historyId()).isEqualTo(SampleMessages.HISTORY);
        assertThat(ControllerRequestCodec.decode(ByteBuffer.wrap(content("write"))))
                .isEqualTo(SampleMessages.WRITE);
        assertThat(OutcomeCodec.decode(ByteBuffer.wrap(content("outcome")))).isEqualTo(SampleMessages.OUTCOME);
        assertThat(((PeerReply) read("refusal")).refusal()).isEqualTo("another history");
    }

    @Test
    void itsLivenessMessagesAreRead() throws CodecException {
        assertThat(HeartbeatReportCodec.decodeReport(content("report"))).isEqualTo(SampleMessages.REPORT);
        assertThat(HeartbeatReportCodec.decodeReply(content("report-result"))).isEqualTo(SampleMessages.REPORT_RESULT);
        assertThat(LivenessQueryCodec.decodeQuery(content("query"))).isEqualTo(SampleMessages.QUERY);
        assertThat(LivenessQueryCodec.decodeReply(content("query-reply"))).isEqualTo(SampleMessages.QUERY_REPLY);
    }

    @Test
    void itsLifecycleCallsAreRead() throws CodecException, IOException {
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
    void itsMessagesNeedOnlyLevelOne() {
        List<FeatureGated> messages = List.of(
                SampleMessages.WRITE,
                SampleMessages.OUTCOME,
                SampleMessages.REPORT,
                SampleMessages.REPORT_RESULT,
                SampleMessages.QUERY,
                SampleMessages.QUERY_REPLY,
                SampleMessages.HELLO,
                SampleMessages.HELLO_REPLY);

        assertThat(messages).extracting(FeatureGated::requiredLevel).containsOnly(1);
    }

    private byte[] content(String name) throws CodecException {
        return read(name).content();
    }

    private Envelope read(String name) throws CodecException {
        String[] classAndBytes = released.getProperty(name).split(" ", 2);
        return SampleMessages.serializer().deserialize(HexFormat.of().parseHex(classAndBytes[1]), classAndBytes[0]);
    }
}
