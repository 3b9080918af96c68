package io.github.raftns.e2e.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.awaitility.Awaitility.await;

import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.registration.BrokerRegistration;
import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.StockApplication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Runs an application with the agent, whose brokers, topics and consumers keep being replaced, and checks that the agent
 * keeps nothing of the former ones. RocketMQ's client keeps the last route of a deleted topic until its process ends. Its
 * periodic heartbeat would dial the brokers of those routes, so it is turned off. Every dial to a retired broker is then
 * the agent's. Used by one thread at a time.
 */
final class AgingApplication implements AutoCloseable {
    private static final List<String> CONSUMED_TOPICS = List.of("consumed-a", "consumed-b");

    /** This exceeds the agent's longest backoff between two dials, which is 30 s. */
    private static final Duration WITHOUT_DIALS = Duration.ofSeconds(35);

    /** A dial to a retired broker lasts 3 s, so no dial fits between two polls. */
    private static final Duration POLL = Duration.ofSeconds(1);

    /** Each retired broker takes a descriptor of the test. The addresses of older ones refuse connections. */
    private static final int RETIRED_MAX = 1_000;

    private record InUse(AcknowledgingBroker broker, BrokerRegistration registration, String topic) {}

    private final NameServerClient client;
    private final int port;
    private final Path topicFile;
    private final StockApplication application;
    private final AcknowledgingBroker consumedBroker;
    private final Deque<AcknowledgingBroker> producedBrokers = new ArrayDeque<>();
    private Optional<InUse> inUse = Optional.empty();

    AgingApplication(Lab lab, SecuredCluster secured, NameServerClient client)
            throws IOException, InterruptedException {
        this.client = client;
        port = lab.freePort();
        topicFile = Files.createFile(lab.directory("aging").resolve("topic"));
        ApplicationSpec spec = secured.anonymousApplication()
                .withFlags("-Dlab.timerMillis=" + Integer.MAX_VALUE)
                .pollingEvery(Duration.ofSeconds(30))
                .running("Aging", topicFile.toString(), String.join(",", CONSUMED_TOPICS));
        application = AgentScenario.startReady(lab, spec);
        consumedBroker = new AcknowledgingBroker("127.0.0.1", port);
        Churn.register(client, "consumed", "127.0.0.1:" + port, CONSUMED_TOPICS);
    }

    long pid() {
        return application.child().pid();
    }

    /**
     * Retires the producer's broker, and lets the producer send to a new topic on a broker at a new address. Every second
     * broker also has a new name.
     */
    void replaceBroker(int round) throws IOException, InterruptedException {
        retireBroker();
        String topic = "produced-" + round;
        String name = round % 2 == 0 ? topic : "produced";
        String host = Churn.host(2, round);
        AcknowledgingBroker broker = new AcknowledgingBroker(host, port);
        producedBrokers.add(broker);
        if (producedBrokers.size() > RETIRED_MAX) {
            producedBrokers.remove().close();
        }
        inUse = Optional.of(new InUse(broker, Churn.register(client, name, host + ":" + port, List.of(topic)), topic));
        Files.writeString(topicFile, topic);
        Churn.waitFor("a message to " + topic)
                .until(() ->
                        AgentScenario.sendsSince(application, topic, 0).stream().anyMatch(send -> !send.failed()));
    }

    private void retireBroker() throws IOException, InterruptedException {
        if (inUse.isPresent()) {
            InUse former = inUse.get();
            inUse = Optional.empty();
            try {
                client.deleteTopic(former.topic());
            } finally {
                former.registration().close();
                former.broker().retire();
            }
        }
    }

    /**
     * Waits until the application has stopped dialling retired brokers, and the consumers that have ended by now have left
     * its heap. Consumers go on being replaced meanwhile, since an agent might release them only in a calm period.
     */
    void awaitNothingKept() {
        assertThat(application.agentLog()).anyMatch(line -> line.contains("is active"));
        int ended = count("endedConsumers");
        assertThat(ended).as("the consumers that have ended").isPositive();
        await("the agent to forget retired brokers and ended consumers")
                .during(WITHOUT_DIALS)
                .atMost(Lifecycle.WAIT_LIMIT)
                .pollInterval(POLL)
                .untilAsserted(() -> {
                    long dials = ProcessFiles.of(pid()).dialsTo(port);
                    assertSoftly(softly -> {
                        softly.assertThat(dials)
                                .as("the dials in flight to retired brokers")
                                .isZero();
                        softly.assertThat(count("collectedConsumers"))
                                .as("the ended consumers that have left the heap")
                                .isGreaterThanOrEqualTo(ended);
                    });
                });
        assertThat(application.child().isAlive()).as("%s", application.child()).isTrue();
    }

    private int count(String status) {
        String reported = application.status(status);
        return reported.isEmpty() ? 0 : Integer.parseInt(reported);
    }

    @Override
    public void close() throws IOException {
        consumedBroker.close();
        for (AcknowledgingBroker broker : producedBrokers) {
            broker.close();
        }
    }
}
