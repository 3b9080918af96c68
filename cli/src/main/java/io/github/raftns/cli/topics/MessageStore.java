package io.github.raftns.cli.topics;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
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

    private record Spans(@JsonSetter(nulls = Nulls.AS_EMPTY) List<Span> consumeTimeSpanSet) {}

    /** Holds the times of a queue's oldest and newest message, and how long a group's next one has waited. */
    private record Span(MessageQueue messageQueue, long minTimeStamp, long maxTimeStamp, long delayTime) {}

    private record MessageQueue(int queueId) {}

    private record Statistics(
            @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> table) {}

    private record TimerMetrics(
            @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, TimerMetric> timingCount) {}

    private record TimerMetric(long count) {}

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

    /** Also returns the queues beyond the given counts that have had messages. A shrunk topic keeps such queues. */
    Map<String, List<QueueRange>> rangesWithFormerQueues(Map<String, Integer> queueCounts) {
        Map<String, List<QueueRange>> ranges = new HashMap<>();
        Map<String, Integer> asked = new HashMap<>(queueCounts);
        asked.replaceAll((topic, count) -> count + 1);
        while (!asked.isEmpty()) {
            ranges.putAll(ranges(asked));
            asked.entrySet()
                    .removeIf(topic ->
                            ranges.get(topic.getKey()).get(topic.getValue() - 1).end() == 0);
            asked.replaceAll((topic, count) -> count * 2);
        }
        return ranges;
    }

    /** Marks each write queue whose last message has expired as empty. RocketMQ 4 still reports its former start. */
    void dropExpired(Map<String, List<QueueRange>> ranges) {
        channel.askAll(
                BrokerRequest.QUERY_CONSUME_TIME_SPAN,
                ranges.keySet().stream()
                        .filter(topic -> ranges.get(topic).stream().anyMatch(queue -> queue.countFrom(0) > 0))
                        .toList(),
                MessageStore::spanQuery,
                (topic, reply) -> {
                    List<QueueRange> queues = ranges.get(topic);
                    for (Span span : spans(reply)) {
                        int id = span.messageQueue().queueId();
                        if (span.maxTimeStamp() == -1 && id < queues.size()) {
                            queues.set(
                                    id,
                                    new QueueRange(
                                            queues.get(id).end(), queues.get(id).end()));
                        }
                    }
                });
    }

    /** Returns whether a write queue of the topic has an unexpired message. */
    boolean hasMessages(String topic) {
        return spans(channel.ask(BrokerRequest.QUERY_CONSUME_TIME_SPAN, "", spanQuery(topic))).stream()
                .anyMatch(span -> span.maxTimeStamp() > 0);
    }

    private static Map<String, Object> spanQuery(String topic) {
        return Map.of("topic", topic, "group", "TOOLS_CONSUMER");
    }

    private List<Span> spans(IncomingResponse reply) {
        return reply.isSuccess() ? channel.json(reply, Spans.class).consumeTimeSpanSet() : List.of();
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

    /** Returns what {@code mqadmin brokerStatus} prints. */
    Map<String, String> statistics() {
        return channel.askForJson(BrokerRequest.GET_BROKER_RUNTIME_INFO, Statistics.class)
                .table();
    }

    /** Returns how many messages wait in the timer of RocketMQ 5 for each topic. */
    Map<String, Long> timedMessages() {
        Map<String, Long> counts = new HashMap<>();
        channel.askForJson(BrokerRequest.GET_TIMER_METRICS, TimerMetrics.class)
                .timingCount()
                .forEach((topic, metric) -> counts.put(topic, metric.count()));
        return counts;
    }

    /** Returns the age of the oldest message that the group has not read, by the broker's clock. */
    Duration longestWait(Subscription subscription) {
        IncomingResponse reply = channel.ask(
                BrokerRequest.QUERY_CONSUME_TIME_SPAN,
                subscription.topic(),
                Map.of("topic", subscription.topic(), "group", subscription.group()));
        return Duration.ofMillis(
                spans(reply).stream().mapToLong(MessageStore::waitMillis).reduce(0, Math::max));
    }

    /** If the offset names no stored message, the broker reports the time since 1970, and its oldest one is next. */
    private static long waitMillis(Span queue) {
        long delay = queue.delayTime();
        long oldestMillis = queue.minTimeStamp();
        if (oldestMillis <= 0) {
            return 0;
        }
        return delay >= oldestMillis ? delay - oldestMillis : delay;
    }
}
