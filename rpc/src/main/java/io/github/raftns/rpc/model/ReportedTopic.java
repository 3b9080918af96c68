package io.github.raftns.rpc.model;

import java.util.Objects;

/**
 * Holds one topic as one broker reports it: its configuration and, for a static topic, its mapping.
 *
 * @param mapping null for all but static topics, and for static ones whose mapping this report omits
 * @param mark the attribute that binds its keys to queues, or null
 */
public record ReportedTopic(TopicConfig config, TopicMapping mapping, OrderMark mark) {
    /** @throws IllegalArgumentException when the mark is no attribute */
    public ReportedTopic {
        Objects.requireNonNull(config, "config");
        if (mark != null && !mark.isAttribute()) {
            throw new IllegalArgumentException("a broker cannot report " + mark + " for the topic " + config.topic()
                    + "; put an item into that key-value namespace instead");
        }
    }

    /** Creates a topic without a mark. */
    public ReportedTopic(TopicConfig config, TopicMapping mapping) {
        this(config, mapping, null);
    }

    /** Creates a topic that is not static, and so has no mapping. */
    public static ReportedTopic of(TopicConfig config) {
        return new ReportedTopic(config, null);
    }

    /** Returns this report merged with the known topic. As in stock, the known mapping stays if the report has none. */
    public ReportedTopic over(ReportedTopic known) {
        return mapping != null || known == null || known.mapping() == null ? this : withMapping(known.mapping());
    }

    public ReportedTopic withMapping(TopicMapping other) {
        return new ReportedTopic(config, other, mark);
    }

    public TopicName name() {
        return config.topic();
    }
}
