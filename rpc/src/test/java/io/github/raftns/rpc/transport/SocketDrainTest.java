package io.github.raftns.rpc.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class SocketDrainTest {
    @Test
    void itTakesWhatWaitsButNoMoreThanItIsTold() throws Exception {
        try (EventLoops loops = EventLoops.start("drain", 1);
                ServerSocket door = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Channel channel = new Bootstrap()
                    .group(loops.workers())
                    .channel(loops.clientChannel())
                    .option(ChannelOption.AUTO_READ, false)
                    .handler(new ChannelInboundHandlerAdapter())
                    .connect(door.getLocalSocketAddress())
                    .sync()
                    .channel();
            assumeTrue(WakeMark.isOpenOnRecentLinux(channel), "needs epoll and Linux 5.12");
            try (Socket sender = door.accept()) {
                sender.getOutputStream().write(new byte[1_000]); // one segment

                assertThat(await().until(() -> discard(channel, 700), gone -> gone > 0))
                        .isEqualTo(700);
                assertThat(discard(channel, 700)).isEqualTo(300);
                assertThat(discard(channel, 700)).isZero();
            }
        }
    }

    private static int discard(Channel channel, int bytesMax) throws Exception {
        return channel.eventLoop()
                .submit(() -> SocketDrain.discard(channel, bytesMax))
                .get();
    }
}
