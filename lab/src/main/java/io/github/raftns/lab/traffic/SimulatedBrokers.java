package io.github.raftns.lab.traffic;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawRegistration;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * Runs as a child process that simulates many brokers by their connections alone. Each is registered with every
 * NameServer over a connection of its own and then sends each a heartbeat once a second: a third of the brokers by
 * {@code REGISTER_BROKER} (code 103), a third by {@code QUERY_DATA_VERSION} (code 322), a third by {@code HEARTBEAT}
 * (code 904). As brokers do, each waits for its answer before it says more, and whoever was refused registers next.
 * Each has an address of its own; a probe there or on a connection to a NameServer is answered as by a broker that does
 * not know its code.
 *
 * <p>Says {@code READY} once every registration is acknowledged by everybody, and every second
 * {@code BEATS sent answered refused lost}, all counted from the start: beats, answers to them, answers with a code or
 * with news, connections that ended. One thread.
 */
public final class SimulatedBrokers {
    private static final int REGISTER = 103;
    private static final int DATA_VERSION = 322;
    private static final int HEARTBEAT = 904;
    private static final String VERSION = RawRegistration.dataVersion(1, 0, 1);
    private static final int FIRST_BEATS_PER_SECOND = 100;
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Selector selector = Selector.open();
    private final List<NameServerConnection> lines = new ArrayList<>();
    private int registered;
    private long sent;
    private long answered;
    private long refused;
    private long lost;

    private SimulatedBrokers() throws IOException {}

    /** Starts them on loopback; does not wait. */
    public static ChildProcess start(Lab lab, String nameServers, int brokers, String cluster) {
        JavaProgram program = new JavaProgram(
                TestJvm.classPath(),
                List.of("-Xmx256m"),
                SimulatedBrokers.class.getName(),
                List.of(nameServers, Integer.toString(brokers), Integer.toString(lab.freePort()), cluster));
        return lab.start("brokers-" + brokers, lab.directory("simulated-brokers"), program, Map.of());
    }

    /**
     * Arguments: NameServers joined by semicolons, how many brokers, their port, their cluster, and where they are not on
     * loopback what their addresses begin with and the last number of the first one.
     */
    public static void main(String[] args) throws IOException {
        IntFunction<String> host = args.length < 6
                ? number -> "127.1." + (number / 250) + "." + (number % 250 + 1)
                : number -> args[4] + (Integer.parseInt(args[5]) + number);
        new SimulatedBrokers()
                .run(
                        List.of(args[0].split(";", -1)),
                        Integer.parseInt(args[1]),
                        host,
                        Integer.parseInt(args[2]),
                        args[3]);
    }

    private void run(List<String> nameServers, int brokers, IntFunction<String> host, int port, String cluster)
            throws IOException {
        ServerSocketChannel listener = ServerSocketChannel.open();
        listener.configureBlocking(false);
        listener.bind(new InetSocketAddress(port), brokers * 4);
        listener.register(selector, SelectionKey.OP_ACCEPT);
        long begin = System.nanoTime();
        for (int number = 0; number < brokers; number++) {
            String address = host.apply(number) + ":" + port;
            byte[] first = registration(cluster + "-" + number, address, cluster);
            byte[] beat = beat(number, first, address, cluster);
            long due = begin + number * PERIOD_NANOS / FIRST_BEATS_PER_SECOND;
            for (String nameServer : nameServers) {
                String[] parts = nameServer.split(":", 2);
                lines.add(new NameServerConnection(
                        new InetSocketAddress(parts[0], Integer.parseInt(parts[1])), first, beat, due));
            }
        }
        boolean ready = false;
        long nextReport = begin;
        while (true) {
            long now = System.nanoTime();
            for (NameServerConnection line : lines) {
                line.beatIfDue(now);
            }
            selector.select(this::serve, 5);
            if (!ready && registered == lines.size()) {
                ready = true;
                System.out.println("READY");
            }
            if (now - nextReport >= 0) {
                nextReport += PERIOD_NANOS;
                System.out.println("BEATS " + sent + " " + answered + " " + refused + " " + lost);
            }
        }
    }

    /** Returns the registration of a master whose only topic is {@code of-NAME}. */
    public static byte[] registration(String name, String address, String cluster) {
        Map<String, String> fields = new TreeMap<>(fields(name, address, cluster));
        fields.put("haServerAddr", address);
        fields.put("compressed", "false");
        RawRegistration body = RawRegistration.of4(VERSION, List.of(RawRegistration.Topic.of("of-" + name)));
        return RawClient.frame(REGISTER, fields, body.bytes());
    }

    private static byte[] beat(int number, byte[] registration, String address, String cluster) {
        Map<String, String> fields = fields(cluster + "-" + number, address, cluster);
        return switch (number % 3) {
            case 0 -> registration;
            case 1 -> RawClient.frame(DATA_VERSION, fields, VERSION.getBytes(StandardCharsets.UTF_8));
            default -> RawClient.frame(HEARTBEAT, fields);
        };
    }

    private static Map<String, String> fields(String name, String address, String cluster) {
        return Map.of("brokerName", name, "brokerAddr", address, "clusterName", cluster, "brokerId", "0");
    }

