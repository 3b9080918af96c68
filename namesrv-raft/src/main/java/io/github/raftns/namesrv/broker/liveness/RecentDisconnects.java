package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Keeps the disconnects seen on this node until one leader has had time to act on them. A leader knows nothing from
 * before its term, so each new leader is told again. Otherwise a broker that died during an election would stay until
 * its lease ends.
 *
 * <p>Thread-safe: event loops add; the liveness thread and the thread that completes a report remove.
 */
final class RecentDisconnects {
    /**
     * Within this time a leader has probed the broker and queried all members, even if a thousand brokers disconnected
     * at once. A broker that is still registered then was alive, or is left to its lease.
     */
    private static final Duration RETENTION = Duration.ofSeconds(30);

    private record Entry(Disconnect disconnect, Term reportedIn, long reportedNanos) {}

    private final BrokerChannels channels;
    private final ContactBuffer buffer;
    private final ConcurrentMap<BrokerKey, Entry> entries = new ConcurrentHashMap<>();

    RecentDisconnects(BrokerChannels channels, ContactBuffer buffer) {
        this.channels = channels;
        this.buffer = buffer;
    }

    void add(BrokerKey broker, Epoch epoch, long atNanos) {
        entries.merge(
                broker,
                new Entry(new Disconnect(broker, epoch, atNanos), Term.NONE, 0),
                (before, now) -> before.disconnect.epoch().compareTo(now.disconnect.epoch()) > 0 ? before : now);
    }

    /** The disconnects to report to the leader of that term, except of brokers that have come back to this node. */
    List<Disconnect> unreported(Term term) {
        List<Disconnect> untold = new ArrayList<>();
        for (Entry each : entries.values()) {
            if (each.reportedIn.compareTo(term) < 0) {
                if (hasComeBack(each.disconnect)) {
                    entries.remove(each.disconnect.broker(), each);
                } else {
                    untold.add(each.disconnect);
                }
            }
        }
        return untold;
    }

    /** The leader of that term has accepted these. Drops those that it accepted more than the retention time ago. */
    void markReported(List<Disconnect> all, Term term, long nowNanos) {
        entries.values()
                .removeIf(each -> each.reportedIn.equals(term) && nowNanos - each.reportedNanos > RETENTION.toNanos());
        for (Disconnect each : all) {
            // A newer disconnect of the same broker is still to be reported.
            entries.computeIfPresent(
                    each.broker(),
                    (broker, present) -> present.disconnect.equals(each) ? new Entry(each, term, nowNanos) : present);
        }
    }

    /**
     * Forgets registrations that have gone.
     *
     * @param at the log index of {@code registered}; registrations with a later epoch are kept
     */
    void keepOnly(Map<BrokerKey, BrokerDirectory.Registered> registered, LogIndex at) {
        entries.values().removeIf(each -> {
            Epoch epoch = each.disconnect.epoch();
            BrokerDirectory.Registered present = registered.get(each.disconnect.broker());
            return epoch.index() <= at.value()
                    && (present == null || !present.epoch().equals(epoch));
        });
    }

    /** Extends the retention by a pause of this node. */
    void postpone(long nanos) {
        entries.replaceAll((broker, each) -> new Entry(each.disconnect, each.reportedIn, each.reportedNanos + nanos));
    }

    private boolean hasComeBack(Disconnect disconnect) {
        return channels.open(disconnect.broker(), disconnect.epoch()) > 0
                || buffer.latest(disconnect.broker())
                        .filter(seen -> seen.epoch().equals(disconnect.epoch()))
                        .filter(seen -> seen.earliestNanos() - disconnect.atNanos() > 0)
                        .isPresent();
    }
}
