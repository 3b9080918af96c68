package io.github.raftns.e2e.applications;

import io.github.raftns.rpc.codec.JsonRecords;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Makes the files from which a broker loads a part's topics and groups. Creating hundreds of them by requests would
 * take long, and each new topic causes a registration.
 */
final class BrokerFiles {
    static final int QUEUES = 2;

    record Topic(String topicName, int readQueueNums, int writeQueueNums, int perm, Map<String, String> attributes) {}

    record Group(String groupName, boolean consumeMessageOrderly, Map<String, String> attributes) {}

    record Mapping(String topic, String bname, long epoch, int totalQueues, Map<Integer, List<Hosted>> hostedQueues) {}

    record Hosted(String bname, int queueId) {}

    private BrokerFiles() {}

    /** @param firstStaticQueue the number, within a static topic, of this broker's first queue */
    static Map<String, String> withTopics(Part part, String brokerName, int firstStaticQueue) {
        Map<String, Object> topics = entries(part.topics(), name -> topic(name, QUEUES, part.typeOf(name)));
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
        Map<String, Object> groups = entries(
                part.groups().keySet(), name -> group(name, part.groups().get(name)));
        return new TreeMap<>(Map.of("subscriptionGroup.json", file("subscriptionGroupTable", groups)));
    }

    /** A group of lite topics names their parent topic, which has its own name here. */
    private static Group group(String name, Workload workload) {
        boolean orderly = workload.consumesInOrder() && workload.runsWith(Client.GRPC);
        return new Group(name, orderly, workload == Workload.LITE_TOPICS ? Map.of("lite.bind.topic", name) : Map.of());
    }

    private static Topic topic(String name, int queues, String type) {
        return new Topic(name, queues, queues, 6, Map.of("message.type", type));
    }

    private static Mapping mapping(String topic, String brokerName, int firstQueue) {
        Map<Integer, List<Hosted>> hosted = new TreeMap<>();
        for (int queue = 0; queue < QUEUES; queue++) {
            hosted.put(firstQueue + queue, List.of(new Hosted(brokerName, queue)));
        }
        return new Mapping(topic, brokerName, 1, 2 * QUEUES, hosted);
    }

    private static Map<String, Object> entries(Collection<String> names, Function<String, ?> value) {
        Map<String, Object> entries = new TreeMap<>();
        names.forEach(name -> entries.put(name, value.apply(name)));
        return entries;
    }

    private static String file(String table, Map<String, Object> entries) {
        return JsonRecords.MAPPER.writeValueAsString(
                Map.of("dataVersion", Map.of("counter", 1, "timestamp", 1), table, entries));
    }
}
