package io.github.raftns.client;

import static io.github.raftns.client.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.client.api.Answer;
import io.github.raftns.client.api.ClusterListener;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.api.NameServerException.Reason;
import io.github.raftns.client.api.NodeHealth;
import io.github.raftns.client.api.Route;
import io.github.raftns.client.leader.AddressSource;
import io.github.raftns.client.registration.BrokerProfile;
import io.github.raftns.client.testing.ScriptedNode;
import io.github.raftns.client.testing.ScriptedRoutes;
import io.github.raftns.client.testing.ScriptedSessions;
import io.github.raftns.client.testing.SocketNode;
import io.github.raftns.client.testing.Waits;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.rpc.time.SystemTime;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The whole client over real sockets; what it does in each case is tested without them. */
@Timeout(2 * Waits.LIMIT_SECONDS)
class NameServerClientIT {
    /** So long that a call which waits for any share of it fails the test: none may depend on it. */
    private static final Duration NEVER_REACHED = Duration.ofHours(1);

    private final List<SocketNode> nodes = List.of(new SocketNode("1"), new SocketNode("2"), new SocketNode("3"));
    private final ScriptedRoutes routes = new ScriptedRoutes();
    private final ScriptedSessions sessions = new ScriptedSessions();

    @BeforeEach
    void script() {
        ScriptedNode.cluster(nodes.stream().map(node -> node.node).toArray(ScriptedNode[]::new));
        routes.brokers.put("T", "broker-a");
        for (SocketNode each : nodes) {
            each.node.script = request -> switch (request.code()) {
                case RequestCode.LOOKUP_ROUTE, RequestCode.LOOKUP_TOPICS -> routes.apply(request);
                case RequestCode.GET_KV -> Response.error(ResponseCode.QUERY_NOT_FOUND, "no such item");
                default -> sessions.apply(request);
            };
        }
    }

    @AfterEach
    void close() {
        nodes.forEach(SocketNode::close);
    }

    @Test
    void asksAndChangesWithAndWithoutFutures() throws Exception {
        try (NameServerClient connected = NameServerClient.connect(addresses())) {
            NameServer client = connected.within(NEVER_REACHED);
            assertThat(client.lookup("T").value().orElseThrow().groups()).hasSize(1);
            assertThat(client.lookup("no-such-topic").value()).isEmpty();
            assertThat(client.lookup(List.of("T", "U")).value()).containsOnlyKeys("T");
            client.putKv("n", "k", "v");
            assertThat(sessions.applied).containsExactly("v");

            CompletableFuture<String> broker = client.async()
                    .lookup("T")
                    .thenApply(answer -> answer.value()
                            .orElseThrow()
                            .queues()
                            .get(0)
                            .broker()
                            .value());
            assertThat(broker.get(Waits.LIMIT_SECONDS, TimeUnit.SECONDS)).isEqualTo("broker-a");
        }
        await().untilAsserted(() -> assertThat(sessions.open).isEmpty());
    }

