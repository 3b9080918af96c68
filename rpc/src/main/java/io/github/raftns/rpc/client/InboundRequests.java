package io.github.raftns.rpc.client;

import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.codec.RequestDecoder;
import io.github.raftns.rpc.codec.ResponseEncoder;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.message.Response;
import io.netty.channel.Channel;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Dispatches the requests that the server sends over one client connection to the answerer registered for their code.
 * Event loop of the channel only.
 */
final class InboundRequests {
    /** With this many requests unanswered, further ones get {@code SYSTEM_BUSY}. */
    static final int UNANSWERED_MAX = 64;

    private static final Logger LOG = LoggerFactory.getLogger(InboundRequests.class);

    private final Channel channel;
    private final Map<Integer, RequestAnswerer> answerers = new HashMap<>();
    private int unanswered;

    InboundRequests(Channel channel) {
        this.channel = channel;
    }

    void answerBy(int code, RequestAnswerer answerer) {
        answerers.put(code, answerer);
    }

    void take(Frame frame) {
        RequestHeader header = RequestDecoder.header(frame.header());
        RequestAnswerer answerer = answerers.get(header.code());
        if (answerer == null) {
            // Stock brokers give this reply too, and it proves to the server that this client is alive.
            write(header, FrameworkReplies.notSupported(header.code()));
        } else if (unanswered >= UNANSWERED_MAX) {
            write(header, FrameworkReplies.busy());
        } else {
            unanswered++;
            ask(answerer, frame).whenComplete((answer, fault) -> answered(header, answer, fault));
        }
    }

    @SuppressWarnings("IllegalCatch") // a failure in one answerer must not close the channel
    private static CompletionStage<Response> ask(RequestAnswerer answerer, Frame frame) {
        IncomingRequest request = RequestDecoder.asSent(frame);
        try {
            return answerer.answer(request);
        } catch (RuntimeException fault) {
            return CompletableFuture.failedStage(fault);
        }
    }

    private void answered(RequestHeader header, Response answer, Throwable fault) {
        if (fault != null) {
            LOG.error("request {} could not be answered", header, fault);
        }
        Response said = fault == null ? answer : FrameworkReplies.failed(fault);
        if (channel.eventLoop().inEventLoop()) {
            settle(header, said);
            return;
        }
        try {
            channel.eventLoop().execute(() -> settle(header, said));
        } catch (RejectedExecutionException loopHasEnded) {
            LOG.debug("an answer to {} was dropped: its event loop has ended", header);
        }
    }

    private void settle(RequestHeader header, Response answer) {
        unanswered--;
        write(header, answer);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // a failed channel closes, and the close is handled
    private void write(RequestHeader header, Response answer) {
        // A server that does not read gets no more replies, because they would pile up in memory.
        if (!header.oneway() && channel.isWritable()) {
            channel.writeAndFlush(ResponseEncoder.encode(channel.alloc(), header, answer));
        }
    }
}
