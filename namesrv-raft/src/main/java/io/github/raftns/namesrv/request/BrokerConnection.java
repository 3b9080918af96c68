package io.github.raftns.namesrv.request;

import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.server.Peer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What is remembered of a connection on which somebody spoke as a broker: which registrations were acknowledged on it,
 * so that a goodbye names the one it was meant for (design D6) and a first renewal is told from a later one (D8); which
 * are not answered yet, so that a goodbye sent after one is not overtaken by it (L5); in which order they came, so that
 * a whole table is told from chunks (D7); and how the last requests were answered, without which its end says nothing
 * (D11). Lives as the peer's attachment; event loop of that peer only, save for its {@link #replies}.
 */
public final class BrokerConnection {
    /** Brokers on one connection; a container has a few dozen. */
    private static final int BROKERS_MAX = 1_024;

    /** Brokers whose registrations are kept in order. */
    private static final int HISTORIES_MAX = 64;

    /** One registration of a broker. */
    public record Registered(BrokerKey broker, Epoch epoch) {}

    private final Map<BrokerSender, Registered> acknowledged = new LinkedHashMap<>(4, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<BrokerSender, Registered> eldest) {
            return size() > BROKERS_MAX;
        }
    };

    private final Map<BrokerSender, RegistrationHistory> histories = new LinkedHashMap<>(4, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<BrokerSender, RegistrationHistory> eldest) {
            return size() > HISTORIES_MAX;
        }
    };
    private final Map<BrokerSender, CompletableFuture<Outcome>> confirmations = new HashMap<>();
    private final InFlightRequests registrations = new InFlightRequests();
    private final Set<BrokerSender> unregistering = ConcurrentHashMap.newKeySet(1); // read by any thread
    private final ReplyHistory replies = new ReplyHistory();
    private Registered sole; // null when there is none or more than one
    private long lastHeartbeatNanos;
    private boolean isNative;
    private volatile boolean closed; // written by the event loop
    private boolean closeSuggestsFailure;
    private CompletionStage<Boolean> senderProbe; // null until it is asked
    private long senderProbeNanos;

    /** Null for a peer that never spoke as a broker: a client. */
    public static BrokerConnection find(Peer peer) {
        return peer.attachment() instanceof BrokerConnection known ? known : null;
    }

    public static BrokerConnection of(Peer peer) {
        BrokerConnection known = find(peer);
        if (known != null) {
            return known;
        }
        BrokerConnection fresh = new BrokerConnection();
        peer.attach(fresh);
        return fresh;
    }

    /** Whether that is news to liveness; after the end too, and then the end is news as well. */
    public boolean acknowledge(BrokerIdentity broker, Epoch epoch, long nowNanos) {
        Registered registered = new Registered(broker.key(), epoch);
        boolean known = registered.equals(acknowledged.put(BrokerSender.of(broker), registered));
        sole = acknowledged.size() == 1 ? registered : null;
        lastHeartbeatNanos = nowNanos;
        return !known;
    }

    /**
     * The connection is gone.
     *
     * @param abandoned gets the registrations of it that are not answered yet, until they are
     * @param counts whether that may speak against its brokers
     */
    public void markClosed(InFlightRequests abandoned, boolean suggestsFailure) {
        closed = true;
        closeSuggestsFailure = suggestsFailure;
        for (BrokerSender broker : registrations.senders()) {
            abandoned.begins(broker);
            registrations.after(broker, () -> abandoned.ends(broker));
        }
    }

    /** What was acknowledged may not be what stands. */
    public void forget(BrokerIdentity broker) {
        acknowledged.remove(BrokerSender.of(broker));
        sole = null;
    }

    /** The client on it is ours. */
    void markNative() {
        isNative = true;
    }

    /**
     * Whether the client on it is ours: one that speaks with one node at a time, leaves it for many reasons, and says so
     * when its broker ends.
     */
    public boolean isNative() {
        return isNative;
    }

    /** Whether its end may speak against a broker whose registration was acknowledged only after it. */
    public boolean closeSuggestsFailure() {
        return closeSuggestsFailure;
    }

    /** Any thread. */
    public boolean isClosed() {
        return closed;
    }

    /**
     * Whom a frame of any kind on this connection speaks for, once in every interval: the one broker that registered on
     * it, null where there are several or none.
     */
    public Registered takeDueHeartbeat(long nowNanos, long intervalNanos) {
        if (sole == null || nowNanos - lastHeartbeatNanos < intervalNanos) {
            return null;
        }
        lastHeartbeatNanos = nowNanos;
        return sole;
    }

    /** Notes a registration that arrived; see {@link RegistrationHistory#recordAndCheckRepeat}. */
    public boolean recordAndCheckRepeat(BrokerIdentity broker, RegistrationFingerprint arrived) {
        return histories
                .computeIfAbsent(BrokerSender.of(broker), who -> new RegistrationHistory())
                .recordAndCheckRepeat(arrived);
    }

    public Optional<Epoch> acknowledged(BrokerIdentity broker) {
        return Optional.ofNullable(acknowledged.get(BrokerSender.of(broker))).map(Registered::epoch);
    }

    /**
     * A registration came that is not answered in this turn. {@link #registrationFinished} follows, whatever becomes of it.
     */
    public void registrationStarted(BrokerIdentity broker) {
        registrations.begins(BrokerSender.of(broker));
    }

    /** Its registrations under way are not wanted any more, as far as they have not left this node. */
    public void unregisterReceived(BrokerIdentity broker) {
        if (registrations.any(BrokerSender.of(broker))) {
            unregistering.add(BrokerSender.of(broker));
        }
    }

    /**
     * Whether the broker may be there still: it has neither hung up nor said goodbye behind a registration under way. Any
     * thread.
     */
    public boolean wantsRegistration(BrokerIdentity broker) {
        return !closed && !unregistering.contains(BrokerSender.of(broker));
    }

    /** It is decided, and acknowledged if it stands. */
    public void registrationFinished(BrokerIdentity broker) {
        BrokerSender sender = BrokerSender.of(broker);
        registrations.ends(sender);
        if (!registrations.any(sender)) {
            unregistering.remove(sender);
        }
    }

    /**
     * Runs the action once no registration of the broker is under way on this connection: at once, when there is none.
     */
    public void afterRegistrations(BrokerIdentity broker, Runnable action) {
        registrations.after(BrokerSender.of(broker), action);
    }

    /** The leader's word on a renewal that is awaited already, or null. */
    public CompletableFuture<Outcome> pendingConfirmation(BrokerSender broker) {
        return confirmations.get(broker);
    }

    public void confirmationStarted(BrokerSender broker, CompletableFuture<Outcome> result) {
        confirmations.put(broker, result);
    }

    public void confirmationFinished(BrokerSender broker) {
        confirmations.remove(broker);
    }

    /** Whether its peer is still there, as far as that was asked since then; null when it was not. */
    public CompletionStage<Boolean> senderProbe(long sinceNanos) {
        return senderProbeNanos - sinceNanos >= 0 ? senderProbe : null;
    }

    public void senderProbeStarted(CompletionStage<Boolean> result, long nowNanos) {
        senderProbe = result;
        senderProbeNanos = nowNanos;
    }

    /** How its requests were answered; any thread. */
    public ReplyHistory replies() {
        return replies;
    }
}
