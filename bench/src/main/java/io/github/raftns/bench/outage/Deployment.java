package io.github.raftns.bench.outage;

import static io.github.raftns.lab.comparison.BrokerPair.AFFECTED;
import static io.github.raftns.lab.comparison.BrokerPair.HEALTHY;
import static org.awaitility.Awaitility.await;

import io.github.raftns.bench.scenario.ApplicationKind;
import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.bench.scenario.Value;
import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockRelease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs applications on one set of NameServers and its {@link EventBrokers}, and measures them through one event. All
 * processes end with the NameServers' lab.
 */
final class Deployment implements AutoCloseable {
    private static final int SENDS_PER_SECOND = 10;
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    private final NameServers servers;
    private final Event event;
    private final boolean allUnordered;
    private final Duration limit;
    private final EventBrokers brokers;
    private final Map<ApplicationKind, List<Application>> applications = new LinkedHashMap<>();
    private final int applicationsPerSide;

    /** Selects one application's reports from those of its process. */
    private record Application(StockApplication process, String topic, boolean consumes) {
        List<Send> sends() {
            return process.sends().stream()
                    .filter(send -> send.topic().equals(topic))
                    .toList();
        }

        List<Receipt> receipts() {
            return process.receipts().stream()
                    .filter(receipt -> receipt.topic().equals(topic))
                    .toList();
        }
    }

    /**
     * Once a broker has failed for good, this watches when routes close it for sending. The key tells whether the topic
     * is named as unordered.
     */
    private final Map<Boolean, RouteChange> closings = new HashMap<>();

    /** This is present once a fault has passed. */
    private OptionalLong recoveredMillis = OptionalLong.empty();

    /** This is null until the event has been applied. */
    private Observation observation;

    /**
     * Starts the brokers, and does not wait for them.
     *
     * @param allUnordered whether the topics of every side are named as unordered
     * @param limit the time after the event within which a recovery counts
     */
    Deployment(
            NameServers servers,
            StockRelease brokerRelease,
            List<ApplicationKind> kinds,
            Event event,
            boolean allUnordered,
            int applicationsPerSide,
            Duration limit)
            throws InterruptedException {
        this.servers = servers;
        this.event = event;
        this.allUnordered = allUnordered;
        this.limit = limit;
        this.applicationsPerSide = applicationsPerSide;
        kinds.forEach(kind -> applications.put(kind, new ArrayList<>()));
        brokers = new EventBrokers(
                servers,
                brokerRelease,
                event,
                kinds.stream()
                        .flatMap(kind -> topicsOf(kind).stream())
                        .distinct()
                        .toList());
    }

    Phases phases(ApplicationKind kind) {
        return Phases.of(kind, event, applicationsPerSide);
    }

    /** Returns one for each application. In a fault each reads only its own messages, which keeps the load low. */
    private List<String> topicsOf(ApplicationKind kind) {
        return IntStream.range(0, phases(kind).applications())
                .mapToObj(number -> "orders-" + number + (event.isFault() ? "-" + kind.name() : ""))
                .toList();
    }

    void awaitBrokers() throws InterruptedException {
        brokers.awaitReady();
        kinds().stream().filter(this::isUnordered).map(this::topicsOf).forEach(servers::nameUnordered);
    }

    /** Only in a fault does each side have topics of its own. */
    private boolean isUnordered(ApplicationKind kind) {
        return event.isFault() && (allUnordered || kind.side().hasUnorderedTopics());
    }

    List<ApplicationKind> kinds() {
        return List.copyOf(applications.keySet());
    }

    /** Does not wait. Each consumer has a group of its own, so that it reads every queue. */
    StockApplication start(ApplicationKind kind) throws InterruptedException {
        ApplicationSpec spec =
                kind.side().applyTo(ApplicationSpec.of(kind.client(), ControlledGroup.joined(brokers.nameServers())));
        for (String topic : topicsOf(kind)) {
            spec = spec.nextApplication(phases(kind).step(), firstServer());
            if (!event.isAddition()) {
                spec = spec.sending(SendMode.SYNC, topic, SENDS_PER_SECOND);
            }
            if (consumes(kind, topic)) {
                spec = spec.consuming(ConsumeMode.PUSH, topic, kind.name() + "-" + topic);
            }
        }
        StockApplication process = StockApplication.start(servers.lab(), spec, brokers.applicationWrapper());
        for (String topic : topicsOf(kind)) {
            applications.get(kind).add(new Application(process, topic, consumes(kind, topic)));
        }
        return process;
    }

    /** Where a race needs many producers, only the first consumes. Two cores would not carry more. */
    private boolean consumes(ApplicationKind kind, String topic) {
        return event != Event.DRAIN
                && (!races(kind) || topic.equals(topicsOf(kind).get(0)));
    }

    boolean races(ApplicationKind kind) {
        return Phases.races(kind, event);
    }

