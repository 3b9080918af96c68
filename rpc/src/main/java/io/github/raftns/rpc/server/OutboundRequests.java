package io.github.raftns.rpc.server;

import io.github.raftns.rpc.codec.RequestEncoder;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.transport.FramePipeline;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Tracks the requests that the server has sent to the peer of one connection until they are answered or time out. Event
 * loop of the channel only.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed channel closes, and the close is handled
final class OutboundRequests {
    /** No more requests are sent to a peer that leaves this many unanswered, since they would wait in buffers. */
    static final int UNANSWERED_MAX = 8;

    private final Channel channel;
    private final Consumer<ByteBuf> writer;
    private final Map<Integer, Pending> pending = new HashMap<>();
    private int lastOpaque;
    private boolean peerHasSent;

    private record Pending(CompletableFuture<PeerAnswer> result, Future<?> deadline) {
        void end(PeerAnswer answer) {
            deadline.cancel(false);
            result.complete(answer);
        }
    }

    /** @param writer writes and flushes a frame */
    OutboundRequests(Channel channel, Consumer<ByteBuf> writer) {
        this.channel = channel;
        this.writer = writer;
    }

    /** Records that the peer sent a request, so that any PROXY header and TLS handshake are over. */
    void onPeerRequest() {
        peerHasSent = true;
    }

    void ask(OutgoingRequest request, Duration timeout, CompletableFuture<PeerAnswer> result) {
        if (!peerHasSent || !channel.isActive() || !channel.isWritable() || pending.size() >= UNANSWERED_MAX) {
            result.complete(PeerAnswer.UNKNOWN);
            return;
        }
        lastOpaque++; // a number repeats only long after its request has timed out
        int opaque = lastOpaque;
        Future<?> deadline =
                channel.eventLoop().schedule(() -> giveUp(opaque), timeout.toNanos(), TimeUnit.NANOSECONDS);
        pending.put(opaque, new Pending(result, deadline));
        send(request, opaque);
    }

    /** Sends a request that needs no answer. */
    void sendOneway(OutgoingRequest request) {
        if (channel.isActive()) {
            lastOpaque++;
            send(request, lastOpaque);
        }
    }

    private void send(OutgoingRequest request, int opaque) {
        writer.accept(RequestEncoder.encode(channel.alloc(), HeaderForm.JSON, request, opaque));
    }

    /** Records a response; one that matches no pending request is ignored. */
    void answered(int opaque) {
        end(opaque, PeerAnswer.ANSWERED);
    }

    private void giveUp(int opaque) {
        end(opaque, FramePipeline.isReading(channel) ? PeerAnswer.SILENT : PeerAnswer.UNKNOWN);
    }

    private void end(int opaque, PeerAnswer answer) {
        Pending request = pending.remove(opaque);
        if (request != null) {
            request.end(answer);
        }
    }

    /** Completes all pending requests as {@code UNKNOWN}, because no more responses will be read. */
    void ended() {
        List<Pending> orphans = new ArrayList<>(pending.values());
        pending.clear();
        orphans.forEach(orphan -> orphan.end(PeerAnswer.UNKNOWN));
    }
}
