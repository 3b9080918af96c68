package io.github.raftns.lab.traffic;

import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Keeps a node's queue of reads that wait for freshness full. It asks for a log index that never comes, and asks again
 * whenever one of these reads times out. That costs the node next to nothing, but every other read that would have to
 * wait is refused with {@code SYSTEM_BUSY}. It runs a thread for each connection until it is closed.
 */
public final class WaitingReadFlood implements AutoCloseable {
    private static final int CONNECTIONS_TO_A_NODE = 5;
    /** Fewer than a node accepts from one connection; together more than its queue holds. */
    private static final int WAITING_OF_A_CONNECTION = 900;

    private static final long NEVER = Long.MAX_VALUE / 2;
    /** The most that a node gives. */
    private static final int TIMEOUT_MILLIS = 5_000;

    private final List<Socket> sockets = new ArrayList<>();

    private WaitingReadFlood() {}

    /** Returns at once; they are full a moment later. */
    public static WaitingReadFlood fill(List<HostPort> nodes) throws IOException {
        WaitingReadFlood flood = new WaitingReadFlood();
        for (HostPort node : nodes) {
            for (int number = 0; number < CONNECTIONS_TO_A_NODE; number++) {
                Socket socket = new Socket(node.host(), node.port());
                flood.sockets.add(socket);
                Thread thread = new Thread(() -> wait(socket), "held-read-" + node.port() + "-" + number);
                thread.setDaemon(true);
                thread.start();
            }
        }
        return flood;
    }

    private static byte[] question(int timeoutMillis) {
        return RawClient.frame(
                RequestCode.GET_KV,
                Map.of(
                        "namespace",
                        "waiting",
                        "key",
                        "room",
                        ExtensionFields.REQUEST,
                        "1",
                        ExtensionFields.READ,
                        Long.toString(NEVER),
                        ExtensionFields.READ_TIMEOUT,
                        Integer.toString(timeoutMillis)));
    }

    /** Until either side closes the connection, which is how it is meant to end. */
    private static void wait(Socket socket) {
        try {
            OutputStream out = socket.getOutputStream();
            ByteArrayOutputStream first = new ByteArrayOutputStream();
            for (int number = 1; number <= WAITING_OF_A_CONNECTION; number++) {
                // their time is up one after the other, or every five seconds a burst of requests would take the cores
                first.writeBytes(question(TIMEOUT_MILLIS * number / WAITING_OF_A_CONNECTION));
            }
            out.write(first.toByteArray());
            byte[] question = question(TIMEOUT_MILLIS);
            int turnedAway = 0;
            while (true) {
                if (RawClient.read(socket).code() == ResponseCode.SYSTEM_BUSY) {
                    turnedAway++;
                    continue;
                }
                // one has timed out: another one is sent, and one of those that were refused tries again
                out.write(question);
                if (turnedAway > 0) {
                    turnedAway--;
                    out.write(question);
                }
            }
        } catch (IOException closed) {
            // by close(), or by the node when it ends
        }
    }

    /** Closes every connection, which ends its threads. */
    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
