package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.Term;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Buffers the last heartbeat and disconnect of each registration for the leader, and knows whose renewals are suspect.
 * There is one record for a broker, of its latest epoch, so the number of brokers bounds the memory.
 *
 * <p>A leader knows nothing from before its term, so a disconnect is reported to each new leader, until the broker
 * comes back or is removed. A disconnect that does not {@linkplain Disconnect#counts count} is reported only once if
 * the broker's address is proven, since the next leader would not know that the broker has answered after it.
 * Thread-safe; the lock is held only for work in memory.
 */
final class HeartbeatBuffer {
    /** How long the leader must confirm a broker's renewals after a disconnect or the start of an eviction. */
    static final Duration SUSPECT_FOR = Duration.ofSeconds(10);

    private static final class Seen {
        private final Epoch epoch;
        private LastContact contact; // null before the first heartbeat
        private Long suspectedNanos; // null if the broker was never suspect
        private Disconnect disconnect; // null if there is none to report
        private Term disconnectReportedIn = Term.NONE;

        Seen(Epoch epoch) {
            this.epoch = epoch;
        }
    }

    private final BrokerChannels channels;
    private final Predicate<BrokerKey> isProven;
    private final Map<BrokerKey, Seen> brokers = new HashMap<>(); // guarded by this
    private final Set<Seen> undrained = new LinkedHashSet<>(); // guarded by this
    private final Map<NodeId, Long> lastReportNanos = new HashMap<>(); // guarded by this

    /** @param isProven whether a broker's address has answered this node */
    HeartbeatBuffer(BrokerChannels channels, Predicate<BrokerKey> isProven) {
        this.channels = channels;
        this.isProven = isProven;
    }

    synchronized void add(LastContact contact) {
        recordOf(contact.broker(), contact.epoch()).ifPresent(seen -> {
            seen.contact = seen.contact == null ? contact : LastContact.laterOf(seen.contact, contact);
            undrained.add(seen);
        });
    }

    /** Notes that a member has sent a report of heartbeats, even an empty one. */
    synchronized void reportedBy(NodeId member, long nowNanos) {
        lastReportNanos.put(member, nowNanos);
    }

    synchronized boolean hasReportedSince(NodeId member, long nanos) {
        return lastReportNanos.getOrDefault(member, nanos) - nanos > 0;
    }

    /** Returns the latest heartbeat of each broker that has got one since the last call. */
    synchronized List<LastContact> drain() {
        List<LastContact> drained = undrained.stream().map(seen -> seen.contact).toList();
        undrained.clear();
        return drained;
    }

    /** Returns the latest heartbeat, whether drained or not. */
    synchronized Optional<LastContact> latest(BrokerKey broker, Epoch epoch) {
        return find(broker, epoch).map(seen -> seen.contact);
    }

    synchronized void suspect(BrokerKey broker, Epoch epoch, long nowNanos) {
        recordOf(broker, epoch).ifPresent(seen -> seen.suspectedNanos = nowNanos);
    }

    synchronized boolean isSuspect(BrokerKey broker, Epoch epoch, long nowNanos) {
        return find(broker, epoch)
                .map(seen -> seen.suspectedNanos)
                .filter(since -> nowNanos - since < SUSPECT_FOR.toNanos())
                .isPresent();
    }

    /** Records that the broker has closed its last channel to this node. A close that counts makes it suspect. */
    synchronized void disconnected(Disconnect disconnect) {
        recordOf(disconnect.broker(), disconnect.epoch()).ifPresent(seen -> {
            if (disconnect.counts()) {
                seen.suspectedNanos = disconnect.atNanos();
            }
            seen.disconnect = disconnect;
            seen.disconnectReportedIn = Term.NONE;
        });
    }

    /** Returns the disconnects to report to the leader of that term, except of brokers that have come back. */
    synchronized List<Disconnect> unreported(Term term) {
        return brokers.values().stream()
                .filter(seen -> seen.disconnect != null
                        && seen.disconnectReportedIn.compareTo(term) < 0
                        && (seen.disconnect.counts()
                                || seen.disconnectReportedIn.equals(Term.NONE)
                                || !isProven.test(seen.disconnect.broker()))
                        && !hasComeBack(seen))
                .map(seen -> seen.disconnect)
                .toList();
    }

    /** Marks disconnects as accepted by that term's leader. A broker's newer disconnect stays unreported. */
    synchronized void onReported(List<Disconnect> accepted, Term term) {
        for (Disconnect each : accepted) {
            find(each.broker(), each.epoch())
                    .filter(seen -> each.equals(seen.disconnect))
                    .ifPresent(seen -> seen.disconnectReportedIn = term);
        }
    }

    /** Forgets the registrations that have gone. */
    synchronized void forget(BiPredicate<BrokerKey, Epoch> isGone) {
        brokers.entrySet().removeIf(each -> isGone.test(each.getKey(), each.getValue().epoch));
        undrained.removeIf(seen -> isGone.test(seen.contact.broker(), seen.epoch));
    }

    private boolean hasComeBack(Seen seen) {
        return channels.open(seen.disconnect.broker(), seen.epoch) > 0
                || (seen.contact != null && seen.contact.earliestNanos() - seen.disconnect.atNanos() > 0);
    }

    private Optional<Seen> find(BrokerKey broker, Epoch epoch) {
        return Optional.ofNullable(brokers.get(broker)).filter(seen -> seen.epoch.equals(epoch));
    }

    /** Returns the record of that epoch, replacing that of an earlier epoch. Empty if a later epoch is known. */
    private Optional<Seen> recordOf(BrokerKey broker, Epoch epoch) {
        Seen known = brokers.get(broker);
        if (known == null || known.epoch.compareTo(epoch) < 0) {
            undrained.remove(known);
            brokers.put(broker, new Seen(epoch));
        }
        return find(broker, epoch);
    }
}
