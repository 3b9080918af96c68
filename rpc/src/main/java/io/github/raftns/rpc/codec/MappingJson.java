package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicMapping;
import io.github.raftns.rpc.model.TopicName;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JsonParser;

/** Reads and writes the static-topic mapping of one broker, for registrations and routes. */
final class MappingJson {
    /** Counts each queue before it is stored, and throws if there are too many. */
    @FunctionalInterface
    interface QueueCount {
        void another() throws BodyException;
    }

    /** Holds the fields of a mapping as they were read. Any of the texts may be null. */
    record Fields(
            String topic,
            String broker,
            String scope,
            int totalQueues,
            long epoch,
            boolean dirty,
            SortedMap<Integer, Integer> queues) {
        /** @throws IllegalArgumentException when a name or the scope cannot be stored */
        TopicMapping toMapping() {
            return new TopicMapping(
                    new TopicName(topic), new BrokerName(broker), scope, totalQueues, epoch, dirty, queues);
        }
    }

    private MappingJson() {}

    static void write(BodyText json, TopicMapping mapping) {
        json.structure("{\"bname\":").text(mapping.broker().value()).structure(",\"currIdMap\":{");
        boolean first = true;
        for (Map.Entry<Integer, Integer> queue : mapping.logicalToPhysical().entrySet()) {
            if (!first) {
                json.comma();
            }
            first = false;
            json.integerKey(queue.getKey()).number(queue.getValue());
        }
        json.structure("},\"dirty\":").bool(mapping.dirty());
        json.structure(",\"epoch\":").number(mapping.epoch());
        if (mapping.scope() != null) {
            json.structure(",\"scope\":").text(mapping.scope());
        }
        json.structure(",\"topic\":").text(mapping.topic().value());
        json.structure(",\"totalQueues\":").number(mapping.totalQueues()).structure("}");
    }

    /**
     * Reads the object that the parser stands in.
     *
     * @param topicWhenAbsent the topic if the object names none; may be null
     */
    static Fields read(JsonParser parser, String topicWhenAbsent, QueueCount count) throws BodyException {
        String topic = topicWhenAbsent;
        String broker = null;
        String scope = null;
        int totalQueues = 0;
        long epoch = 0;
        boolean dirty = false;
        SortedMap<Integer, Integer> queues = new TreeMap<>();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            switch (name) {
                case "topic" -> topic = JsonValues.text(parser, name);
                case "bname" -> broker = JsonValues.text(parser, name);
                case "scope" -> scope = JsonValues.text(parser, name);
                case "totalQueues" -> totalQueues = JsonValues.integer(parser, name, 0);
                case "epoch" -> epoch = JsonValues.number(parser, name, 0);
                case "dirty" -> dirty = Boolean.parseBoolean(JsonValues.text(parser, name));
                case "currIdMap" -> queues = queues(parser, count);
                default -> parser.skipChildren();
            }
        }
        return new Fields(topic, broker, scope, totalQueues, epoch, dirty, queues);
    }

    private static SortedMap<Integer, Integer> queues(JsonParser parser, QueueCount count) throws BodyException {
        SortedMap<Integer, Integer> queues = new TreeMap<>();
        if (JsonValues.startsObject(parser, "currIdMap")) {
            for (String key = parser.nextName(); key != null; key = parser.nextName()) {
                parser.nextToken();
                count.another();
                queues.put(queueNumber(key), JsonValues.integer(parser, "currIdMap", 0));
            }
        }
        return queues;
    }

    private static int queueNumber(String key) throws BodyException {
        try {
            return Integer.parseInt(key);
        } catch (NumberFormatException notANumber) {
            throw BodyException.malformed("currIdMap: a key is not a queue number");
        }
    }
}
