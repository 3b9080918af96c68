package io.github.raftns.namesrv.registration;

import io.github.raftns.rpc.codec.TopicChecksums;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.LogIndex;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * How the tables of masters are written that the state had whole, and at which revision of the broker's group. Soft state of this node: forgetting costs time, never a wrong table. Any thread.
 */
final class TopicChecksumCache {
    /** Smaller ones are read as quickly. */
    static final int TOPICS_MIN = 128;

    /** Of all brokers together: twelve megabytes. */
    static final int TOPICS_MAX = 1 << 20;

    /** @param revision at which the state had that table whole */
    record Known(LogIndex revision, TopicChecksums checksums) {}

    private final int topicsMax;
    private final Map<BrokerKey, Known> tables =
            new LinkedHashMap<>(16, 0.75f, true); // the one not used for longest first
    private int topics;

    /** @param topicsMax of all brokers together; the one not asked for for longest goes first */
    TopicChecksumCache(int topicsMax) {
        this.topicsMax = topicsMax;
    }

    /** The latest one of this broker. */
    synchronized Optional<Known> of(BrokerKey broker) {
        return Optional.ofNullable(tables.get(broker));
    }

    /** The state has that table at this revision; what is known of a later one stays. */
    synchronized void remember(LogIndex revision, BrokerKey broker, TopicChecksums checksums) {
        Known before = tables.get(broker);
        if (checksums.size() < TOPICS_MIN
                || checksums.size() > topicsMax
                || (before != null && before.revision().compareTo(revision) > 0)) {
            return;
        }
        tables.put(broker, new Known(revision, checksums));
        topics += checksums.size() - (before == null ? 0 : before.checksums().size());
        Iterator<Known> eldest = tables.values().iterator();
        while (topics > topicsMax) {
            topics -= eldest.next().checksums().size();
            eldest.remove();
        }
    }

    /** Topics known now. */
    synchronized int size() {
        return topics;
    }
}
