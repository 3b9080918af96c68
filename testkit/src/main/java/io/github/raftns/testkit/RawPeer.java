package io.github.raftns.testkit;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * Plays one end of a remoting connection, outgoing or accepted, over a blocking socket. It never reads ahead, so a test
 * may also use the socket itself. Any thread may send, and one at a time may read.
 */
public final class RawPeer implements AutoCloseable {
    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);
    private static final int FRAME_BYTES_MAX = 64 << 20;

    private final Socket socket;
    private final DataInputStream in;

    public RawPeer(Socket socket) throws IOException {
        this(socket, DEFAULT_TIMEOUT);
    }

    public RawPeer(Socket socket, Duration timeout) throws IOException {
        this(socket, socket.getInputStream());
        socket.setTcpNoDelay(true);
        limitReads(timeout);
    }

    private RawPeer(Socket socket, InputStream in) {
        this.socket = socket;
        this.in = new DataInputStream(in);
    }

    /** Uses a connected socket without changing its options. */
    public static RawPeer wrap(Socket socket) throws IOException {
        return new RawPeer(socket, socket.getInputStream());
    }

    /** Connects to a port on loopback. */
    public static RawPeer connect(int port) throws IOException {
        return new RawPeer(new Socket(InetAddress.getLoopbackAddress(), port));
    }

    /** Connects within the timeout, which then limits each read. */
    public static RawPeer connect(String host, int port, Duration timeout) throws IOException {
        Socket socket = new Socket();
        try {
            socket.connect(new InetSocketAddress(host, port), Math.toIntExact(timeout.toMillis()));
            return new RawPeer(socket, timeout);
        } catch (IOException failure) {
            socket.close();
            throw failure;
        }
    }

    /** Limits each read from now on. Zero stands for no limit. */
    public void limitReads(Duration timeout) throws IOException {
        socket.setSoTimeout(Math.toIntExact(timeout.toMillis()));
    }

    /** Sends the frames in one write. */
    public void send(RawFrame... frames) throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (RawFrame frame : frames) {
            all.write(frame.bytes());
        }
        send(all.toByteArray());
    }

    public synchronized void send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    /** Reads the next frame, and throws {@link EOFException} if the connection ends before it is complete. */
    public RawFrame read() throws IOException {
        int length = in.readInt();
        if (length < Integer.BYTES || length > FRAME_BYTES_MAX) {
            throw new IOException("a frame cannot have " + length + " bytes");
        }
        byte[] content = new byte[length];
        in.readFully(content);
        return RawFrame.parse(ByteBuffer.wrap(content));
    }

    /** Reads the next reply. Until then it answers requests as a broker does, since a node takes a silent peer for gone. */
    public RawFrame readReply() throws IOException {
        RawFrame frame = read();
        while (!frame.isReply()) {
            if (frame.expectsReply()) {
                send(frame.reply(RawFrame.NOT_SUPPORTED));
            }
            frame = read();
        }
        return frame;
    }

    public RawFrame ask(RawFrame request) throws IOException {
        send(request.bytes());
        return readReply();
    }

    public String readTextToEnd() throws IOException {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }

    /** Whether the other side ends the connection, without another byte, before the read timeout. */
    public boolean readsEnd() throws IOException {
        return in.read() < 0;
    }

    /** Ends the connection in order. */
    public void hangUp() throws IOException {
        socket.close();
    }

    /** Ends the connection with a reset. */
    public void reset() throws IOException {
        socket.setSoLinger(true, 0);
        socket.close();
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
