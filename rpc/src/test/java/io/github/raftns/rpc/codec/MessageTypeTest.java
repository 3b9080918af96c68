package io.github.raftns.rpc.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.model.TopicName;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that each form of a registration shows a FIFO topic, and that no attribute makes it fail. */
class MessageTypeTest {
    private static final int VERSION_5 = 479;
    private static final String MAPPING =
            "{\"bname\":\"b\",\"currIdMap\":{0:0},\"epoch\":7,\"topic\":\"T\",\"totalQueues\":1}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"message.type":"FIFO"}                         | true
            {"queue.type":"SimpleCQ","message.type":"FIFO"} | true
            {"message.type":"NORMAL","note":"FIFO"}         | false
            {"message.type":["FIFO"]}                       | false
            {}                                              | false
            null                                            | false
            ["FIFO"]                                        | false
            """)
    void onlyTheMessageTypeMakesATopicFifo(String attributes, boolean fifo) throws IOException {
        assertThat(isFifo(json(attributes, ""), false)).as("plain").isEqualTo(fifo);
        assertThat(isFifo(json(attributes, "\"T\":" + MAPPING), false))
                .as("static")
                .isEqualTo(fifo);
        assertThat(isFifo(compressed(attributes), true)).as("compressed").isEqualTo(fifo);
    }

    private static boolean isFifo(byte[] body, boolean compressed) throws BodyException {
        return new RegistrationBodyDecoder(BodyLimits.defaults())
                .decode(ByteBuffer.wrap(body), compressed, VERSION_5, 0)
                .topics()
                .get(new TopicName("T"))
                .fifo();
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
