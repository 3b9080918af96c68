package io.github.raftns.e2e.sidebyside;

import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;

/** Listens at the address of a {@link SimulatedBroker} and answers the probes that arrive there. */
final class BrokerListener {
    private final ServerSocket server;
    private final HostPort address;
    private final Thread acceptor = new Thread(this::accept, "simulated-broker-listener");

    private BrokerListener(ServerSocket server, HostPort address) {
        this.server = server;
        this.address = address;
    }

    /** Listens on a loopback address. Port 0 stands for any free one. */
    static BrokerListener open(String host, int port) throws IOException {
        ServerSocket server = new ServerSocket();
        server.setReuseAddress(true);
        server.bind(new InetSocketAddress(host, port));
        BrokerListener listener = new BrokerListener(server, new HostPort(host, server.getLocalPort()));
        listener.acceptor.setDaemon(true);
        listener.acceptor.start();
        return listener;
    }

    HostPort address() {
        return address;
    }

    private void accept() {
        List<BrokerSocket> accepted = new ArrayList<>();
        try {
            while (true) {
                accepted.add(BrokerSocket.serve(server.accept()));
            }
        } catch (IOException failure) {
            if (!server.isClosed()) {
                throw new UncheckedIOException(failure);
            }
        } finally {
            accepted.forEach(BrokerSocket::close);
        }
    }

    /** Returns once nothing answers at the address and it can be used again. */
    void close() throws IOException, InterruptedException {
        server.close();
        acceptor.join();
    }
}
