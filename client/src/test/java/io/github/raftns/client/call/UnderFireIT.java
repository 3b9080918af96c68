package io.github.raftns.client.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.ClientOptions;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.testing.ScriptedNode;
import io.github.raftns.client.testing.ScriptedRoutes;
import io.github.raftns.client.testing.ScriptedSessions;
import io.github.raftns.client.testing.SocketNode;
import io.github.raftns.client.testing.Waits;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs many threads over real sockets while nodes keep failing and recovering. One node is always healthy. */
class UnderFireIT {
    private static final int THREADS = 8;
    private static final int ROUNDS = 40;

    @Test
    @Timeout(5 * Waits.LIMIT_SECONDS)
    void everyCallIsAnsweredAndEveryWriteAppliedOnceWhileOneNodeIsHealthy() throws Exception {
        List<SocketNode> nodes = List.of(new SocketNode("1"), new SocketNode("2"), new SocketNode("3"));
        ScriptedNode.cluster(nodes.stream().map(node -> node.node).toArray(ScriptedNode[]::new));
        ScriptedRoutes routes = new ScriptedRoutes();
        ScriptedSessions sessions = new ScriptedSessions();
        routes.brokers.put("T", "broker-a");
        nodes.forEach(node -> recover(node, routes, sessions));

        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        ClientOptions options = ClientOptions.of(
                        nodes.stream().map(node -> node.node.address.toString()).collect(Collectors.joining(";")))
                .withTimeout(Waits.LIMIT);
        AtomicInteger answered = new AtomicInteger();
        Set<String> written = ConcurrentHashMap.newKeySet();
        AtomicBoolean running = new AtomicBoolean(true);
        try (NameServerClient client = NameServerClient.start(options)) {
            List<Future<String>> outcomes = new ArrayList<>();
            for (int thread = 0; thread < THREADS; thread++) {
                String name = "t" + thread;
                outcomes.add(threads.submit(() -> work(client, name, running, answered, written)));
            }
            Random random = new Random(5);
            for (int round = 0; round < ROUNDS; round++) {
                SocketNode ill = nodes.get(random.nextInt(3));
                harm(ill, random.nextInt(5));
                int before = answered.get();
                Waits.await()
                        .until(() -> answered.get() > before + 50
                                || outcomes.stream().anyMatch(Future::isDone));
                recover(ill, routes, sessions);
            }
            running.set(false);
            for (Future<String> outcome : outcomes) {
                assertThat(outcome.get()).isEmpty();
            }
        } finally {
            running.set(false);
            threads.shutdownNow();
            nodes.forEach(SocketNode::close);
        }
        assertThat(sessions.applied).doesNotHaveDuplicates().containsAll(written);
    }

    @Test
    @Timeout(5 * Waits.LIMIT_SECONDS)
    void aWriteIgnoredOnAConnectionThatStaysOpenIsRetriedOnANodeThatReturns() {
        Waits.withGrowingTimeout(millis -> {
            try (SocketNode leader = new SocketNode("1");
                    SocketNode follower = new SocketNode("2")) {
                writeWhileTheFollowerReturns(leader, follower, Duration.ofMillis(millis));
            }
        });
    }

    private static void writeWhileTheFollowerReturns(SocketNode leader, SocketNode follower, Duration timeout) {
        ScriptedNode.cluster(leader.node, follower.node);
        ScriptedSessions sessions = new ScriptedSessions();
        leader.node.script = sessions;
        follower.node.script = sessions;
        follower.kill();
        ClientOptions options = ClientOptions.of(leader.node.address + ";" + follower.node.address)
                .withTimeout(timeout);
        try (NameServerClient client = NameServerClient.start(options)) {
            awaitSuccess(CompletableFuture.runAsync(() -> client.putKv("n", "k", "first")));
            Waits.await()
                    .until(() -> client.cluster().nodes().stream()
                            .anyMatch(node -> node.address().equals(follower.node.address)
                                    && !node.health().isBetterThan(NodeHealth.SILENT)));

            leader.node.holding = true;
            CompletableFuture<Void> write = CompletableFuture.runAsync(() -> client.putKv("n", "k", "second"));
            Waits.await().until(() -> leader.node.ignored.get() > 0 || write.isDone());
            follower.restart();

            awaitSuccess(write);
            assertThat(sessions.applied).containsExactly("first", "second");
        }
    }

    private static void awaitSuccess(CompletableFuture<Void> write) {
        Throwable fault = write.handle((done, thrown) -> thrown == null ? null : thrown.getCause())
                .join();
        Waits.repeatIf(
                fault instanceof NameServerException failure
                        && failure.reason() == NameServerException.Reason.NO_ANSWER,
                fault);
        assertThat(fault).isNull();
    }

    private static String work(
            NameServerClient client, String name, AtomicBoolean running, AtomicInteger answered, Set<String> written) {
        try {
            for (int i = 0; running.get(); i++) {
                if (i % 4 == 0) {
                    String value = name + "-" + i;
                    client.putKv("n", "k", value);
                    written.add(value);
                } else if (client.lookup("T").isKept()) {
                    return "a kept route";
                }
                answered.incrementAndGet();
            }
            return "";
        } catch (NameServerException failure) {
            return failure.toString();
        }
    }

    private static void harm(SocketNode ill, int how) {
        switch (how) {
            case 0 -> ill.kill();
            case 1 -> ill.node.silent = true;
            case 2 -> ill.node.delay = Duration.ofMillis(50);
            case 3 -> ill.node.answer(ResponseCode.SYSTEM_BUSY, FrameworkReplies.OVERLOADED);
            default -> ill.dropConnections();
        }
    }

    private static void recover(SocketNode ill, ScriptedRoutes routes, ScriptedSessions sessions) {
        // Not behave(): until it is replaced, its script would acknowledge writes without applying them.
        ill.node.script =
                request -> request.code() == RequestCode.LOOKUP_ROUTE ? routes.apply(request) : sessions.apply(request);
        ill.node.delay = Duration.ZERO;
        if (ill.node.silent) {
            ill.node.silent = false;
            ill.dropConnections(); // otherwise each ignored write would wait for a third of its timeout
        }
        ill.restart();
    }
}
