package io.github.raftns.namesrv.it;

import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Imitates a broker that uses the native protocol. It registers with one node and sends heartbeats there at the
 * interval it is given, and moves to the next node after any failure. It never registers again by itself, so a removal
 * is noticed.
 */
@SuppressWarnings("FutureReturnValueIgnored") // what became of a beat is seen to where it ends
final class NativeBroker implements AutoCloseable {
    /** How long it waits for a node before it leaves it. */
    private static final Duration WAIT_LIMIT = Duration.ofSeconds(3);

    private static final Duration PAUSE = Duration.ofMillis(20);

    private final Cluster cluster;
    private final String name;
    private final String address;
    private final Duration silence;
    // guarded by this
    private int node;
    private RpcConnection connection;
    private String epoch;
    private int beats;
    private String trouble = "none";
    private boolean gone;
    private boolean closed;

    /** @param silence how long it asks to be tolerated */
    NativeBroker(Cluster cluster, String name, String address, Duration silence) {
        this.cluster = cluster;
        this.name = name;
        this.address = address;
        this.silence = silence;
    }

    /** With its whole table; from then on it beats. */
    void register(int through, String... topics) {
        // a loaded machine may be without a leader for a moment
        IncomingResponse answer = Cluster.await(Cluster.WAIT_LIMIT)
                .until(
                        () -> say(through, RequestCode.REGISTER_BROKER, null, table(1, topics)),
                        IncomingResponse::isSuccess);
        synchronized (this) {
            node = through;
            epoch = answer.extFields().get(ExtensionFields.EPOCH);
        }
        next(Duration.ofMillis(Long.parseLong(answer.extFields().get(ExtensionFields.HEARTBEAT_INTERVAL))));
    }

    /** Tells of these topics alone. */
    IncomingResponse update(int through, long version, String... topics) {
        return say(through, RequestCode.REGISTER_BROKER, epoch(), table(version, topics));
    }

    IncomingResponse unregister(int through) {
        return say(through, RequestCode.UNREGISTER_BROKER, epoch(), new byte[0]);
    }

    /** Gives its connection up without a word, and beats through that node when the next beat is due. */
    synchronized void moveTo(int other) {
        node = other;
        disconnect();
    }

    synchronized String epoch() {
        return epoch;
    }

    /** The node it beats through. */
    synchronized int node() {
        return node;
    }

    /** Beats that were answered. */
    synchronized int beats() {
        return beats;
    }

    /** Whether it was told that it is not registered any more. */
    synchronized boolean isGone() {
        return gone;
    }

    private IncomingResponse say(int through, int code, String named, byte[] body) {
        RpcConnection once = cluster.connect(through, Cluster.WAIT_LIMIT).join();
        try {
            return once.send(OutgoingRequest.of(code, fields(named), EncodedBody.owning(body)), Cluster.WAIT_LIMIT)
                    .join();
        } finally {
            once.close();
        }
    }

    private byte[] table(long version, String... topics) {
        return new RegistrationBody(Release.V5_3, version, 0, false, List.of(topics)).bytes();
    }

    private void next(Duration delay) {
        cluster.after(delay, this::beat);
    }

    private synchronized void beat() {
        if (closed) {
            return;
        }
        int through = node;
        CompletableFuture<RpcConnection> open = connection != null && connection.isOpen()
                ? CompletableFuture.completedFuture(connection)
                : cluster.connect(through, WAIT_LIMIT);
        open.thenCompose(used -> {
                    keep(through, used);
                    return used.send(OutgoingRequest.of(RequestCode.HEARTBEAT, fields(epoch())), WAIT_LIMIT);
                })
                .whenComplete((answer, fault) -> {
                    if (fault != null || !answer.isSuccess()) {
                        troubled("node " + through + ": " + (fault == null ? answer : fault));
                    }
                    beaten(through, fault == null ? answer : null);
                });
    }

    private synchronized void troubled(String what) {
        trouble = what;
    }

    /** The last beat that got no good answer. */
    synchronized String trouble() {
        return trouble;
    }

    private synchronized void keep(int through, RpcConnection used) {
        if (through == node && !closed) {
            connection = used;
        } else {
            used.close();
        }
    }

    /** @param answer null when none came */
    private synchronized void beaten(int through, IncomingResponse answer) {
        if (answer != null && answer.isSuccess()) {
            beats++;
            next(Duration.ofMillis(Long.parseLong(answer.extFields().get(ExtensionFields.HEARTBEAT_INTERVAL))));
        } else if (answer != null && answer.code() == ResponseCode.UNKNOWN_EPOCH) {
            gone = true;
        } else {
            if (through == node) {
                moveTo(node % cluster.numbers().size() + 1);
            }
            next(PAUSE);
        }
    }

    private void disconnect() {
        if (connection != null) {
            connection.close();
            connection = null;
        }
    }

    private SortedMap<String, String> fields(String named) {
        SortedMap<String, String> fields = new TreeMap<>();
        fields.put("clusterName", "NativeCluster");
        fields.put("brokerName", name);
        fields.put("brokerAddr", address);
        fields.put("brokerId", "0");
        fields.put("heartbeatTimeoutMillis", Long.toString(silence.toMillis()));
        fields.put(ExtensionFields.REQUEST, "1");
        if (named != null) {
            fields.put(ExtensionFields.EPOCH, named);
        }
        return fields;
    }

    /** Silence, without an unregistration. */
    @Override
    public synchronized void close() {
        closed = true;
        disconnect();
    }
}
