package io.github.raftns.namesrv.registration;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicTable;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Tells data versions that say something from those that only move. Brokers from 5.1.4 to 5.3.3 that register in chunks
 * count their data version up with every chunk, whether or not a topic changed (decision 16).
 *
 * <p>Remembered is, for each content of a registration (all but counter and timestamp of its version), the version it
 * came under and how often in a row that was another than the time before. Soft state of this node: forgetting costs
 * entries in the log, never a wrong table. Any thread.
 */
final class DataVersionTracker {
    /** A table that was changed and changed back moves a version once; twice in a row with nothing new is a clock. */
    static final int BUMPS_TOLERATED = 1;

    /**
     * Contents of all brokers together: those of hundreds of brokers in chunks, in a few megabytes whatever their
     * names.
     */
    static final int CONTENTS_MAX = 16_384;

    /** Odd, and without a pattern in its bits. */
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private record Content(BrokerKey broker, long sum) {}

    private record Seen(DataVersion version, int bumps) {}

    private final Map<Content, Seen> seen;

    /** @param contentsMax of all brokers together; the one not seen for longest goes first */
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
     * Notes a registration.
     *
     * @return whether its content is an old one, and its version has moved with each of its last arrivals. The same
     *     version a second time ends that: it has come to rest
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
     * A sum of hashes: two contents that share one are told apart in the state all the same, where every topic is
     * compared; at worst a version that says something is not stored.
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
        for (ReportedTopic topic : table.topics()) {
            sum = sum * MULTIPLIER + topic.hashCode();
        }
        return new Content(registration.broker().key(), sum);
    }
}
