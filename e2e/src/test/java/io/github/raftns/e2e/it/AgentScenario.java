package io.github.raftns.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.comparison.Traffic;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.StockApplication;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Holds the waits that the tests with a {@link StockApplication} share. */
public final class AgentScenario {
    public static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** So many sends in a row do not all miss one of two brokers by chance. */
    private static final int SENDS_IN_A_ROW = 30;

    /** The agent promises to leave a silent NameServer within this time. */
    public static final Duration MOVE_TIME = Duration.ofSeconds(3);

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

    /** Waits until the consumer has each message that is acknowledged by now, and asserts that none came late. */
    public static void awaitAllConsumed(StockApplication producer, StockApplication consumer) {
        awaitAllConsumed(producer, consumer, 0);
    }

    /** @param readableMillis when the consumer could first read, before which no delay counts */
    public static void awaitAllConsumed(StockApplication producer, StockApplication consumer, long readableMillis) {
        List<Send> sends = acknowledged(producer);
        awaitState(consumer, "all messages", () -> {
            SendClock clock = new SendClock(producer);
            Map<String, Receipt> read = Traffic.of(producer, consumer).firstReads();
            for (Send send : sends) {
                long delay = clock.millisBetween(
                        Math.max(send.endMillis(), readableMillis),
                        read.containsKey(send.id()) ? read.get(send.id()).millis() : Long.MAX_VALUE);
                if (delay > Traffic.LATE_AFTER.toMillis()) {
                    throw new IllegalStateException(send + " was unread for " + delay + " ms by " + consumer.child());
                }
            }
            return sends.stream().map(Send::id).allMatch(read::containsKey);
        });
    }

    /**
     * Waits until one of the consumers has each message that is acknowledged by now, however late. A broker that resumes
     * can count a consumer twice for two minutes, with or without the agent.
     */
    public static void awaitNothingLost(StockApplication producer, StockApplication... consumers) {
        Set<Send> sends = Set.copyOf(acknowledged(producer));
        await().atMost(TIMEOUT.multipliedBy(2))
                .pollInterval(POLL)
                .untilAsserted(() -> assertThat(Traffic.of(producer, consumers)
                                .where(sends::contains)
                                .lost())
                        .as("unconsumed messages of %s", producer.child())
                        .isEmpty());
    }

    private static List<Send> acknowledged(StockApplication producer) {
        List<Send> sends = Traffic.of(producer).acknowledged();
        assertThat(sends).isNotEmpty();
        return sends;
    }

    /** Waits for the condition, and fails if that takes longer than the limit by the {@link SendClock} of the producer. */
    public static void awaitWithin(Duration limit, StockApplication producer, String what, BooleanSupplier condition) {
        awaitWithin(limit, System.currentTimeMillis(), producer, what, condition);
    }

    public static void awaitWithin(
            Duration limit, long sinceMillis, StockApplication producer, String what, BooleanSupplier condition) {
        awaitState(producer, what, () -> {
            long waited = new SendClock(producer).millisSince(sinceMillis);
            boolean met = condition.getAsBoolean();
            if (!met && waited > limit.toMillis()) {
                throw new IllegalStateException(what + " has taken over " + waited + " ms: " + producer.agentLog());
            }
            return met;
        });
    }

    /** Asserts that the agent has written one start line, with these parts, and has reported no fault of its own. */
    public static void assertStartedOnce(StockApplication application, String... parts) {
        assertThat(application.agentLog())
                .noneMatch(line ->
                        line.contains("could not") || line.contains("is not active") || line.contains("its part"))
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

    /** An exception of the condition ends the wait. */
    public static void awaitState(StockApplication application, String what, BooleanSupplier condition) {
        await(what)
                .atMost(TIMEOUT)
                .pollInterval(POLL)
                .untilAsserted(() -> assertThat(condition.getAsBoolean())
                        .as(() -> application.agentLog() + " " + application.child())
                        .isTrue());
    }
}
