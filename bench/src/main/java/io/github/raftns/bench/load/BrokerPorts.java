package io.github.raftns.bench.load;

import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.rpc.server.ServerLimits;
import io.github.raftns.rpc.transport.EventLoops;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** Where brokers listen, a port on loopback for each: whoever dials one is answered as by a broker that does not know the code. For one thread. */
public final class BrokerPorts implements AutoCloseable {
    private static final InetAddress HOST = InetAddress.getLoopbackAddress();
    private static final Response UNKNOWN_CODE =
            Response.error(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, "not supported");

    private final EventLoops loops = EventLoops.start("broker-ports", 1);
    private final List<RpcServer> servers = new ArrayList<>();

    /**
     * One more.
     *
     * @throws UncheckedIOException when no port is to be had
     */
    public HostPort open() {
        try {
            RpcServer server = RpcServer.bind(
                    new InetSocketAddress(HOST, 0), call -> call.reply(UNKNOWN_CODE), ServerLimits.defaults(), loops);
            servers.add(server);
            return new HostPort(HOST.getHostAddress(), server.port());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() {
        servers.forEach(RpcServer::close);
        loops.close();
    }
}
