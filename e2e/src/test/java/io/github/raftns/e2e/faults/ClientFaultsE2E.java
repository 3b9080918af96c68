package io.github.raftns.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.ClientOptions;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Answer;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.Route;
import io.github.raftns.e2e.Figures;
import io.github.raftns.e2e.Rounds;
import io.github.raftns.e2e.faults.FaultLab.Span;
import io.github.raftns.e2e.linearizability.History;
import io.github.raftns.lab.node.NsProxy;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.traffic.OpenLoopRequests;
import io.github.raftns.lab.traffic.RequestResults.Summary;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injects every {@link NodeFault} into the node that a client uses. The native client must miss no lookup and lose
 * no write. What stock clients miss is printed for comparison.
 *
 * <p>{@code -Draftns.rounds} sets the number of rounds. With {@code -Draftns.full} it is a benchmark, with 500
 * lookups a second and a bound on their 99.9th percentile. A client that gets a tenth of a core cannot keep up with that
 * rate, and answers from its cache. Needs root.
 */
@Tag(Group.FAULTS)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(300)
final class ClientFaultsE2E {
    private static final int LOOKUPS_PER_SECOND = TestJvm.isFullForm() ? 500 : 50;
    private static final int CHANGES_PER_SECOND = LOOKUPS_PER_SECOND / 10;
    private static final int REGISTRATIONS_PER_SECOND = TestJvm.isFullForm() ? 4 : 1;
    private static final int STOCK_LOOKUPS_PER_SECOND = LOOKUPS_PER_SECOND / 5;
    private static final int ITEMS = 20;