    @Test
    void theNamesOfTopicsAreTakenBackOneByOneOrTogether() {
        SortedSet<TopicName> names = new TreeSet<>(List.of(new TopicName("T"), new TopicName("U")));
        try (NameServerClient connected = NameServerClient.connect(addresses())) {
            NameServer client = connected.within(NEVER_REACHED);

            assertThat(client.lookup(names.first()).value()).isPresent();
            assertThat(client.lookup(names).value()).containsOnlyKeys("T");
            assertThat(client.async().lookup(List.copyOf(names)).join().value()).containsOnlyKeys("T");
            assertThat(client.lookup(names.headSet(names.first())).value()).isEmpty();
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> client.lookup(List.of(1)))
                    .withMessageContaining("a TopicName or a String");
            connected.watch(names, _ -> {}).close();
            client.putTopic(names.first(), List.of());
            client.deleteTopic(names.first());
            client.deleteTopic(names.first(), "DefaultCluster");
        }
    }

    /** Overloads for a narrower type than {@code Iterable<?>} would keep some of these calls from compiling. */
    @Test
    @SuppressWarnings({"rawtypes", "unchecked"})
    void callsWithCollectionsOfStringsAreNotAmbiguous() {
        try (NameServerClient connected = NameServerClient.connect(addresses())) {
            NameServer client = connected.within(NEVER_REACHED);
            SortedSet raw = new TreeSet<>(List.of("T"));

            assertThat(client.lookup(raw).isKept()).isFalse();
            assertThat(client.lookup(new TreeSet<>(List.of("T"))).value()).containsOnlyKeys("T");
            assertThat(client.lookup(List.of()).value()).isEmpty();
            assertThat(Optional.of("T").map(client::lookup).orElseThrow().value())
                    .isPresent();
        }
    }

    @Test
    void survivesTheEndOfOneNodeAfterTheOther() {
        try (NameServerClient client = NameServerClient.start(options())) {
            for (SocketNode ill : nodes) {
                client.lookup("T");
                ill.kill();
                for (int i = 0; i < 20; i++) {
                    assertThat(client.lookup("T").isKept()).isFalse();
                }
                ill.restart();
                await().until(() -> health(client, ill) == NodeHealth.HEALTHY);
            }
        }
    }

    @Test
    void readsDoNotWaitForAFrozenNodeAndItIsMarkedDown() {
        try (NameServerClient client = NameServerClient.start(options())) {
            for (int i = 0; i < 100; i++) {
                client.lookup("T");
            }
            nodes.forEach(node -> node.node.requests.clear());
            client.lookup("T");
            SocketNode home = nodes.stream()
                    .filter(node -> !node.node.requests.isEmpty())
                    .findFirst()
                    .orElseThrow();
            home.node.silent = true;
            for (int i = 0; i < 20; i++) {
                assertThat(client.lookup("T").isKept()).isFalse();
            }
            await().until(() -> health(client, home) == NodeHealth.LEFT);
            home.node.silent = false;
            await().until(() -> health(client, home) == NodeHealth.HEALTHY);
            assertThat(client.statistics().nodesLeft()).isPositive();
        }
    }

    @Test
    void lastKnownRouteServesWhileAllAreGone() {
        ClientOptions options = ClientOptions.of(addresses()).withTimeout(Duration.ofMillis(300));
        try (NameServerClient client = NameServerClient.start(options)) {
            client.within(Waits.LIMIT).lookup("T");
            nodes.forEach(SocketNode::kill);
            Answer<Optional<Route>> answer = client.lookup("T");
            assertThat(answer.isKept()).isTrue();
            assertThat(answer.value()).isPresent();
            assertThat(client.statistics().keptServed()).isEqualTo(1);
            assertThatThrownBy(() -> client.lookup("U"))
                    .isInstanceOfSatisfying(
                            NameServerException.class,
                            failure -> assertThat(failure.reason()).isEqualTo(Reason.NO_ANSWER))
                    .hasMessageContaining("no answer within 300 ms");
        }
    }

    /**
     * Its nodes are gone, and others answer at their addresses. The client believes that after 40 s of the test's
     * clock.
     */
    @Test
    void routesOfAClusterThatWasReplacedAreNoAnswerAnyMore() {
        AtomicBoolean replaced = new AtomicBoolean();
        ClientOptions options = options().withListener(new ClusterListener() {
            @Override
            public void clusterReplaced(String formerId, String id) {
                replaced.set(true);
            }
        });
        ManualTime time = new ManualTime();
        try (NameServerClient client = new NameServerClient(
                ClientComponents.started(options, new SystemTime("raftns-client-timer"), time, time))) {
            CompletableFuture<?> cached = client.async().lookup("T");
            advanceUntil(time, () -> cached.isDone() && client.cluster().id().equals("cluster-a"));
            assertThat(cached).isCompleted();
            nodes.forEach(SocketNode::kill);
            for (SocketNode each : nodes) {
                each.node.clusterId = "cluster-b";
                each.node.index = 1;
                each.restart();
            }
            advanceUntil(time, replaced::get);
            nodes.forEach(SocketNode::kill);
            assertThatThrownBy(() -> client.within(Duration.ofMillis(300)).lookup("T"))
                    .hasMessageContaining("no answer");
        }
    }

    @Test
    void aRestoredClusterIsReadAndGetsANewSessionWithoutTheLongWait() {
        CompletableFuture<String> replaced = new CompletableFuture<>();
        ClientOptions options = options().withListener(new ClusterListener() {
            @Override
            public void clusterReplaced(String formerId, String id) {
                replaced.complete(formerId + " > " + id);
            }
        });
        try (NameServerClient client = NameServerClient.start(options)) {
            client.putKv("n", "k", "before");
            assertThat(client.lookup("T").value()).isPresent();
            nodes.forEach(SocketNode::kill);
            routes.brokers.remove("T");
            for (SocketNode each : nodes) {
                each.node.configuredClusterId = "cluster-a";
                each.node.clusterId = "restored";
                each.node.ancestors = List.of("cluster-a");
                each.node.index = 1;
                each.node.requests.clear();
                each.restart();
            }

            await().until(() -> client.lookup("T").value().isEmpty());
            client.putKv("n", "k", "after");

            assertThat(replaced).succeedsWithin(Waits.LIMIT).isEqualTo("cluster-a > cluster-a");
            assertThat(client.cluster().historyId()).isEqualTo("restored");
            assertThat(nodes.stream().flatMap(each -> each.node.requests.stream()))
                    .anyMatch(request -> request.code() == RequestCode.OPEN_SESSION);
        }
    }

    @Test
    void closingFailsCallsInFlight() {
        NameServerClient client = NameServerClient.start(options());
        client.lookup("T");
        nodes.forEach(node -> node.node.silent = true);
        CompletableFuture<?> lookup = client.async().lookup("U");
        client.close();
        client.close();
        assertThatThrownBy(() -> lookup.get(Waits.LIMIT_SECONDS, TimeUnit.SECONDS))
                .cause()
                .isInstanceOfSatisfying(
                        NameServerException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(Reason.CLOSED));
        assertThatThrownBy(() -> client.lookup("T")).hasMessageContaining("closed");
    }

    @Test
    void aSourceThatCannotBeClosedKeepsNoThreadAlive() {
        List<HostPort> all = nodes.stream().map(node -> node.node.address).toList();
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        NameServerClient client = NameServerClient.start(ClientOptions.of(new AddressSource() {
            @Override
            public CompletableFuture<List<HostPort>> addresses() {
                return CompletableFuture.completedFuture(all);
            }

            @Override
            public void close() {
                throw new IllegalStateException("planted");
            }
        }));
        client.within(Waits.LIMIT).lookup("T");

        assertThatThrownBy(client::close).hasMessage("planted");
        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !before.contains(thread))
                .noneMatch(thread -> thread.getName().startsWith("raftns-client")));
    }

    @Test
    void nothingIsBegunWithAClosedClient() {
        NameServerClient client = NameServerClient.start(options());
        client.close();
        BrokerProfile broker = BrokerProfile.of(new BrokerIdentity(
                new ClusterName("C"), new BrokerName("b"), BrokerId.MASTER, new BrokerAddress("127.0.0.1:10911")));
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        List<ThrowingCallable> beginnings = List.of(
                () -> client.register(broker, List.of(), status -> {}),
                () -> client.watch(List.of("T"), update -> {}),
                () -> client.watchAll(update -> {}),
                () -> client.serveStockClients(anyPort));
        assertThat(beginnings)
                .allSatisfy(beginning -> assertThatThrownBy(beginning)
                        .isInstanceOfSatisfying(
                                NameServerException.class,
                                failure -> assertThat(failure.reason()).isEqualTo(Reason.CLOSED)));
    }

    @Test
    void aBlockingCallCanBeInterrupted() throws Exception {
        nodes.forEach(node -> node.node.silent = true);
        try (NameServerClient client = NameServerClient.start(options())) {
            CompletableFuture<NameServerException> outcome = new CompletableFuture<>();
            Thread waiting = new Thread(() -> {
                try {
                    client.lookup("T");
                } catch (NameServerException failure) {
                    assertThat(Thread.currentThread().isInterrupted()).isTrue();
                    outcome.complete(failure);
                }
            });
            waiting.start();
            waiting.interrupt();
            assertThat(outcome.get(Waits.LIMIT_SECONDS, TimeUnit.SECONDS).reason())
                    .isEqualTo(Reason.INTERRUPTED);
        }
    }

    @Test
    void listenerThatThrowsCostsNobodyAnything() {
        ConcurrentLinkedQueue<String> heard = new ConcurrentLinkedQueue<>();
        ClientOptions options = options()
                .withListener(new ClusterListener() {
                    @Override
                    public void healthChanged(HostPort node, NodeHealth before, NodeHealth now, String reason) {
                        throw new IllegalStateException("planted");
                    }
                })
                .withListener(new ClusterListener() {
                    @Override
                    public void healthChanged(HostPort node, NodeHealth before, NodeHealth now, String reason) {
                        heard.add(node + " " + now);
                    }
                });
        try (NameServerClient client = NameServerClient.start(options)) {
            client.lookup("T");
            await().until(() -> heard.size() >= 3);
        }
    }

    @Test
    void callbacksDoNotHoldTheConnections() throws Exception {
        try (NameServerClient client = NameServerClient.start(options())) {
            nodes.forEach(node -> node.node.delay = Duration.ofMillis(50));
            CompletableFuture<Boolean> inside = client.async().lookup("T").thenApply(answer -> {
                client.lookup("T"); // would wait for itself on the thread that reads answers
                return true;
            });
            assertThat(inside.get(Waits.LIMIT_SECONDS, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void addressesInAnotherFormAreRefused() {
        assertThatThrownBy(() -> NameServerClient.connect("ns-1:port")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> NameServerClient.connect(" ")).isInstanceOf(IllegalArgumentException.class);
    }

    private ClientOptions options() {
        return ClientOptions.of(addresses()).withTimeout(NEVER_REACHED);
    }

    /** Moves in small steps, so that the probes of each step can cross the real sockets. */
    private static void advanceUntil(ManualTime time, BooleanSupplier condition) {
        await().until(() -> {
            time.advance(Duration.ofMillis(500));
            return condition.getAsBoolean();
        });
    }

    private static NodeHealth health(NameServerClient client, SocketNode node) {
        return client.cluster().nodes().stream()
                .filter(known -> known.address().equals(node.node.address))
                .findFirst()
                .orElseThrow()
                .health();
    }

    private String addresses() {
        return nodes.stream().map(node -> node.node.address.toString()).collect(Collectors.joining(";"));
    }
}
