package io.github.raftns.namesrv.registration;

import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicTable;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Adds up the parts in which a native broker sends its topics. The broker says with each part how many topics it holds.
 * Those are the same topics for as long as that number and the data version stay the same, so the table is whole once
 * that many different ones have come. Used by one thread at a time.
 */
final class NativeTable {
    private final Set<TopicName> reported = new HashSet<>();
    private DataVersion version; // null before the first part
    private long held;

    /** Adds a part, and returns whether the table is now whole. */
    boolean add(TopicTable part, long nowHeld) {
        if (!part.version().equals(version) || nowHeld != held) {
            reported.clear();
            version = part.version();
            held = nowHeld;
        }
        part.topics().forEach(topic -> reported.add(topic.name()));
        return reported.size() == held;
    }

    /** Returns those of the topics that no part had. */
    List<TopicName> omitted(List<TopicName> topics) {
        return topics.stream()
                .filter(topic -> !reported.contains(topic))
                .sorted()
                .toList();
    }
}
