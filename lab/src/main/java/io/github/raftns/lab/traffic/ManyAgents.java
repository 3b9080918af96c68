package io.github.raftns.lab.traffic;

import io.github.raftns.lab.process.DueTime;
import io.github.raftns.rpc.codec.Frame;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.RoutesChanged;
import io.github.raftns.rpc.wire.WatchRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Simulates many processes with a stock client and the Java agent, each with one connection to the same node. Each
 * checks the node every 1.5 s, polls its topics every 30 s, and watches them. After a notification it looks up the
 * changed topics one after the other. The checks and polls are spread evenly over time.
 *
 * <p>Owned by the test thread. One further thread sends the checks and polls.
 */
public final class ManyAgents implements AutoCloseable {
    public static final double CHECK_SECONDS = 1.5;

    private static final int CHECKS_PER_POLL = 20;
    private static final String VERSION = "0.8.0";

    // The opaque of a request tells what its reply is for.
    private static final int WATCH = 1;
    private static final int CHECK = 2;
    private static final int POLL = 3;
    private static final int REFRESH = 4;

    /** Holds the route that all agents are to learn for each of their topics, and counts those that have not. */
    private record Expectation(Predicate<String> route, CountDownLatch waiting) {}

    private final WatchConnections connections = new WatchConnections();
    private final List<WatchConnections.Connection> opened = new ArrayList<>();
    private final Map<String, byte[]> refreshes = new HashMap<>();
    private final List<byte[]> polls = new ArrayList<>();
    private final AtomicLong answeredChecks = new AtomicLong();
    private volatile Expectation expected;
    private volatile boolean closed;
    private volatile IOException fault;

    /** @param topics that every agent uses; each must have a route at all times */
    public ManyAgents(List<String> topics) throws IOException {
        for (String topic : topics) {
            refreshes.put(
                    topic, RawClient.frame(RequestCode.LOOKUP_ROUTE, REFRESH, Map.of("topic", topic), new byte[0]));
            polls.add(RawClient.frame(RequestCode.LOOKUP_ROUTE, POLL, Map.of("topic", topic), new byte[0]));
        }
    }

    /** Connects all, waits until each has its routes, and starts the checks. Call it once. */
    public void connect(HostPort node, int count) throws IOException, InterruptedException {
        WatchRequest request = WatchRequest.newBuilder()
                .setWatch(1)
                .addAllTopics(refreshes.keySet())
                .build();
        byte[] watch = RawClient.frame(
                RequestCode.WATCH,
                WATCH,
                Map.of(ExtensionFields.REQUEST, "1", ExtensionFields.AGENT, VERSION),
                request.toByteArray());
        expected = new Expectation(route -> true, new CountDownLatch(count));
        for (int i = 0; i < count; i++) {
            opened.add(connections.open(node, watch, new Agent()));
        }
        awaitAll();
        new Thread(this::sendChecksAndPolls, "agent-checks").start();
    }

    /** Says what the JSON of every route will satisfy after the next change. */
    public void expect(Predicate<String> route) {
        expected = new Expectation(route, new CountDownLatch(opened.size()));
    }

    /** Waits until every agent was notified and has then looked up the expected route of each topic. */
    public void awaitAll() throws InterruptedException {
        connections.awaitAll(expected.waiting());
    }

    /** Returns how many checks the node has answered so far. */
    public long answeredChecks() {
        if (fault != null) {
            throw new AssertionError("a check or poll could not be sent", fault);
        }
        return answeredChecks.get();
    }

    private void sendChecksAndPolls() {
        byte[] check = RawClient.binaryFrame(
                RequestCode.GET_KV,
                CHECK,
                Map.of(
                        ExtensionFields.REQUEST,
                        "1",
                        ExtensionFields.AGENT,
                        VERSION,
                        "namespace",
                        "raftns-agent",
                        "key",
                        "check"));
        long gapNanos = (long) (CHECK_SECONDS * TimeUnit.SECONDS.toNanos(1) / opened.size());
        long dueNanos = System.nanoTime();
        try {
            for (int round = 0; !closed; round++) {
                for (int i = 0; i < opened.size() && !closed; i++) {
                    dueNanos += gapNanos;
                    DueTime.await(dueNanos);
                    opened.get(i).send(check);
                    int poll = (round + i) % CHECKS_PER_POLL;
                    if (poll < polls.size()) {
                        opened.get(i).send(polls.get(poll));
                    }
                }
            }
        } catch (IOException failure) {
            fault = failure;
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        connections.close();
    }

    private final class Agent implements WatchConnections.Listener {
        /** The changed topics that are still to be looked up. The lookup of the first is in flight. */
        private final Queue<String> changed = new ArrayDeque<>();

        private final Set<String> learned = new HashSet<>();
        private Expectation learning;

        @Override
        public void notified(WatchConnections.Connection connection, RoutesChanged message) {
            boolean idle = changed.isEmpty();
            message.getChangesList().forEach(change -> changed.add(change.getTopic()));
            if (idle) {
                lookUpNext(connection);
            }
        }

        @Override
        public void replied(WatchConnections.Connection connection, Frame reply) throws IOException {
            int request = reply.header().opaque();
            if (reply.header().code() != (request == CHECK ? ResponseCode.QUERY_NOT_FOUND : ResponseCode.SUCCESS)) {
                throw new IOException("a request was refused: " + reply.header());
            }
            if (request == CHECK && reply.header().extFields().get(ExtensionFields.AGE) != null) {
                answeredChecks.incrementAndGet();
            } else if (request == REFRESH) {
                learn(changed.remove(), reply.body().toString(StandardCharsets.UTF_8));
                lookUpNext(connection);
            }
        }

        private void lookUpNext(WatchConnections.Connection connection) {
            if (!changed.isEmpty()) {
                connection.sendAfterReads(refreshes.get(changed.element()));
            }
        }

        private void learn(String topic, String route) {
            if (!expected.equals(learning)) {
                learning = expected;
                learned.clear();
            }
            if (learning.route().test(route) && learned.add(topic) && learned.size() == refreshes.size()) {
                learning.waiting().countDown();
            }
        }
    }
}