    /** The client answers from its cache after a third of this timeout, so 9 s give a node stock's 3 s. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(TestJvm.isFullForm() ? 3 : 9);

    private static final Duration LOOKUP_P999_MAX = Duration.ofMillis(150);
    /** What stock clients miss is much the same each time, and only there to compare with. */
    private static final int STOCK_ROUNDS_MAX = 2;

    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);

    private final Figures figures = new Figures("client");
    private final FaultReport table = new FaultReport();
    /** By the node that each begins with. */
    private final Map<Integer, NsProxy> proxies = new HashMap<>();

    private FaultLab lab;
    private NameServerClient client;
    private SteadyBroker broker;
    /** The node that answered last. */
    private volatile String home = "1";

    @BeforeAll
    void start() throws Exception {
        lab = FaultLab.open("client-faults");
        client = NameServerClient.start(ClientOptions.of(lab.cluster().nameServers())
                .withTimeout(CALL_TIMEOUT)
                .withCallbacks(Runnable::run));
        broker = SteadyBroker.register(client, "steady", lab.spareBrokerAddress());
    }

    @AfterAll
    void end() throws IOException {
        table.print();
        if (client != null) {
            client.close();
        }
        if (lab != null) {
            lab.close();
        }
    }

    static Stream<Arguments> faults() {
        return Rounds.numbers().boxed().flatMap(ClientFaultsE2E::faultsOf);
    }

    /** They are here for comparison: one fault in a build, which shows that they are measured at all. */
    static Stream<Arguments> faultsOfStockClients() {
        if (!TestJvm.isFullForm()) {
            return Stream.of(Arguments.of(NodeFault.LEADER_STOPPED, 1));
        }
        return IntStream.rangeClosed(1, Math.min(TestJvm.rounds(), STOCK_ROUNDS_MAX))
                .boxed()
                .flatMap(ClientFaultsE2E::faultsOf);
    }

    private static Stream<Arguments> faultsOf(int round) {
        return Stream.of(NodeFault.values()).map(fault -> Arguments.of(fault, round));
    }

    @ParameterizedTest(name = "{0}, round {1}")
    @MethodSource("faults")
    @Order(1)
    void theNativeClientMissesNothingWhileTheNodeItUsesIsHurt(NodeFault fault, int round) throws Exception {

        History history = new History(System::nanoTime);
        KvRegisters registers =
                new KvRegisters(1, client, Freshness.linearizable(), fault.name() + "-" + round, history);
        List<String> topics = lab.topics();
        try (OpenLoopRequests lookups = OpenLoopRequests.begin(
                        LOOKUPS_PER_SECOND, number -> lookUp(topics.get(number % topics.size())));
                OpenLoopRequests changes =
                        OpenLoopRequests.begin(CHANGES_PER_SECOND, number -> change(registers, number));
                OpenLoopRequests registrations =
                        OpenLoopRequests.begin(REGISTRATIONS_PER_SECOND, number -> broker.grow());
                OpenLoopRequests watching = OpenLoopRequests.begin(CHANGES_PER_SECOND, number -> broker.look())) {
            lookups.answers().awaitFirst(LOOKUPS_PER_SECOND, ANSWER_TIMEOUT);
            RaftnsNode victim = lab.node(home);
            lab.cast(fault, round, victim);
            Span span = lab.suffer(fault, victim);
            Summary looked = during(lookups, span);
            Summary changed = during(changes, span);
            Summary registered = during(registrations, span);
            Duration firstChange = changes.answers().firstSuccess(span.fromNanos());
            Duration firstRegistration = registrations.answers().firstSuccess(span.fromNanos());
            table.add("native client", fault, looked);
            figures.time(fault.toString(), "lookups, p99.9", looked.p999());
            figures.time(fault.toString(), "first change", firstChange);
            figures.time(fault.toString(), "first registration", firstRegistration);
            figures.round(
                    fault.toString(),
                    round,
                    "lookups: " + looked + "; changes: " + changed + "; registrations: " + registered);

            assertThat(looked.failures()).as("lookups").isEmpty();
            assertThat(during(watching, span).failures())
                    .as("registrations seen")
                    .isEmpty();
            if (fault == NodeFault.TWO_OVERLOADED) {
                assertThat(changed.failures()).as("calls while one has room").isEmpty();
            }
            if (TestJvm.isFullForm()) {
                assertThat(looked.p999()).isLessThan(LOOKUP_P999_MAX);
            }
        }
        for (int item = 0; item < ITEMS; item++) {
            registers.look("item-" + item).join();
        }
        assertThat(history.violations()).isEmpty();
        broker.nothingIsLost(lab.cluster());
    }

    private static Summary during(OpenLoopRequests pace, Span span) {
        pace.answers().awaitThoseBefore(span.untilNanos(), ANSWER_TIMEOUT);
        return pace.answers().between(span.fromNanos(), span.untilNanos());
    }

    /** Fails when there is no such topic, and when the answer is no node's but what the client kept. */
    private CompletableFuture<Void> lookUp(String topic) {
        return client.async().lookup(topic).thenAccept(this::check);
    }

    private void check(Answer<Optional<Route>> answer) {
        if (answer.isKept() || answer.value().isEmpty()) {
            throw new IllegalStateException(answer.isKept() ? "no node answered" : "no such topic");
        }
        home = answer.stamp().node();
    }

    /** A read after every four writes. */
    private static CompletableFuture<Void> change(KvRegisters registers, int number) {
        String item = "item-" + number % ITEMS;
        return number % 5 == 4 ? registers.look(item) : registers.set(item);
    }

    @ParameterizedTest(name = "{0}, round {1}")
    @MethodSource("faultsOfStockClients")
    @Order(2)
    void theLookupsThatStockClientsMissDuringAFaultAreRecorded(NodeFault fault, int round) throws Exception {

        RaftnsNode victim = lab.cluster().nodes().get(round % 3);
        lab.cast(fault, round, victim);
        List<HostPort> nodes = new ArrayList<>(
                lab.cluster().nodes().stream().map(RaftnsNode::address).toList());
        nodes.remove(victim.address());
        nodes.add(0, victim.address());
        NsProxy proxy = proxyAt(victim);
        proxy.awaitReady();
        Map<String, StockLookups> clients = new LinkedHashMap<>();
        for (RocketmqVersion version : RocketmqVersion.values()) {
            clients.put(version.number(), stockClient(version, nodes));
            clients.put(version.number() + " through the proxy", stockClient(version, List.of(proxy.address())));
        }
        for (StockLookups each : clients.values()) {
            each.awaitReady();
        }
        Span span = lab.suffer(fault, victim);
        for (Map.Entry<String, StockLookups> each : clients.entrySet()) {
            Summary looked = each.getValue().during(span);
            each.getValue().end();
            table.add(each.getKey(), fault, looked);
            figures.round(fault + ", " + each.getKey(), round, looked.toString());
            assertThat(looked.asked()).isPositive();
        }
        proxy.process().kill();
    }

    /** Started anew: of the other nodes it hears from this one, which it stays with. */
    private NsProxy proxyAt(RaftnsNode node) {
        NsProxy known = proxies.get(node.id());
        if (known != null) {
            known.process().restart();
            return known;
        }
        NsProxy fresh = NsProxy.start(lab.lab(), node.address().toString());
        proxies.put(node.id(), fresh);
        return fresh;
    }

    private StockLookups stockClient(RocketmqVersion version, List<HostPort> nameServers) throws InterruptedException {
        return StockLookups.start(lab.lab(), version, nameServers, STOCK_LOOKUPS_PER_SECOND, lab.topics());
    }
}
