package io.github.raftns.cli.topics;

import io.github.raftns.cli.json.JsonObject;
import io.github.raftns.rpc.message.IncomingResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Asks one broker which messages it stores. It reads none of them. */
final class MessageStore {
    private final BrokerChannel channel;

    private record Queue(String topic, int id) {}

    MessageStore(BrokerChannel channel) {
        this.channel = channel;
    }

    /** Returns the range of each queue by its id, for topics with these numbers of queues. */
    Map<String, List<QueueRange>> ranges(Map<String, Integer> queueCounts) {
        List<Queue> queues = queueCounts.entrySet().stream()
                .flatMap(topic -> IntStream.range(0, topic.getValue()).mapToObj(id -> new Queue(topic.getKey(), id)))
                .toList();
        Map<Queue, Long> ends = offsets(BrokerRequest.GET_MAX_OFFSET, queues);
        Map<Queue, Long> starts = offsets(
                BrokerRequest.GET_MIN_OFFSET,
                queues.stream().filter(queue -> ends.get(queue) > 0).toList());
        Map<String, List<QueueRange>> ranges = new HashMap<>();
        queueCounts.keySet().forEach(topic -> ranges.put(topic, new ArrayList<>()));
        queues.forEach(queue ->
                ranges.get(queue.topic()).add(new QueueRange(starts.getOrDefault(queue, 0L), ends.get(queue))));
        return ranges;
    }

    List<QueueRange> ranges(String topic, int queues) {
        return ranges(Map.of(topic, queues)).get(topic);
    }

    private Map<Queue, Long> offsets(BrokerRequest request, Collection<Queue> queues) {
        Map<Queue, Long> offsets = new HashMap<>();
        channel.askAll(
                request,
                queues,
                queue -> Map.of("topic", queue.topic(), "queueId", queue.id()),
                (queue, reply) -> offsets.put(
                        queue, Math.max(0, Long.parseLong(reply.extFields().get("offset")))));
        return offsets;
    }

    /** Returns what {@code mqadmin brokerStatus} prints. All values are texts. */
    JsonObject statistics() {
        return channel.json(channel.ask(BrokerRequest.GET_BROKER_RUNTIME_INFO, "", Map.of()))
                .object("table");
    }

    /** Returns how many messages wait in the timer of RocketMQ 5 for each topic. */
    Map<String, Long> timedMessages() {
        Map<String, Long> counts = new HashMap<>();
        channel.json(channel.ask(BrokerRequest.GET_TIMER_METRICS, "", Map.of()))
                .table("timingCount")
                .forEach((topic, metric) -> counts.put(topic, metric.number("count")));
        return counts;
    }

    /** Returns the age of the oldest message that the group has not read, by the broker's clock. */
    Duration longestWait(Subscription subscription) {
        IncomingResponse reply = channel.ask(
                BrokerRequest.QUERY_CONSUME_TIME_SPAN,
                subscription.topic(),
                Map.of("topic", subscription.topic(), "group", subscription.group()));
        JsonObject spans = reply.isSuccess() ? channel.json(reply) : JsonObject.EMPTY;
        return Duration.ofMillis(spans.list("consumeTimeSpanSet").stream()
                .mapToLong(MessageStore::waitMillis)
                .reduce(0, Math::max));
    }

    /** If the offset names no stored message, the broker gives the time since 1970. Its oldest message is then next. */
    private static long waitMillis(JsonObject queue) {
        long delay = queue.number("delayTime");
        long oldestMillis = queue.number("minTimeStamp");
        if (oldestMillis <= 0) {
            return 0;
        }
        return delay >= oldestMillis ? delay - oldestMillis : delay;
    }
}
