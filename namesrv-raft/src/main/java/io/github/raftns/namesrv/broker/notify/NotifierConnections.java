package io.github.raftns.namesrv.broker.notify;

import io.github.raftns.namesrv.metrics.NoticeResult;
import io.github.raftns.rpc.client.ConnectionCache;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Sends notices to brokers over cached connections. Those to one address are sent in the order of the calls, so the
 * last that a broker receives is the latest. A failure ends one notice, and the next one reconnects. No address waits
 * for another.
 *
 * <p>{@link #send} is called by one thread; the rest happens on event loops.
 */
final class NotifierConnections {
    private final ConnectionCache connections;
    private final MonotonicClock clock;
    private final int addressesMax;
    /** The last send to each address, while it is in flight. */
    private final ConcurrentMap<HostPort, CompletableFuture<Void>> lastSends = new ConcurrentHashMap<>();

    NotifierConnections(RpcClient client, MonotonicClock clock, int addressesMax) {
        this.connections = new ConnectionCache(client, clock);
        this.clock = clock;
        this.addressesMax = addressesMax;
    }

    /**
     * Returns at once.
     *
     * @param deadline on the monotonic clock; a request that is not sent by then is given up
     * @return {@code SENT} once the socket has taken it, or {@code DROPPED} if too many addresses are connected; fails
     *     if the address is invalid, cannot be reached in time or closes the connection
     */
    CompletionStage<NoticeResult> send(BrokerAddress to, OutgoingRequest request, long deadline) {
        HostPort address;
        try {
            address = to.hostPort();
        } catch (IllegalArgumentException notAnAddress) {
            return CompletableFuture.failedStage(notAnAddress);
        }
        if (connections.size() >= addressesMax && connections.find(address).isEmpty()) {
            return CompletableFuture.completedStage(NoticeResult.DROPPED);
        }
        CompletableFuture<Void> sent = lastSends
                .getOrDefault(address, CompletableFuture.completedFuture(null))
                .exceptionally(reportedToItsCaller -> null)
                .thenCompose(previous -> sendNow(address, request, deadline));
        lastSends.put(address, sent);
        return sent.minimalCompletionStage()
                .whenComplete((done, fault) -> lastSends.remove(address, sent))
                .thenApply(done -> NoticeResult.SENT);
    }

    private CompletionStage<Void> sendNow(HostPort address, OutgoingRequest request, long deadline) {
        long nanosLeft = deadline - clock.nanoTime();
        if (nanosLeft <= 0 && connections.find(address).isEmpty()) {
            return CompletableFuture.failedStage(
                    new NoticeExpired("the notification timed out behind earlier ones to " + address));
        }
        return connections.call(address, Duration.ofNanos(nanosLeft), connection -> connection.sendOneway(request));
    }

    /** Signals that a notification timed out before it could be sent. */
    private static final class NoticeExpired extends Exception {
        private static final long serialVersionUID = 1L;

        NoticeExpired(String message) {
            super(message);
        }
    }
}
