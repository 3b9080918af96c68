package io.github.raftns.bench.interfaces;

import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Holds one blocking connection to each server of a side. */
final class Connections implements AutoCloseable {
    private static final int REPLY_MILLIS = 60_000;

    private final List<Socket> sockets = new ArrayList<>();

    Connections(List<HostPort> servers) {
        try {
            for (HostPort server : servers) {
                Socket socket = new Socket(server.host(), server.port());
                sockets.add(socket);
                socket.setTcpNoDelay(true);
                socket.setSoTimeout(REPLY_MILLIS);
            }
        } catch (IOException failure) {
            close();
            throw new UncheckedIOException(failure);
        }
    }

    /** Asks the last server, which is a follower if there is one. */
    void read(int code, Map<String, String> fields) {
        read(RawClient.frame(code, fields), ResponseCode.SUCCESS);
    }

    void read(byte[] request, int expectedCode) {
        exchange(sockets.getLast(), request, expectedCode);
    }

    /** Tells every server in turn, as {@code mqadmin} does. */
    void write(int code, Map<String, String> fields) {
        write(RawClient.frame(code, fields));
    }

    void write(byte[] request) {
        sockets.forEach(socket -> exchange(socket, request, ResponseCode.SUCCESS));
    }

    private static void exchange(Socket socket, byte[] request, int expectedCode) {
        try {
            RawResponse reply = RawClient.exchange(socket, request);
            if (reply.code() != expectedCode) {
                throw new IllegalStateException(socket.getRemoteSocketAddress() + " answered " + reply.header());
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void close() {
        try {
            for (Socket socket : sockets) {
                socket.close();
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
