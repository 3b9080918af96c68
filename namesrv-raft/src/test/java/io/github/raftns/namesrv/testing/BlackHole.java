package io.github.raftns.namesrv.testing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;

/**
 * Opens a port at which connecting neither succeeds nor fails, as with a host that is cut off. It never accepts and its
 * backlog is full, so Linux drops further attempts.
 */
public final class BlackHole implements AutoCloseable {
    private static final int QUEUE_MAX = 64;
    private static final int CONNECT_MILLIS = 300;

    private final ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final List<Socket> queue = new ArrayList<>();

    public BlackHole() throws IOException {
        while (enters()) {
            if (queue.size() > QUEUE_MAX) {
                throw new AssertionError("the queue of a listener does not fill");
            }
        }
    }

    private boolean enters() throws IOException {
        Socket next = new Socket();
        queue.add(next);
        try {
            next.connect(new InetSocketAddress(listener.getInetAddress(), port()), CONNECT_MILLIS);
            return true;
        } catch (SocketTimeoutException full) {
            return false;
        }
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Returns the address in the form in which a broker registers it. */
    public String address() {
        return "127.0.0.1:" + port();
    }

    /** Accepts the connections that fill the backlog, so that new attempts succeed. It sends nothing on them. */
    public void open() throws IOException {
        for (int waiting = queue.size() - 1; waiting > 0; waiting--) {
            queue.add(listener.accept());
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket waiting : queue) {
            waiting.close();
        }
    }
}
