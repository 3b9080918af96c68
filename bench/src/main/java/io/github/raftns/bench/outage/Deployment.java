package io.github.raftns.bench.outage;

import static io.github.raftns.bench.outage.BrokerPair.AFFECTED;
import static io.github.raftns.bench.outage.BrokerPair.HEALTHY;
import static org.awaitility.Awaitility.await;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.scenario.ApplicationKind;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Value;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockRelease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs applications on one set of NameServers and one {@link BrokerPair}, and measures them through one event. All
 * processes end with the NameServers' lab.
 */
final class Deployment implements AutoCloseable {
    private static final int SENDS_PER_SECOND = 10;
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    private final Server servers;
    private final Event event;
    private final Duration limit;
    private final BrokerPair brokers;
    private final Map<ApplicationKind, List<StockApplication>> applications = new LinkedHashMap<>();

    /** This is present from the moment at which a broker has failed for good. */
    private Optional<RouteChange> fence = Optional.empty();

    /** This is present once a fault has passed. */
    private OptionalLong recoveredMillis = OptionalLong.empty();

    /** This is null until the event has been applied. */
    private Observation observation;

    /**
     * Starts the brokers, and does not wait for them.
     *
     * @param limit the time after the event within which a recovery counts
     */
    Deployment(Server servers, StockRelease brokerRelease, List<ApplicationKind> kinds, Event event, Duration limit)
            throws InterruptedException {
        this.servers = servers;
        this.event = event;
        this.limit = limit;
        kinds.forEach(kind -> applications.put(kind, new ArrayList<>()));
        brokers = new BrokerPair(
                servers,
                brokerRelease,
                event,
                kinds.stream().map(this::topicOf).distinct().toList());
    }

    /** In a fault each application reads only its own messages, which keeps the load low. */
    private String topicOf(ApplicationKind kind) {
        return event.isFault() ? "orders-" + kind.name() : "orders";
    }

    void awaitBrokers() throws InterruptedException {
        brokers.awaitReady();
    }

    List<ApplicationKind> kinds() {
        return List.copyOf(applications.keySet());
    }

    /** Does not wait. Each consumer has a group of its own, so that it reads every queue. */
    StockApplication addApplication(ApplicationKind kind) throws InterruptedException {
        ApplicationSpec spec = ApplicationSpec.of(kind.client(), BrokerPair.joined(brokers.nameServers()))
                .startingOn(firstServer());
        if (!event.isAddition()) {
            spec = spec.sending(SendMode.SYNC, topicOf(kind), SENDS_PER_SECOND);
        }
        if (event != Event.DRAIN) {
            spec = spec.consuming(
                    ConsumeMode.PUSH,
                    topicOf(kind),
                    kind.name() + "-" + applications.get(kind).size());
        }
        spec = switch (kind.side()) {
            case STOCK, RAFTNS -> spec;
            case STOCK_AT_ITS_BEST -> spec.withStockRemedies();
            case STOCK_AND_AGENT, RAFTNS_AND_AGENT -> spec.withAgent();
            case RESENDING -> spec.withAgent("resendAfter=1s");
        };
        StockApplication application = StockApplication.start(servers.lab(), spec, brokers.applicationWrapper());
        applications.get(kind).add(application);
        return application;
    }

    /** Waits until every application uses every broker that has the topic. */
    void awaitApplications() throws InterruptedException {
        for (StockApplication application : allApplications()) {
            application.awaitReady();
            if (event != Event.NEW_TOPIC) {
                await("the use of " + brokers.names() + " by " + application.child())
                        .atMost(READY_TIMEOUT)
                        .pollDelay(Duration.ZERO)
                        .until(() -> brokersUsedBy(application).containsAll(brokers.names()));
            }
        }
    }

