package io.github.raftns.bench.outage;

import static org.awaitility.Awaitility.await;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Value;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockRelease;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs real brokers and applications on one set of NameServers, and applies one event to them. One broker is always
 * healthy, and the event affects a second one or the topic. All processes end with the NameServers' lab.
 */
final class Deployment implements AutoCloseable {
    private static final String TOPIC = "orders";
    private static final String HEALTHY = "broker-a";
    private static final String AFFECTED = "broker-b";
    private static final int SENDS_PER_SECOND = 10;
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    private final Server servers;
    private final StockRelease brokerRelease;
    private final Event event;
    private final Duration limit;
    private final Map<String, StockBroker> brokers = new TreeMap<>();
    private final Map<Side, List<StockApplication>> applications = new EnumMap<>(Side.class);

    /** This is present from the moment at which a broker has failed. */
    private Optional<RouteChange> fence = Optional.empty();

    /** This is null until the event has been applied. */
    private Observation observation;

    /**
     * Starts the brokers, and does not wait for them.
     *
     * @param limit the time after the event within which a recovery counts
     */
    Deployment(Server servers, StockRelease brokerRelease, List<Side> sides, Event event, Duration limit)
            throws InterruptedException {
        this.servers = servers;
        this.brokerRelease = brokerRelease;
        this.event = event;
        this.limit = limit;
        sides.forEach(side -> applications.put(side, new ArrayList<>()));
        startBroker(HEALTHY);
        if (!event.hasConsumers()) {
            startBroker(AFFECTED);
        }
    }

    private StockBroker startBroker(String name) throws InterruptedException {
        StockBroker broker = StockBroker.startWithTopics(
                servers.lab(),
                BrokerSpec.master(brokerRelease, name, addressList()),
                event == Event.NEW_TOPIC ? List.of() : List.of(TOPIC));
        brokers.put(name, broker);
        return broker;
    }

    void awaitBrokers() throws InterruptedException {
        for (StockBroker broker : brokers.values()) {
            broker.awaitReady();
            servers.addresses().forEach(broker::awaitKnownTo);
        }
    }

    /** Does not wait. Each consumer has a group of its own, so that it reads every queue. */
    void addApplicationToEachSide() throws InterruptedException {
        for (Map.Entry<Side, List<StockApplication>> side : applications.entrySet()) {
            ApplicationSpec client =
                    ApplicationSpec.of(Outage.CLIENT, addressList()).startingOn(firstServer());
            ApplicationSpec spec = event.hasConsumers()
                    ? client.consuming(
                            ConsumeMode.PUSH,
                            TOPIC,
                            side.getKey() + "-" + side.getValue().size())
                    : client.sending(SendMode.SYNC, TOPIC, SENDS_PER_SECOND);
            side.getValue()
                    .add(StockApplication.start(servers.lab(), side.getKey() == Side.AGENT ? spec.withAgent() : spec));
        }
    }

    /** Waits until every application uses every broker that has the topic. */
    void awaitApplications() throws InterruptedException {
        if (event == Event.NEW_BROKER) {
            BrokerRequests.storeMessage(brokers.get(HEALTHY).address(), TOPIC);
        }
        for (StockApplication application : allApplications()) {
            application.awaitReady();
            if (event != Event.NEW_TOPIC) {
                await("the use of " + brokers.keySet() + " by " + application.child())
                        .atMost(READY_TIMEOUT)
                        .pollDelay(Duration.ZERO)
                        .until(() -> brokersUsedBy(application).containsAll(brokers.keySet()));
            }
        }
    }

    private static Set<String> brokersUsedBy(StockApplication application) {
        return Stream.concat(
                        application.sends().stream().map(Send::broker),
                        application.receipts().stream().map(Receipt::broker))
                .collect(Collectors.toSet());
    }

