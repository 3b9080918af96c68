package io.github.raftns.namesrv.request;

import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.server.Peer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Holds the state of a connection on which a broker has sent requests. It remembers:
 *
 * <ul>
 *   <li>which registrations were acknowledged on it, so that an unregister removes the right epoch, and the first
 *       renewal on a connection can be confirmed with the leader;
 *   <li>what the handlers attach for each broker;
 *   <li>how recent requests were answered, to decide whether a disconnect suggests that the broker died.
 * </ul>
 *
 * <p>It is attached to the {@link Peer} and confined to that peer's event loop, except where a method says otherwise.
 */
public final class BrokerConnection {
    /** The most brokers that are remembered per connection. A broker container has a few dozen. */
    private static final int BROKERS_MAX = 1_024;

    /** Identifies one registration of a broker. */
    public record Registered(BrokerKey broker, Epoch epoch) {}

    private final Map<BrokerSender, Registered> acknowledged = boundedMap();
    private final Map<BrokerSender, Object> attachments = boundedMap();

    private final Map<BrokerSender, CompletableFuture<Outcome>> confirmations = new HashMap<>();

    private final ReplyHistory replies = new ReplyHistory();
    private Registered sole; // the only acknowledged broker; null if there are none or several
    private long lastHeartbeatNanos;
    private boolean isNative;
    private volatile CloseKind closeKind; // null while it is open; written by the event loop
    private CompletionStage<Boolean> senderProbe; // null until the sender is probed
    private long senderProbeNanos;
    private volatile LogIndex sentAfter = LogIndex.NONE; // written by the event loop

    /** Returns the peer's state, or null if it has never sent a broker request, as producers and consumers do not. */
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
        peer.keepAtConnectionLimit();
        return fresh;
    }

    /**
     * Records an acknowledged registration, and returns whether it is new on this connection, so that liveness must be
     * told. If the connection is already closed, liveness must then be told of the close as well.
     */
    public boolean acknowledge(BrokerIdentity broker, Epoch epoch, long nowNanos) {
        Registered registered = new Registered(broker.key(), epoch);
        boolean known = registered.equals(acknowledged.put(BrokerSender.of(broker), registered));
        sole = acknowledged.size() == 1 ? registered : null;
        lastHeartbeatNanos = nowNanos;
        return !known;
    }

    public void markClosed(CloseKind kind) {
        closeKind = kind;
    }

    /** Forgets the broker's acknowledged epoch, because it may no longer be the current one. */
    public void forget(BrokerIdentity broker) {
        acknowledged.remove(BrokerSender.of(broker));
        sole = null;
    }

    /** Records that the peer is the raftns client. */
    void markNative() {
        isNative = true;
    }

    /**
     * Returns whether the peer is the raftns client. That client talks to one node at a time, leaves a node for many
     * reasons, and unregisters when its broker stops.
     */
    public boolean isNative() {
        return isNative;
    }

    /** Returns how the connection closed, or null. A registration may be acknowledged after the close. */
    public CloseKind closeKind() {
        return closeKind;
    }

    /** Returns whether the connection has closed. Any thread may call it. */
    public boolean isClosed() {
        return closeKind != null;
    }

    /**
     * Returns the registration for which a request of any kind counts as a heartbeat, at most once per interval.
     * Returns null within the interval, and unless exactly one broker has registered on this connection.
     */
    public Registered takeDueHeartbeat(long nowNanos, long intervalNanos) {
        if (sole == null || nowNanos - lastHeartbeatNanos < intervalNanos) {
            return null;
        }
        lastHeartbeatNanos = nowNanos;
        return sole;
    }

    public Optional<Epoch> acknowledged(BrokerIdentity broker) {
        return Optional.ofNullable(acknowledged.get(BrokerSender.of(broker))).map(Registered::epoch);
    }

    /** Returns the confirmation that was requested from the leader for this broker and is still pending, or null. */
    public CompletableFuture<Outcome> pendingConfirmation(BrokerSender broker) {
        return confirmations.get(broker);
    }

    public void confirmationStarted(BrokerSender broker, CompletableFuture<Outcome> result) {
        confirmations.put(broker, result);
    }

    public void confirmationFinished(BrokerSender broker) {
        confirmations.remove(broker);
    }

    /** Returns the result of the last probe of the sender, or null if none was started since the given time. */
    public CompletionStage<Boolean> senderProbe(long sinceNanos) {
        return senderProbeNanos - sinceNanos >= 0 ? senderProbe : null;
    }

    public void senderProbeStarted(CompletionStage<Boolean> result, long nowNanos) {
        senderProbe = result;
        senderProbeNanos = nowNanos;
    }

    /** Returns the one object that is kept for a broker as long as this connection lasts. */
    public <T> T attachment(BrokerSender broker, Class<T> type, Supplier<T> first) {
        return type.cast(attachments.computeIfAbsent(broker, none -> first.get()));
    }

    /** Returns a broker of that name whose registration was acknowledged on this connection. */
    public Optional<BrokerSender> registeredAs(BrokerName name) {
        return acknowledged.keySet().stream()
                .filter(broker -> broker.name().equals(name))
                .findFirst();
    }

    /**
     * Returns the index that was applied before the last probe that the peer answered. Any request that is read from
     * now on was sent after that index. Any thread may call it.
     */
    public LogIndex sentAfter() {
        return sentAfter;
    }

    /** Records that the peer has answered a probe which was sent after this index was applied. */
    public void answeredProbeAfter(LogIndex applied) {
        sentAfter = applied;
    }

    /** Returns the history of this connection's replies. May be called from any thread. */
    public ReplyHistory replies() {
        return replies;
    }

    private static <V> Map<BrokerSender, V> boundedMap() {
        return new LinkedHashMap<>(4, 0.75f, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<BrokerSender, V> eldest) {
                return size() > BROKERS_MAX;
            }
        };
    }
}
