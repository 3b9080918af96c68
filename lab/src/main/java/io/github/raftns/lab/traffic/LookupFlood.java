package io.github.raftns.lab.traffic;

import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends one node more lookups than it can answer, over many connections, of which half read their replies and half
 * never read a byte. A thread for each connection, until it is closed.
 */
public final class LookupFlood implements AutoCloseable {
    private static final int CONNECTIONS = 32;
    private static final int ALL_TOPICS = 206;
    private static final int ROUTE_OF_TOPIC = 105;
    private static final int BURST = 200;

    private final List<Socket> sockets = new ArrayList<>();
    private final AtomicLong sent = new AtomicLong();

    private LookupFlood() {}

    public static LookupFlood begin(HostPort node, String topic) throws IOException {
        LookupFlood flood = new LookupFlood();
        byte[] route = RawClient.frame(ROUTE_OF_TOPIC, Map.of("topic", topic));
        byte[] topics = RawClient.frame(ALL_TOPICS, Map.of());
        for (int number = 0; number < CONNECTIONS; number++) {
            Socket socket = new Socket(node.host(), node.port());
            flood.sockets.add(socket);
            boolean reads = number % 2 == 0;
            run("flood-writer-" + number, () -> flood.write(socket, route, topics));
            if (reads) {
                run("flood-reader-" + number, () -> drain(socket));
            }
        }
        return flood;
    }

    private static void run(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.start();
    }

    /** Until either side closes the connection, which is how it is meant to end. */
    private void write(Socket socket, byte[] route, byte[] topics) {
        try {
            OutputStream out = socket.getOutputStream();
            while (true) {
                for (int number = 1; number < BURST; number++) {
                    out.write(route);
                }
                out.write(topics);
                sent.addAndGet(BURST);
            }
        } catch (IOException closed) {
            // by close(), or by the node, which may: there are others
        }
    }

    private static void drain(Socket socket) {
        byte[] buffer = new byte[1 << 16];
        try {
            InputStream in = socket.getInputStream();
            while (in.read(buffer) >= 0) {
                // what it says is of no interest here
            }
        } catch (IOException closed) {
            // as above
        }
    }

    /** Requests written to the sockets so far. */
    public long sent() {
        return sent.get();
    }

    /** Closes every connection, which ends its threads. */
    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
