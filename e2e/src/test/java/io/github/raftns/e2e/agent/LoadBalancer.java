package io.github.raftns.e2e.agent;

import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Relays TCP connections to one server, and can go silent on the present ones as if their server had hung. */
@SuppressWarnings("FutureReturnValueIgnored") // each task ends by an exception when its socket is closed
final class LoadBalancer implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile Set<Socket> silent = Set.of();

    LoadBalancer(HostPort server) throws IOException {
        threads.submit(() -> {
            while (true) {
                Socket front = listener.accept();
                Socket back = new Socket(InetAddress.getLoopbackAddress(), server.port());
                relay(front, back);
                relay(back, front);
            }
        });
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    void silencePresentConnections() {
        silent = Set.copyOf(sockets);
    }

    private void relay(Socket from, Socket to) {
        sockets.add(from);
        threads.submit(() -> {
            byte[] buffer = new byte[4_096];
            InputStream in = from.getInputStream();
            for (int count = in.read(buffer); count >= 0 && !silent.contains(from); count = in.read(buffer)) {
                to.getOutputStream().write(buffer, 0, count);
            }
            return null;
        });
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
        threads.shutdown();
    }
}