    /** Waits until every application uses every broker that has the topic. */
    void awaitApplications() throws InterruptedException {
        for (Application application : allApplications()) {
            application.process().awaitReady();
            if (event != Event.NEW_TOPIC) {
                await("the use of " + brokers.names() + " by "
                                + application.process().child())
                        .atMost(READY_TIMEOUT)
                        .pollDelay(Duration.ZERO)
                        .until(() -> brokersUsedBy(application).containsAll(brokers.names()));
            }
        }
    }

    /** Counts only what the application has sent lately, since its own remedies may have shut a broker out. */
    private Set<String> brokersUsedBy(Application application) {
        long lately = System.currentTimeMillis() - Duration.ofSeconds(3).toMillis();
        Stream<String> used = !application.consumes()
                ? application.sends().stream()
                        .filter(send -> event == Event.DRAIN || send.endMillis() >= lately)
                        .map(Send::broker)
                : application.receipts().stream()
                        .filter(receipt -> event.isAddition() || receipt.millis() >= lately)
                        .map(Receipt::broker);
        return used.collect(Collectors.toSet());
    }

    void applyEvent() throws InterruptedException {
        if (event == Event.HOST_HANGS) {
            requireAllOnFirstServer(
                    servers,
                    firstServer(),
                    allApplications().stream().map(Application::process).toList());
        }
        observation = new Observation(brokers.applyEvent(), limit);
        if (event.isFault() && !event.passes()) {
            for (ApplicationKind kind : kinds()) {
                closings.computeIfAbsent(
                        isUnordered(kind),
                        _ -> brokers.watchRoute(topicsOf(kind).getFirst(), false));
            }
        }
    }

    /** A leader or an application that has moved during the start would make the fault milder than its title says. */
    static void requireAllOnFirstServer(NameServers servers, String first, List<StockApplication> applications) {
        if (!servers.leaderFirst().addresses().equals(servers.addresses())) {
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
                        && closings.values().stream().allMatch(closing -> hasBeenPolled(closing, now))
                        && allApplications().stream().map(this::recovery).noneMatch(Value::cutShort));
    }

    /** The agent does not push a route that has lost a master, so its producers too may keep the old one until a poll. */
    private static boolean hasBeenPolled(RouteChange change, long nowMillis) {
        return change.millis().stream().anyMatch(millis -> nowMillis >= millis + Side.DEFAULT_POLL.toMillis());
    }

    Map<ApplicationKind, Figures> figures() {
        Map<ApplicationKind, Figures> figures = new LinkedHashMap<>();
        applications.forEach((kind, own) -> figures.put(kind, figuresOf(kind, own)));
        return figures;
    }

    private Figures figuresOf(ApplicationKind kind, List<Application> own) {
        List<Send> sends = own.stream()
                .flatMap(application -> application.sends().stream())
                .toList();
        Figures figures = observation.figures(own.stream().map(this::recovery).toList(), sends);
        if (event.isFault()) {
            List<Receipt> receipts = own.stream()
                    .flatMap(application -> application.receipts().stream())
                    .toList();
            List<Send> toBeRead = own.stream()
                    .filter(Application::consumes)
                    .flatMap(application -> application.sends().stream())
                    .toList();
            figures = figures.with(Figure.CONSUMER_DELAY, observation.longestDelay(toBeRead, receipts, HEALTHY));
        }
        if (races(kind)) {
            figures = observation.withRangeOfFailures(
                    figures, own.stream().map(Application::sends).toList());
        }
        if (recoveredMillis.isPresent()) {
            figures = figures.with(
                    Figure.USED_AGAIN,
                    own.stream()
                            .map(each ->
                                    observation.untilUsedAgain(each.sends(), AFFECTED, recoveredMillis.getAsLong()))
                            .max(Comparator.comparingDouble(Value::amount))
                            .orElseThrow());
        }
        RouteChange closing = closings.get(isUnordered(kind));
        return closing == null ? figures : figures.with(Figure.FENCE_TIME, observation.until(closing.millis()));
    }

    private Value recovery(Application application) {
        if (!application.process().child().isAlive()) {
            throw new IllegalStateException(
                    "an application has ended: " + application.process().child());
        }
        return switch (event) {
            case DRAIN ->
                observation.untilLast(application.sends(), send -> send.broker().equals(AFFECTED));
            case NEW_BROKER -> observation.untilFirst(application.receipts(), AFFECTED);
            case NEW_TOPIC ->
                new Observation(brokers.createdMillis(application.topic()), limit)
                        .untilFirst(application.receipts(), HEALTHY);
            default -> observation.untilLast(application.sends(), Send::failed);
        };
    }

    private List<Application> allApplications() {
        return applications.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the server on which all applications start. With raftns it is the leader. */
    private String firstServer() {
        return brokers.nameServers().get(0).toString();
    }

    @Override
    public void close() {
        closings.values().forEach(RouteChange::close);
        brokers.close();
    }
}
