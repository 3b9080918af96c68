package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicTable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Detects brokers that raise their data version without changing anything, so that their repeats need no log entry.
 * Brokers 5.1.4 to 5.3.3 that register in chunks raise it with every chunk.
 *
 * <p>For each registration content (everything but the version's counter and timestamp), it remembers the last version
 * and how many times in a row the version has changed. The state is local to this node: losing it costs log entries,
 * but never makes a table wrong. Thread-safe.
 *
 * <p>The version cannot be ignored, since {@code QUERY_DATA_VERSION} and tombstones use it. So a change of only the
 * version is dropped once the same content has come under a new version twice in a row, and is written after all when
 * the same version is repeated. See RocketMQ issues 7326 and 9520.
 *
 * <p>A broker that keeps raising its version writes each chunk once more after a node starts. Its stored version is
 * that of its last real change, so its queries are answered "changed".
 */
final class DataVersionTracker {
    /** One bump may be a change that was undone. Two in a row show a broker that raises its version every time. */
    static final int BUMPS_TOLERATED = 1;

    /** The limit for all brokers together. It covers hundreds of chunking brokers in a few megabytes. */
    static final int CONTENTS_MAX = 16_384;

    /** An odd hash multiplier with well-mixed bits. */
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private record Content(BrokerKey broker, long sum) {}

    private record Seen(DataVersion version, int bumps) {}

    private final Map<Content, Seen> seen;

    /** @param contentsMax the limit for all brokers together; the least recently seen content is evicted first */
    DataVersionTracker(int contentsMax) {
        this.seen = new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<Content, Seen> eldest) {
                return size() > contentsMax;
            }
        };
    }

    /**
     * Records a registration.
     *
     * @return whether the same content has arrived repeatedly, each time with a new version; false again as soon as a
     *     version is repeated
     */
    boolean recordAndCheckVersionOnly(Registration registration) {
        Content content = content(registration);
        DataVersion version = registration.table().version();
        synchronized (seen) {
            Seen before = seen.get(content);
            int bumps = before == null || before.version().equals(version) ? 0 : before.bumps() + 1;
            seen.put(content, new Seen(version, bumps));
            return bumps > BUMPS_TOLERATED;
        }
    }

    /**
     * Hashes the content. A collision cannot corrupt the table, because the diff still compares every topic. At worst,
     * a meaningful version is not stored.
     */
    private static Content content(Registration registration) {
        TopicTable table = registration.table();
        long sum = Objects.hash(
                registration.broker(),
                registration.haServerAddress(),
                registration.heartbeatTimeoutMillis(),
                registration.actingMaster(),
                registration.zone(),
                table.version().stateVersion(),
                table.filterServers());
        return new Content(
                registration.broker().key(), sum * MULTIPLIER + table.topics().hashCode());
    }
}
