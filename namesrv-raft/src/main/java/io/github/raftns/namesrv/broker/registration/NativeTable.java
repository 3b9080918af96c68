package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.rpc.model.TopicTable;

/**
 * Adds up the parts in which a native broker sends its topics. The broker says with each part how many topics it holds.
 * Those are the same topics for as long as that number and the data version stay the same, so the table is whole once
 * that many different ones have come. Used by one thread at a time.
 */
final class NativeTable {
    private TopicSet reported = TopicSet.EMPTY;
    private DataVersion version; // null before the first part
    private long held;

    /** Adds a part, and returns whether the table is now whole. */
    boolean add(TopicTable part, long nowHeld) {
        if (!part.version().equals(version) || nowHeld != held) {
            reported = TopicSet.EMPTY;
            version = part.version();
            held = nowHeld;
        }
        reported = part.topics().over(reported);
        return reported.size() == held;
    }

    /** Returns those of the topics that no part had. */
    TopicSet omitted(TopicSet topics) {
        return topics.missingFrom(reported);
    }
}
