package io.github.raftns.namesrv.broker.address;

import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.wire.FailoverAnswer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Remembers for each address the broker that last named it as its own in a request, at this node or at a member that
 * was asked. It is empty when the node starts. Thread-safe; the lock is held only for work in memory.
 */
public final class SenderTable {
    /** Beyond this, the address that was used least recently is forgotten, and is then not verified. */
    private static final int ADDRESSES_MAX = 50_000;

    private record Seen(BrokerName name, long atNanos, long id, long idAtNanos) {
        /** A request without an id says nothing about an earlier one of the same name. */
        Seen merge(Seen other) {
            Seen later = other.atNanos - atNanos >= 0 ? other : this;
            if (!name.equals(other.name)) {
                return later;
            }
            boolean otherIdIsLater =
                    id == Sender.NO_ID || (other.id != Sender.NO_ID && other.idAtNanos - idAtNanos >= 0);
            Seen withId = otherIdIsLater ? other : this;
            return new Seen(name, later.atNanos, withId.id, withId.idAtNanos);
        }
    }

    private final MonotonicClock clock;
    private final Map<BrokerAddress, Seen> addresses = new LinkedHashMap<>(16, 0.75f, true); // guarded by this

    public SenderTable(MonotonicClock clock) {
        this.clock = clock;
    }

    /** Records a broker's request at the remoting port. */
    public void heard(BrokerSender broker) {
        heard(broker, Sender.NO_ID);
    }

    /** Records a replica's request at the controller port. */
    public void heard(BrokerSender broker, long replicaId) {
        long now = clock.nanoTime();
        put(broker.address(), new Seen(broker.name(), now, replicaId, now));
    }

    public synchronized Optional<Sender> at(BrokerAddress address) {
        return Optional.ofNullable(addresses.get(address))
                .map(seen -> new Sender(seen.name(), seen.id(), ageMillis(seen.atNanos())));
    }

    /** Returns what is known of these addresses, for another member. */
    public synchronized List<FailoverAnswer.Sender> report(List<String> asked) {
        List<FailoverAnswer.Sender> known = new ArrayList<>();
        for (String address : asked) {
            Seen seen = addresses.get(new BrokerAddress(address));
            if (seen != null) {
                known.add(FailoverAnswer.Sender.newBuilder()
                        .setAddress(address)
                        .setBroker(seen.name().value())
                        .setAgeMillis(ageMillis(seen.atNanos()))
                        .setId(seen.id())
                        .setIdAgeMillis(ageMillis(seen.idAtNanos()))
                        .build());
            }
        }
        return known;
    }

    /**
     * Adds what a member has reported.
     *
     * @param askedNanos when it was asked. Ages count from then, so that passing one on never makes it younger
     */
    public void reported(List<FailoverAnswer.Sender> senders, long askedNanos) {
        for (FailoverAnswer.Sender sender : senders) {
            put(
                    new BrokerAddress(sender.getAddress()),
                    new Seen(
                            new BrokerName(sender.getBroker()),
                            askedNanos - TimeUnit.MILLISECONDS.toNanos(sender.getAgeMillis() + 1),
                            sender.getId(),
                            askedNanos - TimeUnit.MILLISECONDS.toNanos(sender.getIdAgeMillis() + 1)));
        }
    }

    private synchronized void put(BrokerAddress address, Seen seen) {
        addresses.merge(address, seen, Seen::merge);
        if (addresses.size() > ADDRESSES_MAX) {
            addresses.remove(addresses.keySet().iterator().next());
        }
    }

    private long ageMillis(long atNanos) {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - atNanos);
    }
}
