package io.github.raftns.namesrv.broker.address;

import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.StockTiming;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.wire.FailoverAnswer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Records each broker's last request and its address. Liveness reads a broker's registration period here, provisional
 * routes read its silence and whether it has left, and failover reads which broker last named an address as its own, at
 * this node or at a member that was asked. Nothing here renews a lease or is a controller heartbeat.
 *
 * <p>It is empty when the node starts. Thread-safe; the lock is held only for work in memory.
 *
 * <p>A node that has not heard a broker asks the members, since a broker may talk to only some nodes.
 */
public final class BrokerContacts {
    /**
     * Holds when the broker at an address last used the remoting port and the controller port. At least one is set.
     *
     * @param closedNanos when it last closed a connection to this node's controller port
     * @param heartbeatNanos when it last sent a heartbeat to that port. Unlike the other times, no member reports it
     */
    private record Seen(
            BrokerName name,
            OptionalLong remotingNanos,
            long id,
            OptionalLong controllerNanos,
            OptionalLong closedNanos,
            OptionalLong heartbeatNanos) {
        Seen(BrokerName name, OptionalLong remotingNanos, long id, OptionalLong controllerNanos) {
            this(name, remotingNanos, id, controllerNanos, OptionalLong.empty(), OptionalLong.empty());
        }

        Seen merge(Seen other) {
            if (!name.equals(other.name)) {
                return isBefore(other.lastNanos(), lastNanos()) ? this : other;
            }
            Seen withId = isBefore(other.controllerNanos, controllerNanos) ? this : other;
            return new Seen(
                    name,
                    later(remotingNanos, other.remotingNanos),
                    withId.id,
                    withId.controllerNanos,
                    later(closedNanos, other.closedNanos),
                    later(heartbeatNanos, other.heartbeatNanos));
        }

        boolean usesController() {
            return isInUse(controllerNanos, lastNanos().getAsLong());
        }

        /** Returns whether a request at the controller port is recent at that time, and no close has followed it. */
        boolean isInUse(OptionalLong requestNanos, long nanos) {
            return isBefore(closedNanos, requestNanos)
                    && nanos - requestNanos.getAsLong() < StockTiming.ROLE_REQUEST_GAP.toNanos();
        }

        private OptionalLong lastNanos() {
            return later(remotingNanos, controllerNanos);
        }

        private static OptionalLong later(OptionalLong one, OptionalLong other) {
            return isBefore(one, other) ? other : one;
        }

        private static boolean isBefore(OptionalLong one, OptionalLong other) {
            return other.isPresent() && (one.isEmpty() || one.getAsLong() - other.getAsLong() < 0);
        }
    }

    private final MonotonicClock clock;
    private final BoundedMap<BrokerSender, LastRequest> brokers; // guarded by this
    private final BoundedMap<BrokerAddress, Seen> addresses; // guarded by this

    public BrokerContacts(MonotonicClock clock, Supplier<RouteView> views) {
        this.clock = clock;
        this.brokers = BoundedMap.ofBrokers(views);
        this.addresses = new BoundedMap<>(
                Comparator.<BrokerAddress>naturalOrder(),
                (address, seen) ->
                        (long) address.value().length() + seen.name().value().length(),
                (address, seen) -> views.get().hasBrokerAt(seen.name(), address));
    }

    /** Records a broker's request at the remoting port. */
    public synchronized void requested(BrokerSender broker, long connection, boolean unregisters) {
        long now = clock.nanoTime();
        LastRequest last = brokers.get(broker);
        LastRequest request = last == null ? LastRequest.first(now, connection) : last.next(now, connection);
        brokers.put(broker, unregisters ? request.leftAt(now) : request);
        put(broker.address(), new Seen(broker.name(), OptionalLong.of(now), Sender.NO_ID, OptionalLong.empty()));
    }

    /** Records a replica's request for the controller, which another node may have forwarded. */
    public void requestedAtController(BrokerSender broker, long replicaId) {
        put(
                broker.address(),
                new Seen(broker.name(), OptionalLong.empty(), replicaId, OptionalLong.of(clock.nanoTime())));
    }

