package io.github.raftns.e2e.sidebyside;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.RawPeer;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Holds one connection of a {@link SimulatedBroker}, outgoing or accepted. Its own thread answers probes with "not
 * supported" at any time, as a real broker does. One thread at a time may send requests.
 */
final class BrokerSocket implements AutoCloseable {
    private static final int REPLY_TIMEOUT_SECONDS = 30;

    private final RawPeer peer;
    private final SocketAddress remote;
    private final BlockingQueue<Answer> replies = new LinkedBlockingQueue<>();
    private int opaque;

    private BrokerSocket(Socket socket) throws IOException {
        peer = new RawPeer(socket, Duration.ZERO);
        remote = socket.getRemoteSocketAddress();
    }

    static BrokerSocket connect(HostPort server) throws IOException {
        return serve(new Socket(server.host(), server.port()));
    }

    static BrokerSocket serve(Socket socket) throws IOException {
        BrokerSocket connection = new BrokerSocket(socket);
        Thread reader = new Thread(connection::read, "simulated-broker-reader");
        reader.setDaemon(true);
        reader.start();
        return connection;
    }

    /** Sends a request and waits for its reply, or for the end of the connection. */
    Answer ask(Ask ask) throws IOException, InterruptedException {
        peer.send(ask.frame(++opaque));
        Answer answer = replies.poll(REPLY_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (answer == null) {
            throw new IOException(remote + " did not answer " + ask);
        }
        return answer;
    }

    private void read() {
        try (peer) {
            while (true) {
                replies.add(Answer.of(peer.readReply()));
            }
        } catch (IOException ended) {
            replies.add(Answer.CLOSED);
        }
    }

    @Override
    public void close() {
        peer.close();
    }
}
