package io.github.raftns.e2e.applications;

import java.util.Collection;
import java.util.List;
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
        List<String> fifo = part.groupsOf(Workload.FIFO::equals);
        Map<String, String> topics = entries(part.topics(), name -> topic(name, QUEUES, fifo.contains(name)));
        part.groups().keySet().forEach(group -> topics.put("%RETRY%" + group, topic("%RETRY%" + group, 1, false)));
        topics.putAll(entries(Applications.warmUpTopics(part), name -> topic(name, 1, false)));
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
        List<String> fifo = part.groupsOf(Workload.FIFO::equals);
        Map<String, String> groups = entries(
                part.groups().keySet(),
                name -> "{\"groupName\":\"%s\",\"consumeMessageOrderly\":%s}".formatted(name, fifo.contains(name)));
        return new TreeMap<>(Map.of("subscriptionGroup.json", file("subscriptionGroupTable", groups)));
    }

    private static String topic(String name, int queues, boolean fifo) {
        return """
                {"topicName":"%s","readQueueNums":%s,"writeQueueNums":%s,"perm":6,"attributes":{"message.type":"%s"}}
                """.formatted(name, queues, queues, fifo ? "FIFO" : "NORMAL");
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
