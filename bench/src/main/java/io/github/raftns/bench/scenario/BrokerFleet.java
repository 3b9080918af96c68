package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.rpc.message.OutgoingRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The brokers that a server knows while it is measured. */
public final class BrokerFleet implements AutoCloseable {
    /** Topics of each group of brokers. */
    static final int TOPICS = 1_000;

    private static final int TOPICS_OF_THE_LARGEST = 10_000;
    private static final List<Integer> BROKERS_PER_TOPIC = List.of(1, 4, 16);

    private final Server server;
    private final LiveBrokers brokers;

    private BrokerFleet(Server server, LiveBrokers brokers) {
        this.server = server;
        this.brokers = brokers;
    }

    /** Registers them all. */
    public static BrokerFleet at(Server server) throws InterruptedException {
        List<BrokerTable> brokers = new ArrayList<>();
        for (int each : BROKERS_PER_TOPIC) {
            brokers.addAll(sharingTopics(brokers.size(), each));
        }
        brokers.add(BrokerTable.of(brokers.size(), "large", TOPICS_OF_THE_LARGEST));
        return new BrokerFleet(server, LiveBrokers.register(server, brokers));
    }

    /** So many brokers, numbered from the first, that all have the topics of {@link #lookups}. */
    static List<BrokerTable> sharingTopics(int first, int brokers) {
        return IntStream.range(first, first + brokers)
                .mapToObj(number -> BrokerTable.of(number, prefix(brokers), TOPICS))
                .toList();
    }

    /** Who knows them. */
    public Server server() {
        return server;
    }

    /** A lookup of each topic that lives on so many brokers. */
    static List<OutgoingRequest> lookups(int brokersPerTopic) {
        return IntStream.range(0, TOPICS)
                .mapToObj(i -> BrokerTable.lookup(BrokerTable.topic(prefix(brokersPerTopic), i)))
                .toList();
    }

    /** One that all servers know. */
    static String knownTopic() {
        return BrokerTable.topic(prefix(BROKERS_PER_TOPIC.get(0)), 0);
    }

    private static String prefix(int brokersPerTopic) {
        return "topic-on-" + brokersPerTopic;
    }

    @Override
    public void close() {
        brokers.close();
    }
}