    /** Counts only what the application has sent lately, since its own remedies may have shut a broker out. */
    private Set<String> brokersUsedBy(StockApplication application) {
        long lately = System.currentTimeMillis() - Duration.ofSeconds(3).toMillis();
        Stream<String> used = event == Event.DRAIN
                ? application.sends().stream().map(Send::broker)
                : application.receipts().stream()
                        .filter(receipt -> event.isAddition() || receipt.millis() >= lately)
                        .map(Receipt::broker);
        return used.collect(Collectors.toSet());
    }

    void applyEvent() throws InterruptedException {
        if (event == Event.HOST_HANGS) {
            requireAllOnFirstServer(servers, firstServer(), allApplications());
        }
        observation = new Observation(brokers.applyEvent(), limit);
        if (event.isFault() && !event.passes()) {
            fence = Optional.of(brokers.watchRoute(false));
        }
    }

    /** A leader or an application that has moved during the start would make the fault milder than its title says. */
    static void requireAllOnFirstServer(Server servers, String first, List<StockApplication> applications) {
        if (servers.hasNewLeader()) {
            throw new IllegalStateException(
                    first + " stopped leading before the fault; repeat the run on an idle machine");
        }
        for (StockApplication application : applications) {
            Set<String> used = application.nameServers();
            if (!used.equals(Set.of(first))) {
                throw new IllegalStateException("an application uses " + used + " instead of " + first
                        + " before the fault; repeat the run on an idle machine");
            }
        }
    }

    /** Ends a fault whose time has passed, and tells whether every figure is known, or the time for that is up. */
    boolean advance() throws InterruptedException {
        long now = System.currentTimeMillis();
        if (event.passes() && recoveredMillis.isEmpty()) {
            if (now >= observation.eventMillis() + Event.PASSES_AFTER.toMillis()) {
                brokers.recover();
                recoveredMillis = OptionalLong.of(System.currentTimeMillis());
            }
            return false;
        }
        return observation.isOver(now)
                || (!event.passes()
                        && fence.stream().allMatch(change -> change.millis().isPresent())
                        && allApplications().stream().map(this::recovery).noneMatch(Value::cutShort));
    }

    Map<ApplicationKind, Figures> figures() {
        Map<ApplicationKind, Figures> figures = new LinkedHashMap<>();
        applications.forEach((kind, own) -> figures.put(kind, figuresOf(own)));
        return figures;
    }

    private Figures figuresOf(List<StockApplication> own) {
        List<Send> sends = own.stream()
                .flatMap(application -> application.sends().stream())
                .toList();
        Figures figures = observation.figures(own.stream().map(this::recovery).toList(), sends);
        if (event.isFault()) {
            List<Receipt> receipts = own.stream()
                    .flatMap(application -> application.receipts().stream())
                    .toList();
            figures = figures.with(Figure.CONSUMER_DELAY, observation.longestDelay(sends, receipts, HEALTHY));
        }
        if (recoveredMillis.isPresent()) {
            figures = figures.with(
                    Figure.USED_AGAIN, observation.untilUsedAgain(sends, AFFECTED, recoveredMillis.getAsLong()));
        }
        return fence.isPresent()
                ? figures.with(Figure.FENCE_TIME, observation.until(fence.get().millis()))
                : figures;
    }

    private Value recovery(StockApplication application) {
        if (!application.child().isAlive()) {
            throw new IllegalStateException("an application has ended: " + application.child());
        }
        return switch (event) {
            case DRAIN ->
                observation.untilLast(application.sends(), send -> send.broker().equals(AFFECTED));
            case NEW_BROKER -> observation.untilFirst(application.receipts(), AFFECTED);
            case NEW_TOPIC -> observation.untilFirst(application.receipts(), HEALTHY);
            default -> observation.untilLast(application.sends(), Send::failed);
        };
    }

    private List<StockApplication> allApplications() {
        return applications.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the server on which all applications start. With raftns it is the leader. */
    private String firstServer() {
        return brokers.nameServers().get(0).toString();
    }

    @Override
    public void close() {
        fence.ifPresent(RouteChange::close);
        brokers.close();
    }
}
