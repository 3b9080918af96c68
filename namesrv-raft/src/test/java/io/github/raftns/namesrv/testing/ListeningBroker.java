package io.github.raftns.namesrv.testing;

import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Assumptions;

/**
 * Fakes a broker's listening port on loopback. It records what it receives, and either stays silent or answers "not
 * supported" as brokers do. It uses no production code.
 */
public final class ListeningBroker implements AutoCloseable {
    private static final long WAIT_LIMIT_SECONDS = 30;

    private final ServerSocket listener;
    private final List<RawPeer> taken = new CopyOnWriteArrayList<>();
    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    private final Queue<Unanswered> unanswered = new ConcurrentLinkedQueue<>();
    private final AtomicInteger open = new AtomicInteger();
    private final Thread acceptor;
    private volatile boolean answering;
    private volatile boolean deafToProbes;
    private volatile int answerCode = RawFrame.NOT_SUPPORTED;
    private volatile boolean enforcingTls;

    private record Unanswered(RawPeer peer, RawFrame request) {}

    public ListeningBroker() throws IOException {
        this(0);
    }

    /** Listens at the port that another one has given up. */
    public ListeningBroker(int port) throws IOException {
        this(InetAddress.getLoopbackAddress(), port);
    }

    /** Listens on IPv6's loopback address, which it registers without brackets. The test is skipped on a host without it. */
    public static ListeningBroker onIpv6() throws IOException {
        InetAddress loopback = InetAddress.getByName("::1");
        Assumptions.assumeTrue(NetworkInterface.getByInetAddress(loopback) != null, "this host has no ::1");
        return new ListeningBroker(loopback, 0);
    }

    private ListeningBroker(InetAddress host, int port) throws IOException {
        listener = new ServerSocket(port, 50, host);
        acceptor = daemon(this::accept);
    }

    /** Makes the broker leave probes out of the requests that it records. */
    public ListeningBroker deafToProbes() {
        deafToProbes = true;
        return this;
    }

    /** From now on it answers every request at once, with this code. */
    public ListeningBroker answeringWith(int code) {
        answerCode = code;
        answering = true;
        return this;
    }

    /** From now on it closes a connection when a request arrives on it. */
    public ListeningBroker enforcingTls() {
        enforcingTls = true;
        return this;
    }

    /** Returns the address in the form in which a broker registers it. */
    public String address() {
        return listener.getInetAddress().getHostAddress() + ":" + listener.getLocalPort();
    }

    /** The header of the next frame, waited for. A frame other than a probe with a body, or with a header that is not JSON, is told as such. */
    public String next() {
        try {
            String next = heard.poll(WAIT_LIMIT_SECONDS, TimeUnit.SECONDS);
            if (next == null) {
                throw new AssertionError("nothing was said to " + address());
            }
            return next;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
    }

    /** Returns the received requests that {@link #next} has not returned yet. */
    public List<String> pending() {
        return List.copyOf(heard);
    }

    /** Returns how many connections it has accepted, including closed ones. */
    public int connections() {
        return taken.size();
    }

    /** Returns how many connections are still open. */
    public int open() {
        return open.get();
    }

    /** Whether requests that come from now on are answered at once. */
    public void answering(boolean now) {
        answering = now;
    }

    /** Answers one request that was not answered; 0 is the oldest. */
    public void answer(int number) throws IOException {
        Unanswered next = List.copyOf(unanswered).get(number);
        unanswered.remove(next);
        next.peer().send(next.request().reply(answerCode));
    }

    /** Ends the connections that there are. */
    public void hangUp() {
        taken.forEach(RawPeer::close);
    }

    private void accept() {
        try {
            while (!listener.isClosed()) {
                RawPeer peer = RawPeer.wrap(listener.accept());
                taken.add(peer);
                daemon(() -> listen(peer));
            }
        } catch (IOException closed) {
            // the end of the test
        }
    }

    private void listen(RawPeer peer) {
        open.incrementAndGet();
        try (peer) {
            while (true) {
                RawFrame frame = peer.read();
                String header = frame.headerText();
                int bodyBytes = frame.body().remaining();
                boolean probe = frame.code() == 46 && frame.bodyText().equals("{}");
                boolean plain = frame.type() == RawFrame.JSON && (bodyBytes == 0 || probe);
                if (enforcingTls) {
                    heard.add(header);
                    return;
                }
                if (plain && answering) {
                    peer.send(frame.reply(answerCode));
                } else if (plain) {
                    unanswered.add(new Unanswered(peer, frame));
                }
                if (deafToProbes && probe) {
                    continue;
                }
                heard.add(plain ? header : "type " + frame.type() + ", body of " + bodyBytes + " bytes");
            }
        } catch (IOException ended) {
            // either side has closed the connection
        } finally {
            open.decrementAndGet();
        }
    }

    private static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "listening-broker");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** Closes the port and all connections. Once this has returned, the port refuses connections. */
    @Override
    public void close() throws IOException {
        listener.close();
        try {
            acceptor.join(); // the kernel listens on for as long as a thread is in accept(2)
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
        hangUp();
    }
}
