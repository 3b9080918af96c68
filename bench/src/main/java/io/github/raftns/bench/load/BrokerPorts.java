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

/**
 * Opens a port for each simulated broker, on loopback by default. It answers as a broker does that does not know the
 * request. For one thread.
 */
public final class BrokerPorts implements AutoCloseable {
    private static final Response UNKNOWN_CODE =
            Response.error(ResponseCode.REQUEST_CODE_NOT_SUPPORTED, "not supported");

    private final EventLoops loops = EventLoops.start("broker-ports", 1);
    private final List<RpcServer> servers = new ArrayList<>();
    private final String host;

    public BrokerPorts() {
        this(InetAddress.getLoopbackAddress().getHostAddress());
    }

    /** @param host an address of this machine */
    public BrokerPorts(String host) {
        this.host = host;
    }

    /**
     * One more.
     *
     * @throws UncheckedIOException when no port is to be had
     */
    public HostPort open() {
        try {
            RpcServer server = RpcServer.bind(
                    new InetSocketAddress(host, 0), call -> call.reply(UNKNOWN_CODE), ServerLimits.defaults(), loops);
            servers.add(server);
            return new HostPort(host, server.port());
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
