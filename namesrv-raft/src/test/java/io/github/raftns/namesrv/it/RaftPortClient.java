package io.github.raftns.namesrv.it;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import javax.net.SocketFactory;
import javax.net.ssl.SSLException;

/** Tests whether a node's Raft port talks to a caller. */
final class RaftPortClient {
    /** A heartbeat of bolt, which the Raft port answers without looking at anything else. */
    private static final byte[] HEARTBEAT = {1, 1, 0, 0, 1, 0, 0, 0, 7, 1, 0, 0, 3, 0, 0, 0, 0, 0, 0, 0, 0, 0};

    private RaftPortClient() {}

    static Socket connect(Cluster cluster, int node, SocketFactory sockets) throws IOException {
        Socket socket = sockets.createSocket(
                InetAddress.getLoopbackAddress(), cluster.member(node).raft().port());
        socket.setSoTimeout((int) Cluster.WAIT_LIMIT.toMillis());
        return socket;
    }

    static boolean answersPlain(Cluster cluster, int node) throws IOException {
        return answers(cluster, node, SocketFactory.getDefault());
    }

    static boolean answers(Cluster cluster, int node, SocketFactory sockets) throws IOException {
        try (Socket socket = connect(cluster, node, sockets)) {
            return answers(socket);
        }
    }

    /** Returns false if the node ends the connection without a byte. Silence fails the test. */
    static boolean answers(Socket socket) throws IOException {
        try {
            socket.getOutputStream().write(HEARTBEAT);
            return socket.getInputStream().readNBytes(20).length > 0;
        } catch (SSLException | SocketException ended) {
            return false;
        }
    }
}
