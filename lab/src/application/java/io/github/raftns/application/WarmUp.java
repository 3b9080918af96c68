package io.github.raftns.application;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyRemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;

/**
 * Loads the classes of a request before any client starts. On a busy machine, that takes longer than the 3 s for which a
 * client waits for its first route. It then changes its NameServer, and a 5.x consumer does not start at all.
 */
final class WarmUp {
    private static final int GET_ROUTEINFO_BY_TOPIC = 105;

    private WarmUp() {}

    /** The peer returns every byte. So the client gets its own request, refuses it, and gets that refusal as the response. */
    static void run() throws Exception {
        NettyClientConfig config = new NettyClientConfig();
        config.setUseTLS(false);
        config.setConnectTimeoutMillis(60_000);
        NettyRemotingClient client = new NettyRemotingClient(config);
        client.start();
        try (ServerSocket peer = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            new Thread(() -> returnEveryByte(peer)).start();
            RemotingCommand request = RemotingCommand.createRequestCommand(GET_ROUTEINFO_BY_TOPIC, null);
            request.addExtField("topic", "none");
            client.invokeSync("127.0.0.1:" + peer.getLocalPort(), request, 60_000);
        } finally {
            client.shutdown();
        }
    }

    private static void returnEveryByte(ServerSocket peer) {
        try (Socket socket = peer.accept()) {
            byte[] bytes = new byte[1_024];
            int count;
            while ((count = socket.getInputStream().read(bytes)) >= 0) {
                socket.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