    /** Records a replica's heartbeat at this node's controller port. */
    public void heartbeatAtController(BrokerSender broker, long replicaId) {
        OptionalLong now = OptionalLong.of(clock.nanoTime());
        put(broker.address(), new Seen(broker.name(), OptionalLong.empty(), replicaId, now, OptionalLong.empty(), now));
    }

    /** Records that a replica has closed the connection of its controller heartbeats. */
    public synchronized void disconnectedFromController(BrokerAddress address) {
        Seen seen = addresses.get(address);
        if (seen != null) {
            addresses.put(
                    address,
                    new Seen(
                            seen.name(),
                            seen.remotingNanos(),
                            seen.id(),
                            seen.controllerNanos(),
                            OptionalLong.of(clock.nanoTime()),
                            seen.heartbeatNanos()));
        }
    }

    /**
     * Returns whether a replica sends heartbeats to this node's controller port, and has not closed that connection.
     */
    public synchronized boolean getsControllerHeartbeatsFrom(BrokerSender broker) {
        Seen seen = addresses.get(broker.address());
        return seen != null
                && seen.name().equals(broker.name())
                && seen.isInUse(seen.heartbeatNanos(), clock.nanoTime());
    }

    /** Records that stock brokers have closed a connection to the remoting port. */
    public synchronized void disconnected(long connection) {
        brokers.replaceIf(last -> last.connection() == connection, last -> last.leftAt(clock.nanoTime()));
    }

    public synchronized Optional<LastRequest> of(BrokerSender broker) {
        return Optional.ofNullable(brokers.get(broker));
    }

    /** Forgets the last requests of these brokers, if they are older than that. */
    public synchronized void forget(Predicate<BrokerSender> these, Duration age) {
        long now = clock.nanoTime();
        brokers.removeIf((broker, last) -> now - last.atNanos() > age.toNanos() && these.test(broker));
    }

    public synchronized Optional<Sender> at(BrokerAddress address) {
        return Optional.ofNullable(addresses.get(address))
                .map(seen ->
                        new Sender(seen.name(), seen.id(), ageMillis(seen.remotingNanos()), seen.usesController()));
    }

    /** Returns what is known of these addresses, for another member. */
    public synchronized List<FailoverAnswer.Sender> report(List<String> asked) {
        List<FailoverAnswer.Sender> known = new ArrayList<>();
        for (String address : asked) {
            Seen seen = addresses.get(new BrokerAddress(address));
            if (seen != null) {
                FailoverAnswer.Sender.Builder sender = FailoverAnswer.Sender.newBuilder()
                        .setAddress(address)
                        .setBroker(seen.name().value())
                        .setId(seen.id());
                ageMillis(seen.remotingNanos()).ifPresent(sender::setAgeMillis);
                ageMillis(seen.controllerNanos()).ifPresent(sender::setIdAgeMillis);
                known.add(sender.build());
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
                            sender.hasAgeMillis() ? before(askedNanos, sender.getAgeMillis()) : OptionalLong.empty(),
                            sender.getId(),
                            sender.hasIdAgeMillis()
                                    ? before(askedNanos, sender.getIdAgeMillis())
                                    : OptionalLong.empty()));
        }
    }

    private synchronized void put(BrokerAddress address, Seen seen) {
        Seen former = addresses.get(address);
        addresses.put(address, former == null ? seen : former.merge(seen));
    }

    private OptionalLong ageMillis(OptionalLong atNanos) {
        return atNanos.isEmpty()
                ? atNanos
                : OptionalLong.of(TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - atNanos.getAsLong()));
    }

    /** Converts a reported age to a time. It adds a millisecond, because the age was rounded down. */
    private static OptionalLong before(long nanos, long ageMillis) {
        return OptionalLong.of(nanos - TimeUnit.MILLISECONDS.toNanos(ageMillis + 1));
    }
}
