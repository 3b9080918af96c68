package io.github.raftns.cli.command.compare;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.github.raftns.rpc.codec.JsonRecords;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.EncodedBody;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.node.ObjectNode;

/**
 * Flattens one response of a NameServer, so that two can be compared field by field, whatever their order and JSON
 * dialect. It keeps every field of the JSON, known or not, except nulls and empty lists and maps.
 *
 * @param things the fields and values of each subject, such as a broker name, a topic or a setting
 * @param queueOrder the broker names of a route's queues in the order received; empty for other responses
 */
public record Facts(SortedMap<String, SortedMap<String, String>> things, List<String> queueOrder) {
    /** The key in {@link #things} for the fields of the response as a whole. */
    public static final String WHOLE = "";

    /** The field name for a subject that has a single value. */
    static final String VALUE = "";

    /** This prefix keeps the names of clusters apart from broker names. */
    static final String CLUSTER_PREFIX = "cluster ";

    private static final int WRITABLE = 2;
    private static final int READABLE = 4;

    static Facts none() {
        return new Facts(new TreeMap<>(), new ArrayList<>());
    }

    /** Reads a reply to {@code LOOKUP_ROUTE} (code 105): the fields of each broker name, and of the topic itself. */
    static Facts ofRoute(EncodedBody body) throws IOException {
        Facts facts = none();
        for (Map.Entry<String, JsonNode> field : read(body)) {
            switch (field.getKey()) {
                case "queueDatas" -> {
                    for (JsonNode queues : list(field)) {
                        facts.queueOrder.add(facts.addBroker(queues));
                    }
                }
                case "brokerDatas" -> {
                    for (JsonNode broker : list(field)) {
                        facts.addBroker(broker);
                    }
                }
                case "topicQueueMappingByBroker" ->
                    object(field).forEachEntry((broker, mapping) -> flatten("mapping", mapping, facts.of(broker)));
                default -> flatten(field.getKey(), field.getValue(), facts.of(WHOLE));
            }
        }
        return facts.withoutEmpty();
    }

    /** Reads a reply to {@code CLUSTER_INFO} (code 106): broker names, and the broker names of each cluster. */
    static Facts ofClusterInfo(EncodedBody body) throws IOException {
        Facts facts = none();
        for (Map.Entry<String, JsonNode> field : read(body)) {
            switch (field.getKey()) {
                case "brokerAddrTable" -> {
                    for (JsonNode broker : object(field)) {
                        facts.addBroker(broker);
                    }
                }
                case "clusterAddrTable" ->
                    object(field)
                            .forEachEntry((cluster, names) ->
                                    flatten("brokerNames", names, facts.of(CLUSTER_PREFIX + cluster)));
                default -> flatten(field.getKey(), field.getValue(), facts.of(WHOLE));
            }
        }
        return facts.withoutEmpty();
    }

    /** Reads a reply to {@code ALL_TOPICS} (code 206): topics. */
    static Facts ofTopics(EncodedBody body) throws IOException {
        record TopicList(
                @JsonSetter(nulls = Nulls.AS_EMPTY, contentNulls = Nulls.SKIP)
                List<String> topicList) {}
        Facts facts = none();
        JsonRecords.read(body, TopicList.class)
                .topicList()
                .forEach(topic -> facts.of(topic).put(VALUE, "listed"));
        return facts;
    }

    /** Reads a reply to {@code LIST_KV} (code 219). The items become the fields of {@link #WHOLE}. */
    public static Facts ofKvTable(EncodedBody body) throws IOException {
        record KvTable(
                @JsonSetter(nulls = Nulls.AS_EMPTY, contentNulls = Nulls.SKIP)
                Map<String, String> table) {}
        Facts facts = none();
        facts.of(WHOLE).putAll(JsonRecords.read(body, KvTable.class).table());
        return facts;
    }

    /** Returns the facts of an empty namespace, which also stand for one that does not exist. */
    public static Facts ofNoItems() {
        Facts facts = none();
        facts.of(WHOLE);
        return facts;
    }

