package io.github.raftns.namesrv.server.addresses;

import com.google.protobuf.InvalidProtocolBufferException;
import io.github.raftns.namesrv.server.addresses.AddressList.MemberProbe;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.rpc.client.ConnectionCache;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.wire.NodeStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Asks for a member's status on its remoting port. The point is whether a new client would be served there, so a
 * connection is reused only while it brings responses, and for no longer than {@link #REDIAL}. Any thread.
 */
public final class StatusProbe implements MemberProbe {
    /**
     * A connection is reused this long, since connecting to all members holds up their event loops for milliseconds.
     */
    static final Duration REDIAL = Duration.ofSeconds(10);

    private static final OutgoingRequest REQUEST =
            OutgoingRequest.of(RequestCode.NODE_STATUS, Collections.emptySortedMap());

    private final ConnectionCache connections;
    private final MonotonicClock clock;

    /** @param client belongs to the caller; closing it also closes the connections of this probe */
    public StatusProbe(RpcClient client, MonotonicClock clock) {
        this.connections = new ConnectionCache(client, clock);
        this.clock = clock;
    }

    @Override
    public CompletionStage<Optional<MemberStatus>> ask(Member member, Duration timeout) {
        long deadline = clock.nanoTime() + timeout.toNanos();
        connections
                .find(member.remoting())
                .filter(entry -> entry.age().compareTo(REDIAL) >= 0)
                .ifPresent(ConnectionCache.Entry::evict);
        return connections
                .call(member.remoting(), timeout, connection -> askOver(connection, member, deadline))
                .handle((status, noStatus) -> Optional.ofNullable(status));
    }

    /** Fails if the reply has no status, so that the connection is not used again. */
    private CompletionStage<MemberStatus> askOver(RpcConnection connection, Member member, long deadline) {
        return connection
                .send(REQUEST, Duration.ofNanos(deadline - clock.nanoTime()))
                .thenApply(answer -> parse(member, answer).orElseThrow());
    }

    /** Returns empty for an error, and also if another node or another program answers at that address. */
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
