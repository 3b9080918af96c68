package io.github.raftns.namesrv.registration;

import io.github.raftns.rpc.codec.TopicChecksums;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.LogIndex;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Caches the per-topic checksums of each master's last fully applied table, with the revision of its broker name, so
 * that {@link TopicTableReader} can skip unchanged topics. The state is local to this node: losing it costs time, but
 * never makes a table wrong. Thread-safe.
 */
final class TopicChecksumCache {
    /** Smaller tables are just as quick to parse in full. */
    static final int TOPICS_MIN = 128;

    /** The limit for all brokers together, which takes twelve megabytes. */
    static final int TOPICS_MAX = 1 << 20;

    /** @param revision the revision at which the whole table was applied */
    record Known(LogIndex revision, TopicChecksums checksums) {}

    private final int topicsMax;
    private final Map<BrokerKey, Known> tables = new LinkedHashMap<>(16, 0.75f, true); // least recently used first
    private int topics;

    /** @param topicsMax the limit for all brokers together; the least recently used table is evicted first */
    TopicChecksumCache(int topicsMax) {
        this.topicsMax = topicsMax;
    }

    /** Returns the checksums of the broker's latest table. */
    synchronized Optional<Known> of(BrokerKey broker) {
        return Optional.ofNullable(tables.get(broker));
    }

    /** Records that the table is applied at this revision, unless a later one is already cached. */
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

    /** Returns the number of cached topics. */
    synchronized int size() {
        return topics;
    }
}
