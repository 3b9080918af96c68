package io.github.raftns.namesrv.server.addresses;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.wire.NodeStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Asks for a member's status on its remoting port. The point is whether a new client would be served there, so a
 * connection is reused only while it brings responses, and for no longer than {@link #REDIAL}. Any thread.
 */
public final class StatusProbe implements MemberProbe {
    /**
     * Connections are reused for this long, because connecting to all members holds up their event loops for
     * milliseconds.
     */
    static final Duration REDIAL = Duration.ofSeconds(10);

    private final RpcClient client;
    private final MonotonicClock clock;
    private final Map<Member, Pooled> idle = new ConcurrentHashMap<>(); // removed while in use

    private record Pooled(RpcConnection connection, long dialledNanos) {}

    /** @param client borrowed; whoever closes it ends the connections */
    public StatusProbe(RpcClient client, MonotonicClock clock) {
        this.client = client;
        this.clock = clock;
    }

    @Override
    public CompletionStage<Optional<MemberStatus>> ask(Member member, Duration timeout) {
        long deadline = clock.nanoTime() + timeout.toNanos();
        return connectionTo(member, timeout)
                .thenCompose(pooled -> askOver(pooled, member, Duration.ofNanos(deadline - clock.nanoTime())))
                .exceptionally(notConnected -> Optional.empty());
    }

    private CompletableFuture<Pooled> connectionTo(Member member, Duration timeout) {
        long now = clock.nanoTime();
        Pooled pooled = idle.remove(member);
        if (pooled != null) {
            if (pooled.connection().isOpen() && now - pooled.dialledNanos() < REDIAL.toNanos()) {
                return CompletableFuture.completedFuture(pooled);
            }
            pooled.connection().close();
        }
        return client.connect(member.remoting(), timeout).thenApply(connection -> new Pooled(connection, now));
    }

    private CompletableFuture<Optional<MemberStatus>> askOver(Pooled pooled, Member member, Duration timeout) {
        return pooled.connection()
                .send(OutgoingRequest.of(RequestCode.NODE_STATUS, Collections.emptySortedMap()), timeout)
                .handle((answer, fault) -> {
                    Optional<MemberStatus> status = fault == null ? parse(member, answer) : Optional.empty();
                    if (status.isEmpty() || idle.putIfAbsent(member, pooled) != null) {
                        pooled.connection().close();
                    }
                    return status;
                });
    }

    /** Empty also if another node, or another program, answers at that address. */
    private static Optional<MemberStatus> parse(Member member, IncomingResponse answer) {
        if (!answer.isSuccess()) {
            return Optional.empty();
        }
        try {
            NodeStatus status = NodeStatus.parseFrom(answer.body().buffer());
            return status.getNodeId().equals(member.id().value())
                    ? Optional.of(new MemberStatus(status.getReady(), status.getLeaderAgeMillis()))
                    : Optional.empty();
        } catch (InvalidProtocolBufferException unreadable) {
            return Optional.empty();
        }
    }
}
