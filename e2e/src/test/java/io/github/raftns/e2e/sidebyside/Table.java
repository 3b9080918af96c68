package io.github.raftns.e2e.sidebyside;

import io.github.raftns.rpc.model.EncodedBody;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.DeflaterOutputStream;

/**
 * Builds the body of a registration.
 *
 * @param counter and {@code stateVersion}: of the data version
 * @param mapped of the topics, those with a static mapping of two queues; only 5.x can say it
 * @param filterServers null says nothing about them
 */
record Table(
        long counter, long stateVersion, List<ReportedTopic> topics, List<String> mapped, List<String> filterServers) {
    private static final long TIMESTAMP = 1_796_072_919_020L;

    static Table of(long counter, ReportedTopic... topics) {
        return of(counter, List.of(topics));
    }

    static Table of(long counter, List<ReportedTopic> topics) {
        return new Table(counter, 0, topics, List.of(), List.of());
    }

    Table state(long other) {
        return new Table(counter, other, topics, mapped, filterServers);
    }

    Table mapping(List<String> others) {
        return new Table(counter, stateVersion, topics, others, filterServers);
    }

    Table filteredBy(List<String> others) {
        return new Table(counter, stateVersion, topics, mapped, others);
    }

    String dataVersion(ClientVersion by) {
        return by.is5()
                ? "{\"counter\":" + counter + ",\"stateVersion\":" + stateVersion + ",\"timestamp\":" + TIMESTAMP + "}"
                : "{\"counter\":" + counter + ",\"timestamp\":" + TIMESTAMP + "}";
    }

    /** @param broker of the mappings */
    String json(ClientVersion by, String broker) {
        String configs = topics.stream()
                .map(topic -> Json.quoted(topic.name()) + ":" + topic.json(by.is5()))
                .collect(Collectors.joining(",", "{", "}"));
        String servers = filterServers == null
                ? ""
                : filterServers.stream()
                        .map(Json::quoted)
                        .collect(Collectors.joining(",", "\"filterServerList\":[", "],"));
        String more = by.is5()
                ? ",\"mappingDataVersion\":{\"counter\":0,\"stateVersion\":0,\"timestamp\":" + TIMESTAMP
                        + "},\"topicConfigTable\":" + configs
                        + ",\"topicQueueMappingDetailMap\":{},\"topicQueueMappingInfoMap\":{"
                        + mapped.stream()
                                .map(topic -> Json.quoted(topic) + ":" + mapping(topic, broker))
                                .collect(Collectors.joining(","))
                        + "}"
                : ",\"topicConfigTable\":" + configs;
        return "{" + servers + "\"topicConfigSerializeWrapper\":{\"dataVersion\":" + dataVersion(by) + more + "}}";
    }

    private static String mapping(String topic, String broker) {
        return "{\"bname\":" + Json.quoted(broker)
                + ",\"currIdMap\":{\"0\":0,\"1\":1},\"dirty\":false,\"epoch\":1,\"scope\":\"__global__\",\"topic\":"
                + Json.quoted(topic) + ",\"totalQueues\":4}";
    }

    /** zlib over counted records. */
    EncodedBody compressed(ClientVersion by, String broker) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(new DeflaterOutputStream(bytes))) {
            write(out, dataVersion(by));
            out.writeInt(topics.size());
            for (ReportedTopic topic : topics) {
                write(out, topic.record());
            }
            write(out, "[]");
            if (by.is5()) {
                out.writeInt(mapped.size());
                for (String topic : mapped) {
                    write(out, mapping(topic, broker));
                }
            }
        } catch (IOException inMemory) {
            throw new UncheckedIOException(inMemory);
        }
        return EncodedBody.owning(bytes.toByteArray());
    }

    private static void write(DataOutputStream out, String text) throws IOException {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(utf8.length);
        out.write(utf8);
    }
}
