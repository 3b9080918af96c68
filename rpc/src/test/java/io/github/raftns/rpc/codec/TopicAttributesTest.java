package io.github.raftns.rpc.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.OrderMark;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.rpc.model.TopicTable;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that each form of a registration shows the {@link OrderMark} of a topic, and that no attribute makes it fail. */
class TopicAttributesTest {
    private static final int VERSION_5 = 479;
    private static final String MAPPING =
            "{\"bname\":\"b\",\"currIdMap\":{0:0},\"epoch\":7,\"topic\":\"T\",\"totalQueues\":1}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"message.type":"FIFO"}                                 | FIFO
            {"message.type":"LITE"}                                 | LITE
            {"cleanup.policy":"COMPACTION"}                         | COMPACTION
            {"queue.type":"SimpleCQ","message.type":"FIFO"}         | FIFO
            {"cleanup.policy":"COMPACTION","message.type":"NORMAL"} | COMPACTION
            {"cleanup.policy":"COMPACTION","message.type":"FIFO"}   | FIFO
            {"message.type":"LITE","cleanup.policy":"COMPACTION"}   | LITE
            {"message.type":"NORMAL","note":"FIFO"}                 |
            {"message.type":"COMPACTION","cleanup.policy":"FIFO"}   |
            {"message.type":"PRIORITY","cleanup.policy":"DELETE"}   |
            {"message.type":["FIFO"]}                               |
            {}                                                      |
            null                                                    |
            ["FIFO"]                                                |
            """)
    void onlyTheMessageTypeAndTheCleanupPolicyMarkATopic(String attributes, OrderMark mark) throws IOException {
        assertThat(topicIn(json(attributes, ""), false).mark()).as("plain").isEqualTo(mark);
        assertThat(topicIn(json(attributes, "\"T\":" + MAPPING), false).mark())
                .as("static")
                .isEqualTo(mark);
        assertThat(topicIn(compressed(attributes), true).mark())
                .as("compressed")
                .isEqualTo(mark);
    }

    @ParameterizedTest
    @EnumSource(names = {"FIFO", "LITE", "COMPACTION"})
    void theJavaClientSendsAMarkAsBrokersDo(OrderMark mark) throws BodyException {
        ReportedTopic topic =
                new ReportedTopic(new TopicConfig(new TopicName("T"), 4, 4, Permission.of(6), 0), null, mark);
        TopicTable table = new TopicTable(new DataVersion(0, 1, 1), TopicSet.of(topic), FilterServers.UNSAID);

        assertThat(topicIn(RegistrationBodyEncoder.encode(table).toByteArray(), false))
                .isEqualTo(topic);
    }

    private static ReportedTopic topicIn(byte[] body, boolean compressed) throws BodyException {
        return new RegistrationBodyDecoder(BodyLimits.defaults())
                .decode(ByteBuffer.wrap(body), compressed, VERSION_5, 0)
                .topics()
                .get(new TopicName("T"));
    }

    private static byte[] json(String attributes, String mappings) {
        return ("{\"topicConfigSerializeWrapper\":{\"topicConfigTable\":{\"T\":{\"attributes\":" + attributes
                        + ",\"topicName\":\"T\"}},\"topicQueueMappingInfoMap\":{" + mappings + "}}}")
                .getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] compressed(String attributes) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(new DeflaterOutputStream(bytes))) {
            writeRecord(out, "{\"counter\":1,\"timestamp\":1}");
            out.writeInt(1); // topics
            writeRecord(out, "T 4 4 6 SINGLE_TAG " + attributes);
            writeRecord(out, "[]");
            out.writeInt(0); // mappings
        }
        return bytes.toByteArray();
    }

    private static void writeRecord(DataOutputStream out, String ascii) throws IOException {
        out.writeInt(ascii.length());
        out.writeBytes(ascii);
    }
}
