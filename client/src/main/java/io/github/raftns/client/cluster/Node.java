package io.github.raftns.client.cluster;

import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.api.Stamp;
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
    /** The node's health drops after it has lost this many hedged reads in a row. */
    private static final int LOST_HEDGES_MAX = 2;

    private final HostPort address;
    private final Dialer dialer;
    private final Duration connectTimeout;

    private final AtomicReference<NodeHealth> health = new AtomicReference<>(NodeHealth.NEW);
    private final AtomicInteger lostHedges = new AtomicInteger();

    private volatile Stamp lastStamp = Stamp.NONE;
    /** When the latest response came, by the {@link AwakeClock}. */
    private volatile long respondedNanos;
    /** Whether a request has timed out and nothing has been received since. */
    private volatile boolean unresponsive;
    /** When the first such request was sent. Guarded by this. */
    private long unresponsiveSinceNanos;

    private volatile String id = "";
    private volatile String historyId = "";
    private volatile Transport transport;

    /** The connection attempt in progress, which all callers share; null if there is none. Guarded by this. */
    private CompletableFuture<Transport> dialling;
    /** Whether the client has dropped this address. Guarded by this. */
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

    public NodeHealth health() {
        return health.get();
    }

    public Stamp lastStamp() {
        return lastStamp;
    }

    // --- connection

    /** The open connection, or null. */
    public Transport transport() {
        Transport now = transport;
        return now != null && now.isOpen() ? now : null;
    }

    /** Connects unless a connection is open; fails with {@link RpcException}. Callers must not complete the future. */
    public CompletableFuture<Transport> connect() {
        return connect(connectTimeout);
    }

    /** @param timeout applies only if this call starts the connection attempt, which later callers share */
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

    /** Opens a second connection, because the present one may be half-open; see {@link #adopt}. */
    CompletableFuture<Transport> connectAnew(Duration timeout) {
        return dialer.dial(address, timeout);
    }

    /** Replaces the present connection with one on which the node has answered. */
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

    /** Closes the connection, which fails the requests in flight on it. */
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

    /** Returns the time from that moment to the node's latest response; negative if there was none since. */
    long respondedAfter(long nanos) {
        return lastStamp.isGiven() ? respondedNanos - nanos : -1;
    }

    /**
     * Records that the request sent at that time is unanswered.
     *
     * @return when the first request that has timed out since the node's latest response was sent
     */
    synchronized long markUnresponsive(long askedNanos) {
        if (!unresponsive) {
            unresponsive = true;
            unresponsiveSinceNanos = askedNanos;
        }
        return unresponsiveSinceNanos;
    }

    /** Forgets the latest stamp, because its index belongs to a cluster that was replaced. */
    void forgetStamp() {
        lastStamp = Stamp.NONE;
    }

    /** @return false if its health is no longer {@code from} */
    boolean become(NodeHealth from, NodeHealth to) {
        if (!health.compareAndSet(from, to)) {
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

    /** Counts a lost hedge, and returns whether there were too many in a row. */
    boolean lostHedge() {
        return lostHedges.incrementAndGet() >= LOST_HEDGES_MAX;
    }

    @Override
    public String toString() {
        return id.isEmpty() ? address.toString() : id + "@" + address;
    }
}