    private void serve(SelectionKey key) {
        try {
            if (key.channel() instanceof ServerSocketChannel listener) {
                SocketChannel accepted = listener.accept();
                if (accepted != null) {
                    accepted.configureBlocking(false);
                    accepted.register(selector, SelectionKey.OP_READ, new ProbeConnection(accepted));
                }
            } else if (key.attachment() instanceof NameServerConnection line) {
                line.serve(key);
            } else {
                ((ProbeConnection) key.attachment()).serve();
            }
        } catch (IOException ended) {
            key.cancel();
            if (key.attachment() instanceof NameServerConnection line) {
                line.ended();
            } else {
                closeQuietly((SocketChannel) key.channel());
            }
        }
    }

    private static void closeQuietly(SocketChannel channel) {
        try {
            channel.close();
        } catch (IOException alreadyGone) {
            // it has ended, which is all that was wanted
        }
    }

    /** Takes frames out of what is read. */
    private static final class Frames {
        private ByteBuffer bytes = ByteBuffer.allocate(1_024);

        /** Returns false at the end of the stream. */
        boolean readFrom(SocketChannel channel) throws IOException {
            if (!bytes.hasRemaining()) {
                bytes = ByteBuffer.allocate(bytes.capacity() * 2).put(bytes.flip());
            }
            return channel.read(bytes) >= 0;
        }

        /** Returns the next whole frame, or null if there is none. */
        RawFrame next() throws IOException {
            bytes.flip();
            RawFrame frame = null;
            if (bytes.remaining() >= 4 && bytes.remaining() >= 4 + bytes.getInt(bytes.position())) {
                byte[] content = new byte[bytes.getInt()];
                bytes.get(content);
                frame = RawFrame.parse(ByteBuffer.wrap(content));
            }
            bytes.compact();
            return frame;
        }
    }

    /** A connection of one broker to one NameServer. */
    private final class NameServerConnection {
        private final InetSocketAddress nameServer;
        private final byte[] first;
        private final byte[] beat;
        private long due;
        private boolean wasRegistered;
        private boolean greeted;
        private boolean waiting; // for an answer
        private SocketChannel channel;
        private Frames frames;
        private final Deque<ByteBuffer> unsent = new ArrayDeque<>();

        NameServerConnection(InetSocketAddress nameServer, byte[] first, byte[] beat, long due) {
            this.nameServer = nameServer;
            this.first = first;
            this.beat = beat;
            this.due = due;
        }

        void beatIfDue(long now) throws IOException {
            if (waiting || now - due < 0) {
                return;
            }
            due = Math.max(due + PERIOD_NANOS, now);
            if (channel == null) {
                channel = SocketChannel.open();
                channel.configureBlocking(false);
                channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
                frames = new Frames();
                unsent.clear();
                greeted = false;
                channel.register(selector, SelectionKey.OP_CONNECT, this);
                if (channel.connect(nameServer)) {
                    channel.keyFor(selector).interestOps(SelectionKey.OP_READ);
                }
            }
            unsent.add(ByteBuffer.wrap(greeted ? beat : first));
            greeted = true;
            waiting = true;
            sent++;
            if (channel.isConnected()) {
                write(channel.keyFor(selector));
            }
        }

        void serve(SelectionKey key) throws IOException {
            if (key.isConnectable() && channel.finishConnect()) {
                write(key);
            }
            if (key.isWritable()) {
                write(key);
            }
            if (key.isReadable()) {
                if (!frames.readFrom(channel)) {
                    throw new IOException("closed by the NameServer");
                }
                for (RawFrame frame = frames.next(); frame != null && channel != null; frame = frames.next()) {
                    if (!frame.isReply()) {
                        unsent.add(ByteBuffer.wrap(
                                frame.reply(RawFrame.NOT_SUPPORTED).bytes()));
                        write(key);
                    } else {
                        answered(frame);
                    }
                }
            }
        }

        private void write(SelectionKey key) throws IOException {
            try {
                while (!unsent.isEmpty()) {
                    channel.write(unsent.peek());
                    if (unsent.peek().hasRemaining()) {
                        key.interestOps(SelectionKey.OP_READ | SelectionKey.OP_WRITE);
                        return;
                    }
                    unsent.remove();
                }
                key.interestOps(SelectionKey.OP_READ);
            } catch (IOException broken) {
                key.cancel();
                ended();
            }
        }

        private void answered(RawFrame frame) {
            answered++;
            waiting = false;
            boolean good = frame.code() == 0 && !frame.headerText().contains("\"changed\":\"true\"");
            if (!good) {
                greeted = false;
                refused++;
                if (refused < 20) {
                    System.out.println("REFUSED " + frame.headerText());
                }
            } else if (!wasRegistered) {
                wasRegistered = true;
                registered++;
            }
        }

        /** The next beat dials again, and registers. */
        void ended() {
            lost++;
            waiting = false;
            closeQuietly(channel);
            channel = null;
        }
    }

    /** A connection on which a node probes a broker. */
    private static final class ProbeConnection {
        private final SocketChannel channel;
        private final Frames frames = new Frames();

        ProbeConnection(SocketChannel channel) {
            this.channel = channel;
        }

        void serve() throws IOException {
            if (!frames.readFrom(channel)) {
                throw new IOException("hung up");
            }
            for (RawFrame frame = frames.next(); frame != null; frame = frames.next()) {
                // so little always fits
                channel.write(
                        ByteBuffer.wrap(frame.reply(RawFrame.NOT_SUPPORTED).bytes()));
            }
        }
    }
}