    /**
     * Reads the cluster settings from a reply to {@code READ_CONFIG} (code 319). A setting that the server's release
     * lacks counts as having its default value.
     */
    static Facts ofConfiguration(EncodedBody body) throws IOException {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(new String(body.toByteArray(), StandardCharsets.UTF_8)));
        } catch (IllegalArgumentException malformed) {
            throw new IOException(malformed.getMessage(), malformed);
        }
        Facts facts = none();
        for (ClusterSetting each : ClusterSetting.ofStock()) {
            facts.of(each.key()).put(VALUE, properties.getProperty(each.key(), Boolean.toString(each.defaultValue())));
        }
        return facts;
    }

    /** Adds the fields of a broker, and returns its name. */
    private String addBroker(JsonNode broker) throws IOException {
        String name = broker.path("brokerName")
                .stringValueOpt()
                .orElseThrow(() -> new IOException("a broker without a name"));
        SortedMap<String, String> fields = of(name);
        broker.forEachEntry((field, value) -> {
            // RocketMQ 4.9 has no acting masters and omits this field, so false is treated as absent.
            boolean silent = field.equals("enableActingMaster") && text(value).equals("false");
            if (field.equals("perm")) {
                fields.put(field, permission(text(value)));
            } else if (!field.equals("brokerName") && !silent) {
                flatten(field, value, fields);
            }
        });
        return name;
    }

    private SortedMap<String, String> of(String thing) {
        return things.computeIfAbsent(thing, any -> new TreeMap<>());
    }

    private Facts withoutEmpty() {
        things.values().removeIf(Map::isEmpty);
        return this;
    }

    private static void flatten(String path, JsonNode value, SortedMap<String, String> into) {
        if (value.isObject()) {
            value.forEachEntry((name, field) -> flatten(path + " " + name, field, into));
        } else if (value.isArray()) {
            if (!value.isEmpty()) {
                into.put(path, value.valueStream().map(Facts::text).sorted().collect(Collectors.joining(", ")));
            }
        } else if (!value.isNull()) {
            into.put(path, text(value));
        }
    }

    /** Returns a text without its quotes, and any other value as JSON with sorted keys. */
    private static String text(JsonNode value) {
        return value.isString() || value.isNumber() || value.isBoolean()
                ? value.asString()
                : JsonRecords.MAPPER
                        .writer()
                        .with(JsonNodeFeature.WRITE_PROPERTIES_SORTED)
                        .writeValueAsString(value);
    }

    private static String permission(String number) {
        try {
            int bits = Integer.parseInt(number);
            return number + " (" + ((bits & READABLE) == 0 ? "-" : "r") + ((bits & WRITABLE) == 0 ? "-" : "w") + ")";
        } catch (NumberFormatException notANumber) {
            return number;
        }
    }

    private static Set<Map.Entry<String, JsonNode>> read(EncodedBody body) throws IOException {
        return JsonRecords.read(body, ObjectNode.class).properties();
    }

    /** A null counts as an empty list. */
    private static JsonNode list(Map.Entry<String, JsonNode> field) throws IOException {
        if (!field.getValue().isNull() && !field.getValue().isArray()) {
            throw new IOException("'" + field.getKey() + "' is not a list");
        }
        return field.getValue();
    }

    /** A null counts as an empty object. */
    private static JsonNode object(Map.Entry<String, JsonNode> field) throws IOException {
        if (!field.getValue().isNull() && !field.getValue().isObject()) {
            throw new IOException("'" + field.getKey() + "' is not an object");
        }
        return field.getValue();
    }

    /** Formats the fields of one subject as one line. */
    static String describe(Map<String, String> fields) {
        return fields.entrySet().stream()
                .map(field -> Arrays.asList(field.getKey(), field.getValue()).stream()
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining("=")))
                .collect(Collectors.joining(", "));
    }
}
