package io.github.raftns.lab.network;

import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

/** Relays TCP connections from a local port to one server, and can drop what they carry. Thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // each task ends by an exception when its socket is closed
public final class TcpRelay implements AutoCloseable {
    private final ServerSocket listener;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile Predicate<Socket> isSilent = socket -> false;

    /** @param port on 127.0.0.1, or 0 for any */
    public TcpRelay(int port, HostPort server) throws IOException {
        this("127.0.0.1", port, server);
    }

    /** @param host an address of this machine */
    public TcpRelay(String host, int port, HostPort server) throws IOException {
        listener = new ServerSocket(port, 50, InetAddress.getByName(host));
        threads.submit(() -> {
            while (true) {
                connect(listener.accept(), server);
            }
        });
    }

    public String address() {
        return listener.getInetAddress().getHostAddress() + ":" + listener.getLocalPort();
    }

    /** As a load balancer does whose server has hung. */
    public void silencePresentConnections() {
        isSilent = Set.copyOf(sockets)::contains;
    }

    /** Lets the server carry out the requests of the present connections, and drops its replies. */
    public void silencePresentReplies() {
        Set<Socket> present = Set.copyOf(sockets);
        isSilent = socket -> present.contains(socket) && !facesClient(socket);
    }

    private boolean facesClient(Socket socket) {
        return socket.getLocalSocketAddress().equals(listener.getLocalSocketAddress());
    }

    /** As a firewall does that drops packets. */
    public void silenceAll() {
        isSilent = socket -> true;
    }

    /** As a process does that dies after it has read all requests: its peers see the end of the stream, and no reset. */
    public void endPresentConnections() throws IOException {
        for (Socket socket : Set.copyOf(sockets)) {
            if (!socket.isOutputShutdown()) {
                socket.shutdownOutput();
            }
        }
    }

    /** Writes bytes to each client, as if the server had sent them. */
    public void sendToClients(byte[] bytes) throws IOException {
        for (Socket socket : Set.copyOf(sockets)) {
            if (facesClient(socket) && !socket.isOutputShutdown()) {
                try {
                    socket.getOutputStream().write(bytes);
                } catch (SocketException clientHasGone) {
                    sockets.remove(socket);
                    socket.close();
                }
            }
        }
    }

    private void connect(Socket front, HostPort server) throws IOException {
        try {
            Socket back = new Socket(server.host(), server.port());
            relay(front, back);
            relay(back, front);
        } catch (ConnectException notListening) {
            front.close();
        }
    }

    private void relay(Socket from, Socket to) throws IOException {
        from.setTcpNoDelay(true);
        sockets.add(from);
        threads.submit(() -> {
            byte[] buffer = new byte[4_096];
            InputStream in = from.getInputStream();
            for (int count = in.read(buffer); count >= 0 && !isSilent.test(from); count = in.read(buffer)) {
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
