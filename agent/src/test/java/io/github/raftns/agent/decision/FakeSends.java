package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.PendingSend;
import io.github.raftns.agent.client.SendOutcome;
import io.github.raftns.agent.client.Sends;
import io.github.raftns.agent.client.TopicQueues;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** Sends to the topic {@code orders}, which has one queue on each of the brokers {@code a} and {@code b}. */
final class FakeSends extends TopicQueues implements Sends {
    static final Choice NO_CHOICE = (queues, next) -> OptionalInt.empty();

    final List<PendingSend> waiting = new ArrayList<>();
    final Set<String> unreachable = new HashSet<>();

    /** These accept a connection, answer nothing, and close it at once. */
    final Set<String> behindRelay = new HashSet<>();

    final List<String> probes = new ArrayList<>();
    List<TopicQueues> topics = List.of(this);
    int listingsOfTopics;
    boolean retriesBusy;
    boolean hasRequestsOnClosedConnections;
    boolean hasSendsOnClosedConnections;
    BiConsumer<PendingSend, SendOutcome> ended;
    private final LongSupplier nanoClock;
    private final Set<String> undialled = new HashSet<>();
    private boolean recordsOrigins;
    Choice choice = NO_CHOICE;

    FakeSends(LongSupplier nanoClock) {
        this(nanoClock, "orders", "a", "b");
    }

    private FakeSends(LongSupplier nanoClock, String topic, String... brokers) {
        super(topic);
        brokerNames.addAll(List.of(brokers));
        this.nanoClock = nanoClock;
    }

    /** Returns the queues of a new route, with one on each of these brokers. */
    FakeSends route(String ofTopic, String... brokers) {
        return new FakeSends(nanoClock, ofTopic, brokers);
    }

    /** Makes an unreachable broker accept connections, of which the client opens none by itself. */
    void acceptsAgain(String broker) {
        unreachable.remove(broker);
        undialled.add(broker);
    }

    PendingSend begin(String broker, String topic, long timeoutMillis, boolean isRepeatable) {
        PendingSend send = new PendingSend(broker, topic, nanoClock.getAsLong()) {
            @Override
            public long timeoutMillis() {
                return timeoutMillis;
            }

            @Override
            public boolean isRepeatable() {
                return recordsOrigins && isRepeatable;
            }

            @Override
            public boolean repeat() {
                return waiting.remove(this);
            }
        };
        waiting.add(send);
        return send;
    }

    void send(String broker, String topic, SendOutcome outcome) {
        PendingSend send = begin(broker, topic, 3_000, true);
        waiting.remove(send);
        ended.accept(send, outcome);
    }

    /** Chooses the queue of a send for which the client would use {@code b}. */
    boolean usesB() {
        return choice.choose(this, OptionalInt.of(1)).orElse(1) == 1;
    }

    @Override
    public void retryBusy(boolean retries) {
        retriesBusy = retries;
    }

    @Override
    public void watch(BiConsumer<PendingSend, SendOutcome> listener) {
        ended = listener;
    }

    @Override
    public void recordOrigins() {
        recordsOrigins = true;
    }

    @Override
    public void stopWatching() {
        ended = null;
    }

    @Override
    public List<PendingSend> waiting() {
        return List.copyOf(waiting);
    }

    @Override
    public List<TopicQueues> topicQueues() {
        listingsOfTopics++;
        return new ArrayList<>(topics);
    }

    @Override
    public boolean isConnected(String address) {
        return !unreachable.contains(address) && !behindRelay.contains(address) && !undialled.contains(address);
    }

    @Override
    public Optional<Connection> connect(String address) {
        probes.add(address);
        undialled.remove(address);
        FakeConnection connection = new FakeConnection(address);
        connection.answers = !behindRelay.contains(address);
        return unreachable.contains(address) ? Optional.empty() : Optional.of(connection);
    }

    @Override
    public boolean hasRequestsOnClosedConnections(boolean onlyPulls) {
        return hasRequestsOnClosedConnections || (hasSendsOnClosedConnections && !onlyPulls);
    }

    @Override
    public void failRequestsOnClosedConnections(boolean onlyPulls) {
        hasSendsOnClosedConnections &= onlyPulls;
        hasRequestsOnClosedConnections = false;
    }

    @Override
    public Optional<String> masterAddress(String brokerName) {
        return Optional.of(brokerName);
    }

    @Override
    public void chooseBy(Choice given) {
        choice = given;
    }
}
