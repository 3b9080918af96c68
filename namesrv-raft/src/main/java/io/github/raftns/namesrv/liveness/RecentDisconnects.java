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
    private static final Duration JUDGED = Duration.ofSeconds(30);

    private record Known(Disconnect hangUp, Term told, long toldNanos) {}

    private final BrokerChannels channels;
    private final ContactBuffer buffer;
    private final ConcurrentMap<BrokerKey, Known> known = new ConcurrentHashMap<>();

    RecentDisconnects(BrokerChannels channels, ContactBuffer buffer) {
        this.channels = channels;
        this.buffer = buffer;
    }

    void note(BrokerKey broker, Epoch epoch, long atNanos) {
        known.merge(
                broker,
                new Known(new Disconnect(broker, epoch, atNanos), Term.NONE, 0),
                (before, now) -> before.hangUp.epoch().compareTo(now.hangUp.epoch()) > 0 ? before : now);
    }

    /** What the leader of that term is to be told: not what has come back, or was heard here since. */
    List<Disconnect> untold(Term term) {
        List<Disconnect> untold = new ArrayList<>();
        for (Known each : known.values()) {
            if (each.told.compareTo(term) < 0) {
                if (hasComeBack(each.hangUp)) {
                    known.remove(each.hangUp.broker(), each);
                } else {
                    untold.add(each.hangUp);
                }
            }
        }
        return untold;
    }

    /** The leader of that term has taken them in, and has what it was told before in that term. */
    void told(List<Disconnect> all, Term term, long nowNanos) {
        known.values().removeIf(each -> each.told.equals(term) && nowNanos - each.toldNanos > JUDGED.toNanos());
        for (Disconnect each : all) {
            // one that came after it on the same broker is still to be told
            known.computeIfPresent(
                    each.broker(),
                    (broker, present) -> present.hangUp.equals(each) ? new Known(each, term, nowNanos) : present);
        }
    }

    /**
     * Forgets registrations that have gone.
     *
     * @param at what that roll shows; of later registrations it says nothing
     */
    void keepOnly(Map<BrokerKey, BrokerDirectory.Registered> registered, LogIndex at) {
        known.values().removeIf(each -> {
            Epoch epoch = each.hangUp.epoch();
            BrokerDirectory.Registered present = registered.get(each.hangUp.broker());
            return epoch.index() <= at.value()
                    && (present == null || !present.epoch().equals(epoch));
        });
    }

    /** Nothing was judged here for so long. */
    void postpone(long nanos) {
        known.replaceAll((broker, each) -> new Known(each.hangUp, each.told, each.toldNanos + nanos));
    }

    private boolean hasComeBack(Disconnect disconnect) {
        return channels.open(disconnect.broker(), disconnect.epoch()) > 0
                || buffer.latest(disconnect.broker())
                        .filter(seen -> seen.epoch().equals(disconnect.epoch()))
                        .filter(seen -> seen.earliestNanos() - disconnect.atNanos() > 0)
                        .isPresent();
    }
}
