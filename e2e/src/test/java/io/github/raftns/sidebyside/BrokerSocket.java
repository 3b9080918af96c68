package io.github.raftns.sidebyside;

import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.JsonFrame;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Holds one connection of a {@link SimulatedBroker}, outgoing or accepted. Its own thread answers probes with "not
 * supported" at any time, as a real broker does. One thread at a time may send requests.
 */
final class BrokerSocket implements AutoCloseable {
    private static final int REPLY_TIMEOUT_SECONDS = 30;

    private final Socket socket;
    private final BlockingQueue<Answer> replies = new LinkedBlockingQueue<>();
    private int opaque;

    private BrokerSocket(Socket socket) {
        this.socket = socket;
    }

    static BrokerSocket connect(HostPort server) throws IOException {
        return serve(new Socket(server.host(), server.port()));
    }

    static BrokerSocket serve(Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        BrokerSocket connection = new BrokerSocket(socket);
        Thread reader = new Thread(connection::read, "simulated-broker-reader");
        reader.setDaemon(true);
        reader.start();
        return connection;
    }

    /** Sends a request and waits for its reply, or for the end of the connection. */
    Answer ask(Ask ask) throws IOException, InterruptedException {
        opaque++;
        write(WireForm.frame(ask, opaque));
        Answer answer = replies.poll(REPLY_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        if (answer == null) {
            throw new IOException(socket.getRemoteSocketAddress() + " did not answer " + ask);
        }
        return answer;
    }

    private void read() {
        try (socket) {
            DataInputStream input = new DataInputStream(socket.getInputStream());
            while (true) {
                WireForm.Incoming incoming = WireForm.read(input);
                if (incoming.isReply()) {
                    replies.add(incoming.answer());
                } else if (incoming.isQuestion()) {
                    write(JsonFrame.notSupported(incoming.opaque()));
                }
            }
        } catch (IOException ended) {
            replies.add(Answer.CLOSED);
        }
    }

    private synchronized void write(byte[] frame) throws IOException {
        socket.getOutputStream().write(frame);
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
