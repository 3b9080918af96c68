package io.github.raftns.rpc.model;

import java.util.Objects;

/**
 * Holds one topic as one broker reports it: its configuration and, for a static topic, its mapping.
 *
 * @param mapping null for all but static topics, and for static ones whose mapping is not said here
 * @param fifo whether it has the attribute {@code message.type=FIFO}; a cluster below feature level 4 ignores that
 */
public record ReportedTopic(TopicConfig config, TopicMapping mapping, boolean fifo) {
    public ReportedTopic {
        Objects.requireNonNull(config, "config");
    }

    /** One whose message type is not FIFO. */
    public ReportedTopic(TopicConfig config, TopicMapping mapping) {
        this(config, mapping, false);
    }

    /** One that is no static topic. */
    public static ReportedTopic of(TopicConfig config) {
        return new ReportedTopic(config, null);
    }

    /** What becomes of a topic that is known already: a mapping that is not said again stays, as in stock. */
    public ReportedTopic over(ReportedTopic known) {
        return mapping != null || known == null || known.mapping() == null ? this : withMapping(known.mapping());
    }

    public ReportedTopic withMapping(TopicMapping other) {
        return new ReportedTopic(config, other, fifo);
    }

    public TopicName name() {
        return config.topic();
    }
}
