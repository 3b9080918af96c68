package io.github.raftns.client.cluster;

import io.github.raftns.client.api.Stamp;
import io.github.raftns.client.api.Standing;
import io.github.raftns.rpc.client.RpcException;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Represents one address of a node, with its health and the one connection that all calls to it share. Only
 * {@link NodeHealthTracker} changes its health. Any thread.
 */
@SuppressWarnings("FutureReturnValueIgnored") // outcomes go to futures that others hold
public final class Node {
    /** Hedged reads that another node must win in a row. */
    private static final int LOST_HEDGES_MAX = 2;

    private final HostPort address;
    private final Dialer dialer;
    private final Duration connectTimeout;

    private final AtomicReference<Standing> standing = new AtomicReference<>(Standing.NEW);
    private final AtomicInteger lostHedges = new AtomicInteger();

    private volatile Stamp lastStamp = Stamp.NONE;
    /** When that came, by the {@link AwakeClock}. */
    private volatile long respondedNanos;
    /** Whether a request has timed out and nothing has been received since. */
    private volatile boolean unresponsive;
    /** When the first such request was sent. Guarded by this. */
    private long unresponsiveSinceNanos;

    private volatile String id = "";
    private volatile String historyId = "";
    private volatile Transport transport;

    /** Shared by all who want a connection while there is none. Guarded by this. */
    private CompletableFuture<Transport> dialling;
    /** Of no use any more; guarded by this. */
    private boolean forgotten;

    Node(HostPort address, Dialer dialer, Duration connectTimeout) {
        this.address = address;
        this.dialer = dialer;
        this.connectTimeout = connectTimeout;
    }

    public HostPort address() {
        return address;
    }

    /** Empty until it has answered. */
    public String id() {
        return id;
    }

    /** The history id that the node reports; empty until it was probed. */
    String historyId() {
        return historyId;
    }

    void setHistoryId(String reported) {
        historyId = reported;
    }

    public Standing standing() {
        return standing.get();
    }

    /** Of its latest answer. */
    public Stamp lastStamp() {
        return lastStamp;
    }

    // --- connection

    /** The open connection, or null. */
    public Transport transport() {
        Transport now = transport;
        return now != null && now.isOpen() ? now : null;
    }

    /** The open connection, or the next one; fails with {@link RpcException}. Not to be completed by its users. */
    public CompletableFuture<Transport> connect() {
        return connect(connectTimeout);
    }

    /** @param timeout of a connection that is begun now; who comes later shares it */
    CompletableFuture<Transport> connect(Duration timeout) {
        CompletableFuture<Transport> mine;
        synchronized (this) {
            if (dialling != null) {
                return dialling;
            }
            Transport open = transport();
            if (open != null) {
                return CompletableFuture.completedFuture(open);
            }
            if (forgotten) {
                return CompletableFuture.failedFuture(new RpcException(
                        RpcException.Kind.ALREADY_CLOSED, address + " is no node of the cluster any more"));
            }
            mine = new CompletableFuture<>();
            dialling = mine;
        }
        dialer.dial(address, timeout).whenComplete((made, fault) -> dialled(mine, made, fault));
        return mine;
    }

    private void dialled(CompletableFuture<Transport> waiting, Transport made, Throwable fault) {
        boolean late;
        synchronized (this) {
            late = forgotten;
            dialling = null;
            if (made != null && !late) {
                transport = made;
            }
        }
        if (made != null && late) {
            made.close();
        }
        if (fault == null) {
            waiting.complete(made);
        } else {
            waiting.completeExceptionally(fault);
        }
    }

    /** A connection beside the present one, which may be half-open; see {@link #adopt}. */
    CompletableFuture<Transport> connectAnew(Duration timeout) {
        return dialer.dial(address, timeout);
    }

    /** The node answers by this connection: it takes the place of the present one. */
    void adopt(Transport answering) {
        Transport former;
        synchronized (this) {
            former = forgotten ? answering : transport;
            if (!forgotten) {
                transport = answering;
            }
        }
        if (former != null) {
            former.close();
        }
    }

    /** Ends the connection; whoever waits for an answer on it goes elsewhere. */
    void disconnect() {
        Transport now = transport;
        if (now != null) {
            now.close();
        }
    }

    /** No new connections; the present one ends when it is idle, so that requests in flight are answered. */
    synchronized void forget() {
        forgotten = true;
    }

    synchronized boolean isForgotten() {
        return forgotten;
    }

    // --- health

    /** @param now by the {@link AwakeClock} */
    void answered(Stamp stamp, long now) {
        respondedNanos = now;
        if (unresponsive) {
            unresponsive = false;
        }
        lastStamp = stamp;
        if (!stamp.node().equals(id)) {
            id = stamp.node();
        }
    }

    /** How long after that moment it has answered anything; negative when it has not. */
    long respondedAfter(long nanos) {
        return lastStamp.isGiven() ? respondedNanos - nanos : -1;
    }

    /**
     * Records that the request sent at that time is unanswered.
     *
     * @return since when it has answered nothing that it was asked
     */
    synchronized long markUnresponsive(long askedNanos) {
        if (!unresponsive) {
            unresponsive = true;
            unresponsiveSinceNanos = askedNanos;
        }
        return unresponsiveSinceNanos;
    }

    /** It belongs to another cluster now: how far the former one was says nothing. */
    void forgetStamp() {
        lastStamp = Stamp.NONE;
    }

    /** @return false if its health is no longer {@code from} */
    boolean become(Standing from, Standing to) {
        if (!standing.compareAndSet(from, to)) {
            return false;
        }
        lostHedges.set(0);
        return true;
    }

    /** It answered a read before any other node did. */
    public void answeredFirst() {
        if (lostHedges.get() != 0) {
            lostHedges.set(0);
        }
    }

    /**
     * Counts a lost hedge, and returns whether there were too many in a row.
     *
     * @return whether that happened too often in a row
     */
    boolean lostHedge() {
        return lostHedges.incrementAndGet() >= LOST_HEDGES_MAX;
    }

    @Override
    public String toString() {
        return id.isEmpty() ? address.toString() : id + "@" + address;
    }
}
