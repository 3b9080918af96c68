package io.github.raftns.rpc.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.codec.FrameLimits;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.transport.FramePipeline;
import io.github.raftns.rpc.transport.ReceiveBudget;
import io.github.raftns.testkit.RawFrame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Checks what a timeout means on a channel whose clock the test moves. */
class OutboundRequestsTest {
    private static final FrameLimits LIMITS = new FrameLimits(1 << 20, 1 << 10, 16, 1 << 20);
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final ReceiveBudget budget = new ReceiveBudget(LIMITS);

    @Test
    void aPeerIsNotSilentWhileItsFrameWaitsForMemory() {
        EmbeddedChannel holder = withUnfinishedFrame();
        EmbeddedChannel waiter = withUnfinishedFrame();
        assertThat(askUntilTimeout(waiter)).isCompletedWithValue(PeerAnswer.UNKNOWN);

        holder.finishAndReleaseAll();
        assertThat(askUntilTimeout(waiter)).isCompletedWithValue(PeerAnswer.SILENT);
        waiter.finishAndReleaseAll();
    }

    /** Returns a channel that has received the start of a frame that needs more than half of the budget. */
    private EmbeddedChannel withUnfinishedFrame() {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        FramePipeline.install(channel.pipeline(), LIMITS, budget, Duration.ofHours(1));
        byte[] frame = RawFrame.request(105, 1, 0, "{}", "b".repeat(700_000)).bytes();
        channel.writeInbound(Unpooled.copiedBuffer(frame, 0, 10_000));
        return channel;
    }

    private static CompletableFuture<PeerAnswer> askUntilTimeout(EmbeddedChannel channel) {
        OutboundRequests requests = new OutboundRequests(channel, ByteBuf::release);
        requests.onPeerRequest();
        CompletableFuture<PeerAnswer> answer = new CompletableFuture<>();
        requests.ask(OutgoingRequest.of(20_001, Collections.emptySortedMap()), TIMEOUT, answer);
        assertThat(answer).isNotDone();
        channel.advanceTimeBy(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS);
        channel.runPendingTasks();
        return answer;
    }
}
