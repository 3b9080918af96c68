package io.github.raftns.e2e.it;

import static io.github.raftns.e2e.it.AgentScenario.TIMEOUT;
import static io.github.raftns.e2e.it.AgentScenario.awaitState;
import static io.github.raftns.e2e.it.AgentScenario.sendsSince;
import static io.github.raftns.e2e.it.BrokerScenario.createTopic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.ProxySpec;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockProxy;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs RocketMQ's proxy with the agent, in cluster mode. No topic is unordered, the proxy never refreshes its caches, and
 * the gRPC producer never retries, so only the agent can bring a change.
 */
public final class ProxyScenario {
    private static final String ORDINARY = "orders";
    private static final String FIFO = "payments";
    private static final String EXCLUDED = "excluded";
    private static final String EXCLUDED_AND_NEW = "excluded-new";

    /** The proxy by itself gives each broker four sends in a row. */
    private static final int SENDS_IN_A_ROW = 20;

    /** A gRPC client gives up after 3 s, so the sends that began this long before the latest have all ended. */
    private static final Duration ALL_ENDED = Duration.ofSeconds(5);

    private final RaftnsCluster cluster;
    private final StockBroker a;
    private final StockBroker b;
    private final StockProxy proxy;
    private final StockApplication application;

    public ProxyScenario(Lab lab, String release, int nodes) throws InterruptedException, IOException {
        cluster = RaftnsCluster.start(lab, nodes, new ReadyzLeaderLookup());
        cluster.awaitReady(TIMEOUT);
        a = startBroker(lab, "broker-a");
        b = startBroker(lab, "broker-b");
        for (StockBroker broker : List.of(a, b)) {
            BrokerScenario.createFifoTopic(BrokerScenario.awaitRegistered(broker, cluster), FIFO);
        }
        proxy = StockProxy.startReady(
                lab,
                ProxySpec.of(release, cluster.nameServers())
                        .withoutTimers()
                        .reportingRouteAges()
                        .withProcess(process -> process.withAgent("exclude=excluded*")));
        awaitState(
                proxy.process(),
                "the start line",
                () -> !proxy.process().agentLog().isEmpty());
        assertThat(proxy.process().agentLog().get(0)).contains("is active for RocketMQ proxy 5.", "in cluster mode");
        application = StockApplication.start(
                lab,
                proxy.grpcApplication()
                        .withoutRetries()
                        .sending(SendMode.ASYNC, ORDINARY, 10)
                        .sending(SendMode.ORDERED_ASYNC, FIFO, 5)
                        .sending(SendMode.ASYNC, EXCLUDED, 5)
                        .consuming(ConsumeMode.PUSH, ORDINARY, "lab-group"));
    }

    private StockBroker startBroker(Lab lab, String name) throws InterruptedException {
        return StockBroker.startWithTopics(
                lab,
                BrokerSpec.master(RocketmqVersion.V5_5_0, name, cluster.nameServers())
                        .forPopConsumers(),
                List.of(EXCLUDED));
    }

    public RaftnsCluster cluster() {
        return cluster;
    }

    public StockProxy proxy() {
        return proxy;
    }

    public StockApplication application() {
        return application;
    }

    /** This is the first step. */
    public void aNewTopicAndANewBrokerReachTheProxy() throws IOException {
        awaitFailures(ORDINARY);
        long cached = System.currentTimeMillis();
        proxy.cacheMessageType(ORDINARY);
        await("the proxy to cache that there is no route")
                .atMost(TIMEOUT)
                .until(() -> RawClient.route(proxy.remoting(), EXCLUDED_AND_NEW, TIMEOUT)
                                .code()
                        == ResponseCode.TOPIC_NOT_EXIST);

        createTopic(a, EXCLUDED_AND_NEW);
        createTopic(a, ORDINARY);
        awaitMessageFrom("broker-a");
        createTopic(b, ORDINARY);
        awaitMessageFrom("broker-b");

        assertThat(proxy.route(EXCLUDED_AND_NEW)).isEmpty();
        awaitState(
                proxy.process(),
                "an age of the route that still counts from the proxy's own lookup",
                () -> proxy.routeAgeSeconds(ORDINARY) >= (System.currentTimeMillis() - cached) / 1_000);
    }

    public void onlyOrdinarySendsAvoidAPausedBroker() throws InterruptedException {
        awaitOnlySuccesses(List.of(ORDINARY, FIFO, EXCLUDED));
        b.process().pause();
        awaitOnlySuccesses(List.of(ORDINARY));
        awaitFailures(FIFO, EXCLUDED);

        b.process().resume();
        awaitMessageFrom("broker-b");
        assertThat(proxy.process().agentLog())
                .anyMatch(line -> line.contains("avoids broker-b at " + b.address()))
                .noneMatch(line -> line.contains("could not") && !line.contains("remoting.exception."));
    }

    /** This leaves {@code broker-b} dead. */
    public void aKilledBrokerKeepsItsMessageGroupsUntilTheProxyPolls() throws InterruptedException {
        b.process().kill();
        for (HostPort node : cluster.addresses()) {
            await("the route to lose the broker")
                    .atMost(TIMEOUT)
                    .until(() -> !RawClient.route(node, FIFO, TIMEOUT).body().contains("broker-b"));
        }
        awaitOnlySuccesses(List.of(ORDINARY));

        assertThat(proxy.route(FIFO)).contains("broker-a", "broker-b");
    }

    private void awaitMessageFrom(String broker) {
        long since = System.currentTimeMillis();
        awaitState(application, "a new message from " + broker, () -> {
            Set<String> sent = sendsSince(application, ORDINARY, since).stream()
                    .map(Send::id)
                    .collect(Collectors.toSet());
            return application.receipts().stream()
                    .anyMatch(receipt -> receipt.broker().equals(broker) && sent.contains(receipt.id()));
        });
    }

    /** The trials of an avoided broker would be far fewer than a quarter. */
    private void awaitFailures(String... topics) {
        long since = System.currentTimeMillis();
        for (String topic : topics) {
            awaitState(application, "failed sends to " + topic, () -> {
                List<Send> sends = sendsSince(application, topic, since);
                long failed = sends.stream().filter(Send::failed).count();
                return failed >= 10 && failed * 4 >= sends.size();
            });
        }
    }

    private void awaitOnlySuccesses(List<String> topics) {
        long since = System.currentTimeMillis();
        for (String topic : topics) {
            awaitState(application, "sends to " + topic + " without a failure", () -> {
                List<Send> sends = sendsSince(application, topic, since);
                long latest = sends.stream().mapToLong(Send::startMillis).max().orElse(since);
                return sends.stream()
                                .filter(send -> send.startMillis() < latest - ALL_ENDED.toMillis())
                                .sorted(Comparator.comparingLong(Send::startMillis)
                                        .reversed())
                                .takeWhile(send -> !send.failed())
                                .count()
                        >= SENDS_IN_A_ROW;
            });
        }
    }
}