    void applyEvent() throws InterruptedException {
        if (event == Event.HOST_HANGS) {
            requireWorstCase();
        }
        long millis = System.currentTimeMillis();
        switch (event) {
            case BROKER_HANGS -> brokers.get(AFFECTED).process().pause();
            case HOST_HANGS -> {
                servers.pauseFirst();
                brokers.get(AFFECTED).process().pause();
            }
            case BROKER_KILLED -> brokers.get(AFFECTED).process().kill();
            case DRAIN -> servers.drain(AFFECTED);
            case NEW_BROKER -> millis = addBroker();
            case NEW_TOPIC -> {
                BrokerRequests.createTopic(brokers.get(HEALTHY).address(), TOPIC);
                BrokerRequests.storeMessage(brokers.get(HEALTHY).address(), TOPIC);
            }
        }
        observation = new Observation(millis, limit);
        if (event.isFault()) {
            fence = Optional.of(new RouteChange(lastServer(), TOPIC, route -> !route.contains(AFFECTED)));
        }
    }

    /** A leader or an application that has moved during the start would make the fault milder than its title says. */
    private void requireWorstCase() throws InterruptedException {
        if (servers.hasNewLeader()) {
            throw new IllegalStateException(
                    firstServer() + " stopped leading before the fault; repeat the run on an idle machine");
        }
        for (StockApplication application : allApplications()) {
            Set<String> used = application.nameServers();
            if (!used.equals(Set.of(firstServer()))) {
                throw new IllegalStateException("an application uses " + used + " instead of " + firstServer()
                        + " before the fault; repeat the run on an idle machine");
            }
        }
    }

    /** Returns the time at which the route first had the broker, so that the start of its JVM does not count. */
    private long addBroker() throws InterruptedException {
        try (RouteChange added = new RouteChange(lastServer(), TOPIC, route -> route.contains(AFFECTED))) {
            StockBroker broker = startBroker(AFFECTED);
            broker.awaitReady();
            BrokerRequests.storeMessage(broker.address(), TOPIC);
            return await(AFFECTED + " in the route of " + TOPIC)
                    .atMost(READY_TIMEOUT)
                    .until(added::millis, OptionalLong::isPresent)
                    .getAsLong();
        }
    }

    /** Tells whether every figure is known, or the time for that is up. */
    boolean isFinished() {
        return observation.isOver(System.currentTimeMillis())
                || (fence.stream().allMatch(change -> change.millis().isPresent())
                        && allApplications().stream().map(this::recovery).noneMatch(Value::cutShort));
    }

    Map<Side, Figures> figures() {
        Map<Side, Figures> figures = new EnumMap<>(Side.class);
        applications.forEach((side, own) -> figures.put(side, figuresOf(own)));
        return figures;
    }

    private Figures figuresOf(List<StockApplication> side) {
        Figures figures = observation.figures(
                side.stream().map(this::recovery).toList(),
                side.stream()
                        .flatMap(application -> application.sends().stream())
                        .toList());
        return fence.map(change -> figures.with(Figure.FENCE_TIME, observation.until(change.millis())))
                .orElse(figures);
    }

    private Value recovery(StockApplication application) {
        if (!application.child().isAlive()) {
            throw new IllegalStateException("an application has ended: " + application.child());
        }
        return switch (event) {
            case BROKER_HANGS, HOST_HANGS, BROKER_KILLED -> observation.untilLast(application.sends(), Send::failed);
            case DRAIN ->
                observation.untilLast(application.sends(), send -> send.broker().equals(AFFECTED));
            case NEW_BROKER -> observation.untilFirst(application.receipts(), AFFECTED);
            case NEW_TOPIC -> observation.untilFirst(application.receipts(), HEALTHY);
        };
    }

    private List<StockApplication> allApplications() {
        return applications.values().stream().flatMap(List::stream).toList();
    }

    private String addressList() {
        return servers.addresses().stream().map(HostPort::toString).collect(Collectors.joining(";"));
    }

    /** Returns the server on which all applications start. With raftns it is the leader. */
    private String firstServer() {
        return servers.addresses().get(0).toString();
    }

    /** Returns a server that never hangs. */
    private HostPort lastServer() {
        return servers.addresses().get(servers.addresses().size() - 1);
    }

    @Override
    public void close() {
        fence.ifPresent(RouteChange::close);
    }
}
