package io.github.raftns.rpc.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.rpc.codec.FrameLimits;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.timeout.IdleStateEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Checks the idle timeout on a channel whose timers run only when the test says so. */
class FramePipelineTest {
    private static final Duration IDLE_MAX = Duration.ofMillis(1);

    private final List<Object> events = new ArrayList<>();
    private final EmbeddedChannel channel = new EmbeddedChannel() {
        @Override
        protected void doWrite(ChannelOutboundBuffer unsent) {
            // The socket is full, and the test takes the bytes out.
        }
    };

    @Test
    void aPeerThatReadsALongReplySlowlyIsNotIdleUntilItStops() {
        channel.freezeTime();
        FrameLimits limits = FrameLimits.defaults();
        FramePipeline.install(channel.pipeline(), limits, new ReceiveBudget(limits), IDLE_MAX);
        channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
            @Override
            public void userEventTriggered(ChannelHandlerContext context, Object event) {
                events.add(event);
            }
        });
        ChannelFuture reply = channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[100]));

        for (int read = 0; read < 5; read++) {
            channel.unsafe().outboundBuffer().removeBytes(10);
            passIdleTime();
        }
        assertThat(events).isEmpty();

        passIdleTime();
        assertThat(events).singleElement().isInstanceOf(IdleStateEvent.class);
        assertThat(reply.isDone()).isFalse();
        channel.finishAndReleaseAll();
    }

    /** Netty's handler also reads the real clock, which must have moved that far. A longer wait changes nothing. */
    private void passIdleTime() {
        long begun = System.nanoTime();
        await().pollInterval(IDLE_MAX).until(() -> System.nanoTime() - begun > IDLE_MAX.toNanos());
        channel.advanceTimeBy(IDLE_MAX.toNanos(), TimeUnit.NANOSECONDS);
        channel.runPendingTasks();
    }
}
