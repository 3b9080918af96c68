package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.assertStartedOnce;
import static io.github.raftns.e2e.it.AgentScenario.awaitAllConsumed;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.awaitState;
import static io.github.raftns.e2e.it.AgentScenario.sendsSince;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.it.BrokerScenario;
import io.github.raftns.e2e.it.SendClock;
import io.github.raftns.lab.comparison.Traffic;
import io.github.raftns.lab.network.TcpRelay;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Plays the faults in which the agent, with its default options, must move no key and repeat no message.
 *
 * @param lab runs the applications
 */
record ShortFaults(TwoBrokers servers, Lab lab) {
    private static final int PER_SECOND = 40;

    /** The consumer reads the keyed sends, which no client retries. Its group is named after that topic. */
    private record Application(StockApplication process, String keyed, String free) {}

    /**
     * Restarts {@code broker-b} between two polls of these clients, and changes another part of their route meanwhile.
     * The clients have no timers, so only the agent can tell the restarted broker about their consumers.
     */
    void assertThatARestartMovesNoKeyAndRepeatsNothing(String... clients) throws IOException, InterruptedException {
        List<Application> applications = new ArrayList<>();
        for (String client : clients) {
            applications.add(startWithKeys(client));
        }

        servers.b().process().kill();
        long killed = System.currentTimeMillis();
        try {
            for (Application application : applications) {
                servers.awaitWritable(application.keyed(), servers.b(), false);
                servers.a().createTopic(application.keyed(), 8, "");
                assertThatOnlyFreeSendsLeft(application, killed);
            }
        } finally {
            servers.b().process().restart();
            BrokerScenario.awaitRegistered(servers.b(), servers.cluster());
        }

        long restarted = System.currentTimeMillis();
        for (Application application : applications) {
            StockApplication process = application.process();
            awaitSendsTo(process, application.free(), restarted, "broker-a", "broker-b");
            awaitSendsTo(process, application.keyed(), restarted, "broker-a", "broker-b");
            List<Send> sends = Traffic.ofTopic(process, application.keyed()).acknowledged();
            awaitState(
                    process,
                    "all keyed messages",
                    () -> Traffic.of(process, process)
                            .where(Set.copyOf(sends)::contains)
                            .lost()
                            .isEmpty());
            assertThat(Traffic.ofTopic(process, application.keyed()).repeated()).isEmpty();
            assertStartedOnce(process);
        }
    }

    private Application startWithKeys(String client) throws IOException, InterruptedException {
        String keyed = servers.newTopic(servers.a(), servers.b());
        String free = servers.newTopic(servers.a(), servers.b());
        StockApplication process = startReady(
                lab,
                servers.application(client)
                        .withAgent()
                        .sending(SendMode.ORDERED, keyed, PER_SECOND)
                        .sending(SendMode.ASYNC, free, PER_SECOND)
                        .consuming(ConsumeMode.PUSH, keyed, keyed));
        awaitSendsTo(process, free, "broker-a", "broker-b");
        awaitSendsTo(process, keyed, "broker-a", "broker-b");
        return new Application(process, keyed, free);
    }

    private static void assertThatOnlyFreeSendsLeft(Application application, long killed) {
        StockApplication process = application.process();
        awaitSendsTo(process, application.free(), "broker-a"); // a push would have arrived by then
        long since = System.currentTimeMillis();
        awaitSendsTo(process, application.free(), "broker-a");

        assertThat(sendsSince(process, application.keyed(), since))
                .as("the sends of keys, of which some belong to the dead broker")
                .anyMatch(Send::failed);
        assertThat(process.assignedBrokers(application.keyed())).isEqualTo("[broker-a, broker-b]");
        SendClock clock = new SendClock(process);
        assertThat(sendsSince(process, application.free(), killed))
                .filteredOn(Send::failed)
                .allMatch(send -> clock.millisBetween(killed, send.startMillis()) < 1_000);
    }

    /**
     * Closes the connections to a broker that has stored messages, but whose replies have not arrived. A 4.x client by
     * itself retries those sends if another request meets the close, and sometimes just as their time ends. So the
     * producers have no timers and a long timeout, and the close comes only when they avoid the broker.
     *
     * @param copiesMax how often this client stores such a message without the agent
     */
    void assertThatAClosedConnectionAddsNoCopy(String client, int copiesMax, TcpRelay relay, String relayedBroker)
            throws IOException, InterruptedException {
        String topic = servers.newTopic(servers.a(), servers.b());
        StockApplication consumer = startReady(
                lab,
                servers.application(client)
                        .withAgent()
                        // A broker forgets a consumer with its connection, until the next heartbeat.
                        .withFlags("-Dlab.timerMillis=1000")
                        .consuming(ConsumeMode.PUSH, topic, topic));
        StockApplication producer = startReady(
                lab,
                servers.application(client)
                        .withAgent()
                        .readingMBean()
                        .withFlags("-Dlab.sendMillis=120000")
                        .sending(SendMode.SYNC, topic, PER_SECOND)
                        .sending(SendMode.ASYNC, topic, PER_SECOND));
        awaitSendsTo(producer, topic, "broker-a", "broker-b");
        awaitAllConsumed(producer, consumer);
        awaitSendsTo(producer, topic, "broker-a", "broker-b");

        relay.silencePresentReplies();
        awaitState(
                producer,
                "the avoidance",
                () -> producer.status("AvoidedBrokers").contains(relayedBroker));
        producer.awaitMoreSends(12);
        relay.endPresentConnections();
        awaitSendsTo(producer, topic, "broker-a", "broker-b");
        // A closed pull is repeated after 3 s, and one that times out only after 30 s.
        awaitAllConsumed(producer, consumer, System.currentTimeMillis());

        List<Receipt> reads = consumer.receipts();
        Map<String, String> acknowledgedBy =
                producer.sends().stream().collect(Collectors.toMap(Send::id, Send::broker));
        assertThat(reads)
                .as("the reads, among which are messages whose reply was lost")
                .anyMatch(read ->
                        read.broker().equals(relayedBroker) && !relayedBroker.equals(acknowledgedBy.get(read.id())));
        Map<String, Long> copies = reads.stream().collect(Collectors.groupingBy(Receipt::id, Collectors.counting()));
        assertThat(Collections.max(copies.values()))
                .as("the most copies of one message")
                .isLessThanOrEqualTo(copiesMax);
        assertStartedOnce(producer);
        assertStartedOnce(consumer);
    }
}
