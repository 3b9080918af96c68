package io.github.raftns.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Answer;
import io.github.raftns.client.api.Route;
import io.github.raftns.client.registration.BrokerProfile;
import io.github.raftns.client.registration.BrokerRegistration;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.RouteQueues;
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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Registers a native broker whose one topic gains a queue with every update, and checks through a client that no update
 * is lost or reappears after its successor. Thread-safe.
 */
final class SteadyBroker implements AutoCloseable {
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(30);

    private final NameServerClient client;
    private final String topic;
    private final BrokerRegistration registration;
    private final AtomicInteger told = new AtomicInteger();
    private final AtomicInteger seen = new AtomicInteger();

    private SteadyBroker(NameServerClient client, String name, HostPort address) {
        this.client = client;
        this.topic = "of-" + name;
        BrokerIdentity identity = new BrokerIdentity(
                new ClusterName("SteadyCluster"),
                new BrokerName(name),
                new BrokerId(0),
                new BrokerAddress(address.toString()));
        this.registration = client.register(BrokerProfile.of(identity), List.of(topicWith(1)), status -> {});
    }

    /** Registered when it returns. */
    static SteadyBroker register(NameServerClient client, String name, HostPort address) {
        SteadyBroker broker = new SteadyBroker(client, name, address);
        await("the registration of " + name)
                .atMost(SETTLE_TIMEOUT)
                .until(() -> client.lookup(broker.topic).value().isPresent());
        return broker;
    }

    private ReportedTopic topicWith(int queues) {
        return ReportedTopic.of(new TopicConfig(new TopicName(topic), queues, queues, new Permission(6), 0));
    }

    /** One more queue; completes when the cluster has acknowledged it. */
    CompletableFuture<Void> grow() {
        return registration.update(List.of(topicWith(1 + told.incrementAndGet())));
    }

    /** Fails when there is no route, or one that was seen with more queues before. */
    CompletableFuture<Void> look() {
        int before = seen.get();
        return client.async().lookup(topic).thenAccept(answer -> {
            int queues = queues(answer);
            if (queues < before) {
                throw new IllegalStateException("went back from " + before + " queues to " + queues);
            }
            seen.accumulateAndGet(queues, Math::max);
        });
    }

    private static int queues(Answer<Optional<Route>> answer) {
        return answer.value()
                .map(route -> route.queues().get(0))
                .map(RouteQueues::writeQueues)
                .orElse(0);
    }

    /** Waits until everything that was told is acknowledged, and then asks every node for it. */
    void nothingIsLost(RaftnsCluster cluster) throws IOException {
        grow().join();
        String last = "\"writeQueueNums\":" + (1 + told.get());
        for (RaftnsNode node : cluster.nodes()) {
            await("the last change at node " + node.id())
                    .atMost(SETTLE_TIMEOUT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> assertThat(RawClient.route(node.address(), topic, ASK_TIMEOUT)
                                    .body())
                            .contains(last));
        }
    }

    @Override
    public void close() {
        registration.close();
    }
}
