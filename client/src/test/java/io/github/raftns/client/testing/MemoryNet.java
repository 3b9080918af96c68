package io.github.raftns.client.testing;

import io.github.raftns.client.cluster.Dialer;
import io.github.raftns.client.cluster.Transport;
import io.github.raftns.rpc.client.RequestAnswerer;
import io.github.raftns.rpc.client.RpcException;
import io.github.raftns.rpc.client.RpcException.Kind;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.testing.ManualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Connections to scripted nodes without sockets, in time that the test moves. For one thread. */
public final class MemoryNet implements Dialer {
    private final ManualTime time;
    private final Map<HostPort, ScriptedNode> nodes = new ConcurrentHashMap<>();
    private final List<MemoryWire> wires = new ArrayList<>();
    /** Attempts to connect. */
    public final AtomicInteger dials = new AtomicInteger();

    public MemoryNet(ManualTime time) {
        this.time = time;
    }

    public ScriptedNode node(String id) {
        ScriptedNode node = new ScriptedNode(id, new HostPort("ns-" + id, 9876));
        nodes.put(node.address, node);
        return node;
    }

    /** Makes the node answer at another address as well. */
    public HostPort alias(ScriptedNode node, String host) {
        HostPort alias = new HostPort(host, 9876);
        nodes.put(alias, node);
        return alias;
    }

    /** Nobody answers there any more; the nodes behind may have other addresses. */
    public void unreachable(HostPort... addresses) {
        List.of(addresses).forEach(nodes::remove);
    }

    /** Ends the node's connections, as its process does when it ends. */
    public void cut(ScriptedNode node) {
        List.copyOf(wires).stream().filter(transport -> transport.node == node).forEach(Transport::close);
    }

    /** Swallows whatever is sent by the node's present connections, which stay open. */
    public void forgetConnections(ScriptedNode node) {
        wires.stream().filter(transport -> transport.node == node).forEach(transport -> transport.forgotten = true);
    }

    public long connections(ScriptedNode node) {
        return wires.stream()
                .filter(transport -> transport.node == node && transport.isOpen())
                .count();
    }

    @Override
    public CompletableFuture<Transport> dial(HostPort address, Duration timeout) {
        dials.incrementAndGet();
        ScriptedNode node = nodes.get(address);
        if (node == null || node.refusing) {
            return CompletableFuture.failedFuture(
                    new RpcException(Kind.NOT_CONNECTED, "no connection to " + address + ": refused"));
        }
        CompletableFuture<Transport> made = new CompletableFuture<>();
        if (node.blackHole) {
            time.after(
                    timeout,
                    () -> made.completeExceptionally(
                            new RpcException(Kind.NOT_CONNECTED, "no connection to " + address + " in time")));
        } else {
            MemoryWire transport = new MemoryWire(node);
            wires.add(transport);
            if (node.connectDelay.isZero()) {
                made.complete(transport);
            } else {
                time.after(node.connectDelay, () -> made.complete(transport));
            }
        }
        return made;
    }

    private final class MemoryWire implements Transport {
        private final ScriptedNode node;
        private final List<CompletableFuture<IncomingResponse>> pending = new ArrayList<>();
        private final CompletableFuture<Void> closed = new CompletableFuture<>();
        private boolean forgotten;

        MemoryWire(ScriptedNode node) {
            this.node = node;
        }

        @Override
        public boolean isOpen() {
            return !closed.isDone();
        }

        @Override
        public CompletableFuture<IncomingResponse> send(OutgoingRequest request, Duration timeout) {
            CompletableFuture<IncomingResponse> answer = new CompletableFuture<>();
            if (!isOpen()) {
                answer.completeExceptionally(new RpcException(Kind.ALREADY_CLOSED, "closed"));
                return answer;
            }
            pending.add(answer);
            time.after(
                    timeout,
                    () -> answer.completeExceptionally(new RpcException(
                            Kind.TIMED_OUT, "no answer from " + node + " within " + timeout.toMillis() + " ms")));
            if (!forgotten && !node.ignores(request.code())) {
                Response response = node.take(new IncomingRequest(request.code(), request.extFields(), request.body()));
                IncomingResponse received = new IncomingResponse(
                        response.code(),
                        response.remark(),
                        response.extFields() == null ? new TreeMap<>() : response.extFields(),
                        response.body());
                if (node.delay.isZero()) {
                    answer.complete(received);
                } else {
                    time.after(node.delay, () -> answer.complete(received));
                }
            }
            return answer;
        }

        @Override
        public void answerBy(int code, RequestAnswerer answerer) {
            throw new UnsupportedOperationException("nodes in memory ask nothing");
        }

        @Override
        public CompletableFuture<Void> onClose() {
            return closed;
        }

        @Override
        public void close() {
            if (closed.complete(null)) {
                List.copyOf(pending)
                        .forEach(answer -> answer.completeExceptionally(new RpcException(
                                Kind.CLOSED, "connection to " + node + " ended before the answer came")));
            }
        }
    }
}
