package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.HeapBytes;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicMapping;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicNumbers;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.rpc.model.TopicSetBuilder;
import io.github.raftns.rpc.model.TopicTable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects the contents of one registration body, in any order, within the limits and the memory budget. If a topic
 * occurs twice, the last entry counts. A topic that cannot be stored is skipped, so that the broker's other topics are
 * still routed. One thread uses it.
 */
final class TableCollector {
    private final BodyLimits limits;
    private final BodyBudget budget;
    private final TopicSetBuilder topics = new TopicSetBuilder();
    private final Map<TopicName, TopicMapping> mappings = new HashMap<>();
    private final Set<SkippedTopic> skipped = new LinkedHashSet<>();
    private DataVersion version = DataVersion.INITIAL;
    private FilterServers filterServers = FilterServers.UNSAID;
    private int topicEntries;
    private int mappedQueues;
    private int skippedEntries;

    TableCollector(BodyLimits limits, BodyBudget budget) {
        this.limits = limits;
        this.budget = budget;
    }

    void version(DataVersion said) {
        version = said == null ? DataVersion.INITIAL : said;
    }

    void filterServers(List<String> addresses) {
        filterServers = FilterServers.of(addresses);
    }

    void checkFilterServers(int count) throws BodyException {
        checkCount("filter servers", count, limits.filterServersMax());
    }

    void topic(String name, TopicNumbers numbers) throws BodyException {
        TopicName topic;
        try {
            topic = new TopicName(name);
        } catch (IllegalArgumentException refused) {
            skip(name, refused.getMessage());
            return;
        }
        reserve(HeapBytes.ofTopic(name.getBytes(StandardCharsets.UTF_8).length));
        TopicConfig config = new TopicConfig(
                topic,
                numbers.readQueues(),
                numbers.writeQueues(),
                Permission.of(numbers.permission()),
                numbers.systemFlags());
        topics.add(new ReportedTopic(config, null, numbers.mark()));
        checkCount("topics", ++topicEntries, limits.topicsMax());
    }

    /** Adds a topic whose name is a range of an ASCII text. */
    void topic(byte[] text, int nameFrom, int nameLength, TopicNumbers numbers) throws BodyException {
        if (topics.addPlain(text, nameFrom, nameLength, numbers)) {
            reserve(HeapBytes.ofTopic(nameLength));
            checkCount("topics", ++topicEntries, limits.topicsMax());
        } else {
            topic(new String(text, nameFrom, nameLength, StandardCharsets.US_ASCII), numbers);
        }
    }

    void skip(String name, String reason) throws BodyException {
        checkCount("unusable topics", ++skippedEntries, limits.topicsMax());
        if (skipped.size() < SkippedTopic.NAMED_MAX) {
            skipped.add(SkippedTopic.of(name, reason));
        }
    }

    void mapping(MappingJson.Fields fields) throws BodyException {
        TopicMapping mapping;
        try {
            mapping = fields.toMapping();
        } catch (IllegalArgumentException refused) {
            skip(fields.topic(), "static mapping: " + refused.getMessage());
            return;
        }
        reserve(HeapBytes.ofMapping(mapping));
        mappings.put(mapping.topic(), mapping);
        checkMappings(mappings.size());
    }

    void checkMappings(int count) throws BodyException {
        checkCount("topic mappings", count, limits.topicsMax());
    }

    /** Counts one queue of a mapping against the limit. Call it before the queue is stored. */
    void countMappedQueue() throws BodyException {
        checkCount("mapped queues", ++mappedQueues, limits.mappedQueuesMax());
    }

    RegistrationBody collected() {
        TopicSet plain = topics.build();
        List<ReportedTopic> mapped = new ArrayList<>();
        List<TopicMapping> strays = new ArrayList<>();
        for (TopicMapping mapping : mappings.values()) {
            ReportedTopic topic = plain.get(mapping.topic());
            if (topic == null) {
                strays.add(mapping);
            } else {
                mapped.add(topic.withMapping(mapping));
            }
        }
        TopicTable table = new TopicTable(version, TopicSet.of(mapped).over(plain), filterServers);
        return new RegistrationBody(table, strays, List.copyOf(skipped));
    }

    private void reserve(long bytes) throws BodyException {
        if (!budget.take(bytes)) {
            throw new BodyException(
                    BodyException.Kind.NO_MEMORY, "there is no memory for the topic table of this body now");
        }
    }

    private static void checkCount(String what, int count, int max) throws BodyException {
        if (count > max) {
            throw new BodyException(
                    BodyException.Kind.TOO_LARGE, "body holds more than the " + max + " " + what + " accepted");
        }
    }
}
