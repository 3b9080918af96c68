package io.github.raftns.client.cluster;

import io.github.raftns.client.api.Attempt;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.rpc.client.RequestAnswerer;
import io.github.raftns.rpc.client.RpcException;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Opens long-lived connections to suitable nodes, and closes each when its node no longer suits it. Any thread. */
@SuppressWarnings("FutureReturnValueIgnored") // outcomes go to futures that others hold
final class DedicatedConnections implements Connections {
    /** The delay before searching again while no suitable node is known. */
    private static final Duration RETRY_DELAY = Duration.ofMillis(50);

    /** A connection to a leaderless node is kept this long, since during an election no other node is better. */
    private static final Duration ELECTION = Duration.ofSeconds(3);

    private final Cluster cluster;
    private final NodeSelector selector;
    private final Membership membership;
    private final Dialer dialer;
    private final ClusterLimits limits;
    private final Timers timers;
    private final MonotonicClock clock;
    private final Set<Connection> open = ConcurrentHashMap.newKeySet();

    DedicatedConnections(
            Cluster cluster,
            NodeSelector selector,
            Membership membership,
            Dialer dialer,
            ClusterLimits limits,
            Timers timers,
            MonotonicClock clock) {
        this.cluster = cluster;
        this.selector = selector;
        this.membership = membership;
        this.dialer = dialer;
        this.limits = limits;
        this.timers = timers;
        this.clock = clock;
    }

    @Override
    public CompletableFuture<DedicatedConnection> open(Target target, Duration timeout) {
        Search search = new Search(target, timeout);
        search.next();
        return search.found;
    }

    /** Checks every connection after a change of a node's health or role. */
    void recheck() {
        open.forEach(Connection::recheck);
    }

    /** Tries one node after another until it has a connection or the time is up. One thread at a time. */
    private final class Search {
        private final Target target;
        private final Duration timeout;
        private final long started = clock.nanoTime();
        private final CompletableFuture<DedicatedConnection> found = new CompletableFuture<>();
        private final List<Node> tried = new ArrayList<>();
        private final List<Attempt> attempts = new ArrayList<>();

        Search(Target target, Duration timeout) {
            this.target = target;
            this.timeout = timeout;
        }

        void next() {
            if (found.isDone()) {
                return;
            }
            Duration left = timeout.minusNanos(clock.nanoTime() - started);
            if (left.isNegative() || left.isZero()) {
                found.completeExceptionally(new NameServerException(
                        NameServerException.Reason.NO_ANSWER,
                        "no connection to " + target.description() + " within " + timeout.toMillis() + " ms",
                        false,
                        attempts));
                return;
            }
            Node node = target == Target.LEADER ? membership.leader() : selector.best(tried);
            if (node == null || !node.health().isUsable()) {
                tried.clear();
                timers.after(shorter(left, RETRY_DELAY), this::next);
                return;
            }
            tried.add(node);
            dialer.dial(node.address(), shorter(left, limits.connectTimeout())).whenComplete((transport, problem) -> {
                if (problem == null) {
                    connection(node, transport);
                } else {
                    attempts.add(new Attempt(
                            node.address(), Duration.ofNanos(clock.nanoTime() - started), problem.getMessage()));
                    cluster.health().markDown(node, problem.getMessage());
                    next();
                }
            });
        }

        private void connection(Node node, Transport transport) {
            Connection connection = new Connection(target, node, transport);
            open.add(connection);
            transport.onClose().thenRun(() -> connection.lose("the connection has ended"));
            connection.recheck();
            if (!found.complete(connection)) {
                connection.close();
            }
        }
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    private final class Connection implements DedicatedConnection {
        private final Target target;
        private final Node node;
        private final Transport transport;
        private final CompletableFuture<String> lost = new CompletableFuture<>();
        private final AtomicBoolean reconsidering = new AtomicBoolean();

        Connection(Target target, Node node, Transport transport) {
            this.target = target;
            this.node = node;
            this.transport = transport;
        }

        void recheck() {
            if (node.isForgotten()) {
                lose("the node is no member any more");
            } else if (!node.health().isUsable()) {
                lose("the node does not answer");
            } else if (target == Target.LEADER && membership.leader() != node) {
                lose("the node does not lead any more");
            } else if (node.health() == NodeHealth.NO_LEADER && reconsidering.compareAndSet(false, true)) {
                cluster.health().probeAll(); // the other nodes' health may be out of date
                timers.after(ELECTION, this::reconsider);
            }
        }

        private void reconsider() {
            reconsidering.set(false);
            Node other = selector.best(List.of(node));
            if (node.health() == NodeHealth.NO_LEADER && other != null && other.health() == NodeHealth.HEALTHY) {
                lose("the node has no leader, and another one has");
            }
        }

        void lose(String reason) {
            if (lost.complete(reason)) {
                open.remove(this);
                transport.close();
            }
        }

        @Override
        public HostPort node() {
            return node.address();
        }

        @Override
        public CompletableFuture<IncomingResponse> send(OutgoingRequest request, Duration timeout) {
            long since = cluster.awake().nanoTime();
            CompletableFuture<IncomingResponse> answer = transport.send(request, timeout);
            answer.whenComplete((response, fault) -> {
                if (response != null) {
                    cluster.onResponse(node, response);
                    if (response.code() == ResponseCode.SYSTEM_BUSY) {
                        selector.busy(node);
                    }
                } else if (fault instanceof RpcException silence && silence.kind() == RpcException.Kind.TIMED_OUT) {
                    cluster.health().timedOut(node, since, timeout, silence.getMessage());
                }
            });
            return answer;
        }

        @Override
        public void answerBy(int code, RequestAnswerer answerer) {
            transport.answerBy(code, answerer);
        }

        @Override
        public CompletableFuture<String> lost() {
            return lost.copy();
        }

        @Override
        public void abandon(String reason) {
            cluster.health().abandon(node, reason);
        }

        @Override
        public void close() {
            lose("it was closed here");
        }
    }
}
