package io.github.raftns.namesrv.liveness;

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
 * What hung up on this node, kept until one leader has had the time to judge it. A leader knows nothing from before its
 * term (design A7), so the next one must be told again, or whoever died while the leadership changed would stay until
 * its lease ends.
 *
 * <p>Thread-safe: event loops put in; the owner of the leases, and whoever hears what became of a report, take out.
 */
final class RecentDisconnects {
    /**
     * A leader that has known of it for so long has asked the broker and all members, also when a thousand hung up at
     * once. What stands after that was alive, or is left to its lease, and the next leader need not hear of it.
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

    /** What the leader of that term is to be told: not what has come back, or was heard here since. */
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

    /** The leader of that term has taken them in, and has what it was told before in that term. */
    void markReported(List<Disconnect> all, Term term, long nowNanos) {
        entries.values()
                .removeIf(each -> each.reportedIn.equals(term) && nowNanos - each.reportedNanos > RETENTION.toNanos());
        for (Disconnect each : all) {
            // one that came after it on the same broker is still to be told
            entries.computeIfPresent(
                    each.broker(),
                    (broker, present) -> present.disconnect.equals(each) ? new Entry(each, term, nowNanos) : present);
        }
    }

    /**
     * Forgets registrations that have gone.
     *
     * @param at what that roll shows; of later registrations it says nothing
     */
    void keepOnly(Map<BrokerKey, BrokerDirectory.Registered> registered, LogIndex at) {
        entries.values().removeIf(each -> {
            Epoch epoch = each.disconnect.epoch();
            BrokerDirectory.Registered present = registered.get(each.disconnect.broker());
            return epoch.index() <= at.value()
                    && (present == null || !present.epoch().equals(epoch));
        });
    }

    /** Nothing was judged here for so long. */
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
