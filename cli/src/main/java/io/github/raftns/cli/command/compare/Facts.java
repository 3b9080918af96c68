package io.github.raftns.cli.command.compare;

import io.github.raftns.cli.json.LenientJson;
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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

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
        for (Map.Entry<String, Object> jsonField : read(body).entrySet()) {
            switch (jsonField.getKey()) {
                case "queueDatas" -> {
                    for (Object one : list(jsonField)) {
                        facts.queueOrder.add(facts.addBroker(map(jsonField.getKey(), one)));
                    }
                }
                case "brokerDatas" -> {
                    for (Object one : list(jsonField)) {
                        facts.addBroker(map(jsonField.getKey(), one));
                    }
                }
                case "topicQueueMappingByBroker" ->
                    map(jsonField.getKey(), jsonField.getValue())
                            .forEach((broker, mapping) -> flatten("mapping", mapping, facts.of(broker)));
                default -> flatten(jsonField.getKey(), jsonField.getValue(), facts.of(WHOLE));
            }
        }
        return facts.withoutEmpty();
    }

    /** Reads a reply to {@code CLUSTER_INFO} (code 106): broker names, and the broker names of each cluster. */
    static Facts ofClusterInfo(EncodedBody body) throws IOException {
        Facts facts = none();
        for (Map.Entry<String, Object> jsonField : read(body).entrySet()) {
            switch (jsonField.getKey()) {
                case "brokerAddrTable" -> {
                    for (Object broker :
                            map(jsonField.getKey(), jsonField.getValue()).values()) {
                        facts.addBroker(map(jsonField.getKey(), broker));
                    }
                }
                case "clusterAddrTable" ->
                    map(jsonField.getKey(), jsonField.getValue())
                            .forEach((cluster, names) ->
                                    flatten("brokerNames", names, facts.of(CLUSTER_PREFIX + cluster)));
                default -> flatten(jsonField.getKey(), jsonField.getValue(), facts.of(WHOLE));
            }
        }
        return facts.withoutEmpty();
    }

    /** Reads a reply to {@code ALL_TOPICS} (code 206): topics. */
    static Facts ofTopics(EncodedBody body) throws IOException {
        Facts facts = none();
        for (Map.Entry<String, Object> jsonField : read(body).entrySet()) {
            if (jsonField.getKey().equals("topicList")) {
                list(jsonField).forEach(topic -> facts.of(String.valueOf(topic)).put(VALUE, "listed"));
            }
        }
        return facts;
    }

    /** Reads a reply to {@code LIST_KV} (code 219). The items become the fields of {@link #WHOLE}. */
    public static Facts ofKvTable(EncodedBody body) throws IOException {
        Facts facts = ofNoItems();
        for (Map.Entry<String, Object> jsonField : read(body).entrySet()) {
            if (jsonField.getKey().equals("table")) {
                map(jsonField.getKey(), jsonField.getValue()).forEach((key, value) -> {
                    if (value != null) {
                        facts.of(WHOLE).put(key, String.valueOf(value));
                    }
                });
            }
        }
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
    private String addBroker(SortedMap<String, Object> broker) throws IOException {
        if (!(broker.get("brokerName") instanceof String name)) {
            throw new IOException("a broker without a name");
        }
        SortedMap<String, String> fields = of(name);
        broker.forEach((field, value) -> {
            // RocketMQ 4.9 has no acting masters and omits this field, so false is treated as absent.
            boolean silent = field.equals("enableActingMaster") && "false".equals(value);
            if (field.equals("perm")) {
                fields.put(field, permission(String.valueOf(value)));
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

    private static void flatten(String path, Object value, SortedMap<String, String> into) {
        if (value instanceof Map<?, ?> jsonFields) {
            jsonFields.forEach((name, jsonField) -> flatten(path + " " + name, jsonField, into));
        } else if (value instanceof List<?> elements) {
            if (!elements.isEmpty()) {
                into.put(path, elements.stream().map(String::valueOf).sorted().collect(Collectors.joining(", ")));
            }
        } else if (value != null) {
            into.put(path, value.toString());
        }
    }

    private static String permission(String number) {
        try {
            int bits = Integer.parseInt(number);
            return number + " (" + ((bits & READABLE) == 0 ? "-" : "r") + ((bits & WRITABLE) == 0 ? "-" : "w") + ")";
        } catch (NumberFormatException notANumber) {
            return number;
        }
    }

    private static SortedMap<String, Object> read(EncodedBody body) throws IOException {
        return LenientJson.object(body.toByteArray());
    }

    private static List<?> list(Map.Entry<String, Object> jsonField) throws IOException {
        if (jsonField.getValue() == null) {
            return List.of();
        }
        if (jsonField.getValue() instanceof List<?> elements) {
            return elements;
        }
        throw new IOException("'" + jsonField.getKey() + "' is not a list");
    }

    private static SortedMap<String, Object> map(String what, Object value) throws IOException {
        SortedMap<String, Object> jsonFields = new TreeMap<>();
        if (value == null) {
            return jsonFields;
        }
        if (value instanceof Map<?, ?> given) {
            given.forEach((name, jsonField) -> jsonFields.put(name.toString(), jsonField));
            return jsonFields;
        }
        throw new IOException("'" + what + "' is not an object");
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
