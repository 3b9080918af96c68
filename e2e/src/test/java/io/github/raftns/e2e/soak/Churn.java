package io.github.raftns.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.client.NameServer;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Route;
import io.github.raftns.client.registration.BrokerProfile;
import io.github.raftns.client.registration.BrokerRegistration;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.rocketmq.RawMessageClient;
import io.github.raftns.lab.traffic.ManyAgents;
import io.github.raftns.rpc.auth.RequestSigner;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;

/** Makes topics, clients, brokers and agents come and go, and uses no name twice. Each kind has its own thread. */
final class Churn {
    private static final int TOPICS_PER_BROKER = 20;
    private static final int AGENTS = 20;
    private static final Duration POLL = Duration.ofMillis(500);

    private final SecuredCluster secured;
    private final NameServer client;
    private final String steadyTopic;
    private final int unusedPort;
    private final Queue<String> undeleted = new ArrayDeque<>();

    /**
     * @param steadyTopic the topic of the real brokers, which is also their name
     * @param unusedPort a port of the lab for the addresses of simulated brokers
     */
    Churn(SecuredCluster secured, NameServer client, String steadyTopic, int unusedPort) {
        this.secured = secured;
        this.client = client;
        this.steadyTopic = steadyTopic;
        this.unusedPort = unusedPort;
    }

    /** Deletes the former topics as {@code mqadmin} does, and creates one on the real master. */
    void replaceTopic(int round) throws IOException {
        HostPort master = awaitMaster(secured.nodeFor(round));
        while (!undeleted.isEmpty()) {
            try (RawMessageClient raw = new RawMessageClient(undeleted.element(), RequestSigner.NONE)) {
                assertThat(raw.deleteTopic(master))
                        .as("a deletion at %s", master)
                        .isTrue();
            }
            client.deleteTopic(undeleted.element());
            undeleted.remove();
        }
        String topic = "topic-" + round;
        undeleted.add(topic);
        try (RawMessageClient raw = new RawMessageClient(topic, RequestSigner.NONE)) {
            assertThat(raw.createTopic(master)).as("a creation at %s", master).isTrue();
        }
        waitFor("the route of " + topic)
                .until(() -> client.lookup(topic).value().isPresent());
    }

    private HostPort awaitMaster(RaftnsNode node) throws IOException {
        try (RawMessageClient raw = new RawMessageClient(steadyTopic, RequestSigner.NONE)) {
            return waitFor("a master")
                    .until(() -> raw.routedMaster(node.address(), steadyTopic), Optional::isPresent)
                    .orElseThrow();
        }
    }

    /** Runs a client that registers a broker, watches its topics, deletes one in a session, and unregisters. */
    void runClient(int round) {
        String name = "simulated-" + round;
        List<String> topics = IntStream.range(0, TOPICS_PER_BROKER)
                .mapToObj(i -> name + "-" + i)
                .toList();
        Map<String, Optional<Route>> routes = new ConcurrentHashMap<>();
        Callable<Long> routed =
                () -> routes.values().stream().filter(Optional::isPresent).count();
        try (NameServerClient own = secured.newClient()) {
            own.watch(topics, update -> routes.putAll(update.routes()));
            register(own, name, host(1, round) + ":" + unusedPort, topics);
            waitFor("the routes of " + name).until(routed, count -> count == TOPICS_PER_BROKER);
            own.deleteTopic(topics.get(0));
            waitFor("a deletion from " + name).until(routed, count -> count < TOPICS_PER_BROKER);
        }
    }

    /** Returns an address on loopback that is new in each of the first 62,500 rounds. */
    static String host(int network, int round) {
        return "127.%d.%d.%d".formatted(network, round / 250 % 250, 1 + round % 250);
    }

    /** Keeps a master registered in a cluster of its own name, until the registration or the client is closed. */
    static BrokerRegistration register(NameServerClient client, String name, String address, List<String> topics) {
        BrokerIdentity broker = new BrokerIdentity(
                new ClusterName(name), new BrokerName(name), new BrokerId(0), new BrokerAddress(address));
        return client.register(
                BrokerProfile.of(broker), topics.stream().map(Churn::reported).toList(), status -> {});
    }

    private static ReportedTopic reported(String topic) {
        return ReportedTopic.of(new TopicConfig(new TopicName(topic), 4, 4, new Permission(6), 0));
    }

    /** Connects simulated agents to a node, and closes their connections without ending their watches. */
    void runAgents(int round) throws IOException, InterruptedException {
        RaftnsNode node = secured.nodeFor(round);
        awaitMaster(node);
        try (ManyAgents agents = new ManyAgents(List.of(steadyTopic))) {
            agents.connect(node.address(), AGENTS);
            waitFor("the checks of the agents").until(() -> agents.answeredChecks() >= AGENTS);
        }
    }

    static ConditionFactory waitFor(String what) {
        return await(what).atMost(Activities.CALL_TIMEOUT).pollInterval(POLL).dontCatchUncaughtExceptions();
    }
}
