package io.github.raftns.e2e.applications;

import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Makes the files from which a broker loads a part's topics and groups. Creating hundreds of them by requests would
 * take long, and each new topic causes a registration.
 */
final class BrokerFiles {
    static final int QUEUES = 2;

    private BrokerFiles() {}

    /** @param firstStaticQueue the number, within a static topic, of this broker's first queue */
    static Map<String, String> withTopics(Part part, String brokerName, int firstStaticQueue) {
        Map<String, String> topics = entries(part.topics(), name -> topic(name, QUEUES, part.typeOf(name)));
        part.groups().keySet().forEach(group -> topics.put("%RETRY%" + group, topic("%RETRY%" + group, 1, "NORMAL")));
        topics.putAll(entries(Applications.warmUpTopics(part), name -> topic(name, 1, "NORMAL")));
        Map<String, String> files = withoutTopics(part);
        files.put("topics.json", file("topicConfigTable", topics));
        files.put(
                "topicQueueMapping.json",
                file(
                        "topicQueueMappingInfoMap",
                        entries(
                                part.groupsOf(Workload.STATIC_TOPIC::equals),
                                name -> mapping(name, brokerName, firstStaticQueue))));
        return files;
    }

    static Map<String, String> withoutTopics(Part part) {
        Map<String, String> groups = entries(
                part.groups().keySet(), name -> group(name, part.groups().get(name)));
        return new TreeMap<>(Map.of("subscriptionGroup.json", file("subscriptionGroupTable", groups)));
    }

    /** A group of lite topics names their parent topic, which has its own name here. */
    private static String group(String name, Workload workload) {
        String attributes = workload == Workload.LITE_TOPICS ? "\"lite.bind.topic\":\"" + name + "\"" : "";
        boolean orderly = workload.consumesInOrder() && workload.runsWith(Client.GRPC);
        return "{\"groupName\":\"%s\",\"consumeMessageOrderly\":%s,\"attributes\":{%s}}"
                .formatted(name, orderly, attributes);
    }

    private static String topic(String name, int queues, String type) {
        return """
                {"topicName":"%s","readQueueNums":%s,"writeQueueNums":%s,"perm":6,"attributes":{"message.type":"%s"}}
                """.formatted(name, queues, queues, type);
    }

    private static String mapping(String topic, String brokerName, int firstQueue) {
        Map<String, String> hosted = new TreeMap<>();
        for (int queue = 0; queue < QUEUES; queue++) {
            hosted.put(
                    Integer.toString(firstQueue + queue),
                    "[{\"bname\":\"%s\",\"queueId\":%s}]".formatted(brokerName, queue));
        }
        return """
                {"topic":"%s","bname":"%s","epoch":1,"totalQueues":%s,"hostedQueues":%s}
                """.formatted(topic, brokerName, 2 * QUEUES, object(hosted));
    }

    private static Map<String, String> entries(Collection<String> names, UnaryOperator<String> value) {
        Map<String, String> entries = new TreeMap<>();
        names.forEach(name -> entries.put(name, value.apply(name)));
        return entries;
    }

    private static String file(String table, Map<String, String> entries) {
        return object(Map.of("dataVersion", "{\"counter\":1,\"timestamp\":1}", table, object(entries)));
    }

    private static String object(Map<String, String> entries) {
        return entries.entrySet().stream()
                .map(entry -> "\"" + entry.getKey() + "\":" + entry.getValue())
                .collect(Collectors.joining(",", "{", "}"));
    }
}
