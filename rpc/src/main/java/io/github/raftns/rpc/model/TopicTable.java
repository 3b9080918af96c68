package io.github.raftns.rpc.model;

import java.util.Collection;
import java.util.Objects;

/**
 * Holds the decoded body of a registration. It does not say whether it is the broker's whole table, one topic or one
 * part of a split table; nothing may be concluded from a topic's absence.
 */
public record TopicTable(DataVersion version, TopicSet topics, FilterServers filterServers) {
    public static final TopicTable EMPTY = new TopicTable(DataVersion.INITIAL, TopicSet.EMPTY, FilterServers.UNSAID);

    public TopicTable {
        Objects.requireNonNull(version, "version");
        Objects.requireNonNull(topics, "topics");
        Objects.requireNonNull(filterServers, "filterServers");
    }

    /** @throws IllegalArgumentException when a topic occurs twice */
    public TopicTable(DataVersion version, Collection<ReportedTopic> topics, FilterServers filterServers) {
        this(version, TopicSet.of(topics), filterServers);
    }
}
