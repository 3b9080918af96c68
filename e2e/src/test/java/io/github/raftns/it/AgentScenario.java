package io.github.raftns.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.StockApplication;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Holds the waits that the tests of the agent share. */
public final class AgentScenario {
    public static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** So many sends in a row do not all miss one of two brokers by chance. */
    private static final int SENDS_IN_A_ROW = 30;

    private static final Duration POLL = Duration.ofMillis(100);

    private AgentScenario() {}

    public static StockApplication startReady(Lab lab, ApplicationSpec spec) throws InterruptedException {
        StockApplication application = StockApplication.start(lab, spec);
        application.awaitReady();
        return application;
    }

    /** Waits until the latest sends to the topic, all begun after this call, were acknowledged by exactly these brokers. */
    public static void awaitSendsTo(StockApplication application, String topic, String... brokers) {
        awaitSendsTo(application, topic, System.currentTimeMillis(), brokers);
    }

    public static void awaitSendsTo(StockApplication application, String topic, long since, String... brokers) {
        awaitState(application, "sends of " + topic + " to " + List.of(brokers), () -> {
            List<String> outcomes = sendsSince(application, topic, since).stream()
                    .map(Send::broker)
                    .toList();
            int count = outcomes.size();
            return count >= SENDS_IN_A_ROW
                    && Set.copyOf(outcomes.subList(count - SENDS_IN_A_ROW, count))
                            .equals(Set.of(brokers));
        });
    }

    public static List<Send> sendsSince(StockApplication application, String topic, long millis) {
        return application.sends().stream()
                .filter(send -> send.topic().equals(topic) && send.startMillis() >= millis)
                .toList();
    }

    /** Waits until one of the consumers has received each message that the producer has had acknowledged so far. */
    public static void awaitAllConsumed(StockApplication producer, StockApplication... consumers) {
        Set<String> missing = new HashSet<>();
        producer.sends().stream().filter(send -> !send.failed()).forEach(send -> missing.add(send.id()));
        assertThat(missing).isNotEmpty();
        // A broker that resumes can count a consumer twice for two minutes, with or without the agent.
        await().atMost(TIMEOUT.multipliedBy(2)).pollInterval(POLL).untilAsserted(() -> {
            Stream.of(consumers)
                    .flatMap(consumer -> consumer.receipts().stream())
                    .forEach(receipt -> missing.remove(receipt.id()));
            assertThat(missing)
                    .as("unconsumed messages of %s", producer.child())
                    .isEmpty();
        });
    }

    /** Asserts that the agent has written one start line, with these parts, and has reported no fault of its own. */
    public static void assertStartedOnce(StockApplication application, String... parts) {
        assertThat(application.agentLog())
                .noneMatch(line -> line.contains("could not") || line.contains("is not active"))
                .filteredOn(line -> line.contains("is active"))
                .singleElement()
                .matches(line -> Stream.of(parts).allMatch(line::contains), "has " + List.of(parts));
    }

    public static void awaitLeft(StockApplication application, String nameServer) {
        awaitState(
                application,
                "all clients to leave " + nameServer,
                () -> !application.nameServers().contains(nameServer));
    }

    public static void awaitState(StockApplication application, String what, BooleanSupplier condition) {
        await(what)
                .atMost(TIMEOUT)
                .pollInterval(POLL)
                .untilAsserted(() -> assertThat(condition.getAsBoolean())
                        .as(() -> application.agentLog() + " " + application.child())
                        .isTrue());
    }
}
