package io.github.raftns.testkit;

import static io.github.raftns.testkit.RawFrame.quote;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.DeflaterOutputStream;

/**
 * Writes the body of a {@code REGISTER_BROKER} request (code 103) byte for byte as brokers do, without the code under
 * test.
 *
 * @param is5 whether it has the fields that RocketMQ 5 has added: attributes and static mappings
 * @param version the JSON that {@link #dataVersion} returns
 * @param topics in the order of the body; a broker's hash table gives them in any
 * @param mappingTimestamp the time of day that 5.x puts into the mappings' version, another at every repeat
 * @param filterServers null leaves the field out of the JSON
 */
public record RawRegistration(
        boolean is5,
        String version,
        List<Topic> topics,
        long mappingTimestamp,
        List<Mapping> mappings,
        List<String> filterServers) {

    /** Describes a topic as a broker reports it. */
    public record Topic(
            String name, int readQueues, int writeQueues, int permission, int flags, Map<String, String> attributes) {
        /** Returns a readable and writable topic of four queues. */
        public static Topic of(String name) {
            return new Topic(name, 4, 4, 6, 0);
        }

        public Topic(String name, int readQueues, int writeQueues, int permission, int flags) {
            this(name, readQueues, writeQueues, permission, flags, Map.of());
        }

        public Topic queues(int count) {
            return new Topic(name, count, count, permission, flags, attributes);
        }

        public Topic permission(int other) {
            return new Topic(name, readQueues, writeQueues, other, flags, attributes);
        }

        public Topic flags(int other) {
            return new Topic(name, readQueues, writeQueues, permission, other, attributes);
        }

        private String json(boolean is5) {
            String first = is5
                    ? "\"attributes\":"
                            + object(List.copyOf(attributes.keySet()), key -> key, key -> quote(attributes.get(key)))
                            + ","
                    : "";
            return "{" + first + "\"order\":false,\"perm\":" + permission + ",\"readQueueNums\":" + readQueues
                    + ",\"topicFilterType\":\"SINGLE_TAG\",\"topicName\":" + quote(name) + ",\"topicSysFlag\":" + flags
                    + ",\"writeQueueNums\":" + writeQueues + "}";
        }

        private String words() {
            return name + " " + readQueues + " " + writeQueues + " " + permission + " SINGLE_TAG";
        }
    }

    /** Says that a broker has the first two of a static topic's four queues. */
    public record Mapping(String topic, String broker) {
        private String json() {
            return "{\"bname\":" + quote(broker)
                    + ",\"currIdMap\":{\"0\":0,\"1\":1},\"dirty\":false,\"epoch\":1,\"scope\":\"__global__\",\"topic\":"
                    + quote(topic) + ",\"totalQueues\":4}";
        }
    }

    /** Returns the body of a 4.x broker that has no filter servers. */
    public static RawRegistration of4(String version, List<Topic> topics) {
        return new RawRegistration(false, version, topics, 0, List.of(), List.of());
    }

    /** Returns the body of a 5.x broker that has no filter servers and no static topics. */
    public static RawRegistration of5(String version, List<Topic> topics, long mappingTimestamp) {
        return new RawRegistration(true, version, topics, mappingTimestamp, List.of(), List.of());
    }

    /** Returns a data version of 4.x, which is also the body of {@code QUERY_DATA_VERSION} (code 322). */
    public static String dataVersion(long counter, long timestamp) {
        return "{\"counter\":" + counter + ",\"timestamp\":" + timestamp + "}";
    }

    /** Returns a data version of 5.x. */
    public static String dataVersion(long counter, long stateVersion, long timestamp) {
        return "{\"counter\":" + counter + ",\"stateVersion\":" + stateVersion + ",\"timestamp\":" + timestamp + "}";
    }

    public String json() {
        StringBuilder json = new StringBuilder("{");
        if (filterServers != null) {
            json.append(filterServers.stream()
                    .map(RawFrame::quote)
                    .collect(Collectors.joining(",", "\"filterServerList\":[", "],")));
        }
        json.append("\"topicConfigSerializeWrapper\":{\"dataVersion\":").append(version);
        if (is5) {
            json.append(",\"mappingDataVersion\":").append(dataVersion(0, 0, mappingTimestamp));
        }
        json.append(",\"topicConfigTable\":").append(object(topics, Topic::name, topic -> topic.json(is5)));
        if (is5) {
            json.append(",\"topicQueueMappingDetailMap\":{},\"topicQueueMappingInfoMap\":")
                    .append(object(mappings, Mapping::topic, Mapping::json));
        }
        return json.append("}}").toString();
    }

    /** Returns the JSON as UTF-8. */
    public byte[] bytes() {
        return json().getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the compressed form, which is zlib over counted records, without attributes and filter servers. */
    public byte[] compressed() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(new DeflaterOutputStream(bytes))) {
            writeRecord(out, version);
            out.writeInt(topics.size());
            for (Topic topic : topics) {
                writeRecord(out, topic.words());
            }
            writeRecord(out, "[]");
            if (is5) {
                out.writeInt(mappings.size());
                for (Mapping mapping : mappings) {
                    writeRecord(out, mapping.json());
                }
            }
        } catch (IOException inMemory) {
            throw new UncheckedIOException(inMemory);
        }
        return bytes.toByteArray();
    }

    private static <T> String object(List<T> entries, Function<T, String> key, Function<T, String> json) {
        return entries.stream()
                .map(each -> quote(key.apply(each)) + ":" + json.apply(each))
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static void writeRecord(DataOutputStream out, String text) throws IOException {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(utf8.length);
        out.write(utf8);
    }
}
