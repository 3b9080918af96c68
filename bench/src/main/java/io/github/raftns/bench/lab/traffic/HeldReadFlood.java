package io.github.raftns.bench.lab.traffic;

import io.github.raftns.rpc.message.Marker;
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
 * Keeps the room that nodes have for fresh reads full: it asks for a state that never comes, and again whenever one of these
 * questions has had its time. That costs a node next to nothing, but every read of others that would have to wait for a
 * moment is turned away as {@code SYSTEM_BUSY}. A thread for each connection, until it is closed.
 */
public final class HeldReadFlood implements AutoCloseable {
    private static final int CONNECTIONS_TO_A_NODE = 5;
    /** Fewer than a node takes of one connection; together more than it has room for. */
    private static final int WAITING_OF_A_CONNECTION = 900;

    private static final long NEVER = Long.MAX_VALUE / 2;
    /** The most that a node gives. */
    private static final int PATIENCE_MILLIS = 5_000;

    private final List<Socket> sockets = new ArrayList<>();

    private HeldReadFlood() {}

    /** Returns at once; they are full a moment later. */
    public static HeldReadFlood fill(List<HostPort> nodes) throws IOException {
        HeldReadFlood room = new HeldReadFlood();
        for (HostPort node : nodes) {
            for (int number = 0; number < CONNECTIONS_TO_A_NODE; number++) {
                Socket socket = new Socket(node.host(), node.port());
                room.sockets.add(socket);
                Thread thread = new Thread(() -> wait(socket), "waiting-room-" + node.port() + "-" + number);
                thread.setDaemon(true);
                thread.start();
            }
        }
        return room;
    }

    private static byte[] question(int patienceMillis) {
        return RawClient.frame(
                RequestCode.GET_KV,
                Map.of(
                        "namespace",
                        "waiting",
                        "key",
                        "room",
                        Marker.REQUEST,
                        "1",
                        Marker.READ,
                        Long.toString(NEVER),
                        Marker.PATIENCE,
                        Integer.toString(patienceMillis)));
    }

    /** Until either side closes the connection, which is how it is meant to end. */
    private static void wait(Socket socket) {
        try {
            OutputStream out = socket.getOutputStream();
            ByteArrayOutputStream first = new ByteArrayOutputStream();
            for (int number = 1; number <= WAITING_OF_A_CONNECTION; number++) {
                // their time is up one after the other, or every five seconds a storm of questions would take the cores
                first.writeBytes(question(PATIENCE_MILLIS * number / WAITING_OF_A_CONNECTION));
            }
            out.write(first.toByteArray());
            byte[] question = question(PATIENCE_MILLIS);
            int turnedAway = 0;
            while (true) {
                if (RawClient.read(socket).code() == ResponseCode.SYSTEM_BUSY) {
                    turnedAway++;
                    continue;
                }
                // one has left the room: another one comes, and one of those that found none tries again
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
