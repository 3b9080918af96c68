package io.github.raftns.bench.outage;

import static io.github.raftns.lab.comparison.BrokerPair.AFFECTED;
import static io.github.raftns.lab.comparison.BrokerPair.HEALTHY;
import static org.awaitility.Awaitility.await;

import io.github.raftns.bench.scenario.Figure;
import io.github.raftns.bench.scenario.Figures;
import io.github.raftns.bench.scenario.Side;
import io.github.raftns.bench.scenario.Timeline;
import io.github.raftns.bench.scenario.Value;
import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.comparison.Traffic;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.ProxySpec;
import io.github.raftns.lab.rocketmq.Receipt;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockProxy;
import io.github.raftns.lab.rocketmq.StockRelease;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures one event on one set of brokers. Each side has a proxy, and behind it an application that sends
 * to two topics and reads one with a simple consumer and one with a push consumer. All end with the NameServers' lab.
 */
final class ProxyDeployment {
    private static final List<ConsumeMode> CONSUMERS = List.of(ConsumeMode.POP, ConsumeMode.PUSH);
    private static final int SENDS_PER_SECOND = 5;
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    /** A message that a push consumer did not get stays invisible for a minute. */
    private static final Duration CONSUMPTION_TIMEOUT = Duration.ofMinutes(3);

    private final Map<Side, NameServers> servers;
    private final StockRelease release;
    private final ProxyEvent event;
    private final List<Side> sides;
    private final ProxyBrokers brokers;
    private final Map<Side, StockProxy> proxies = new EnumMap<>(Side.class);
    private final Map<Side, StockApplication> applications = new EnumMap<>(Side.class);

    ProxyDeployment(Map<Side, NameServers> servers, StockRelease release, ProxyEvent event)
            throws InterruptedException {
        this.servers = servers;
        this.release = release;
        this.event = event;
        this.sides = List.copyOf(servers.keySet());
        brokers = new ProxyBrokers(
                servers.values().stream().distinct().toList(),
                release,
                event,
                sides.stream().flatMap(side -> topics(side).stream()).toList());
    }

    /** @param limit the time after the event, or after the pause, within which a recovery counts */
    Map<Side, Figures> measure(Duration limit) throws InterruptedException {
        start();
        long eventMillis = brokers.applyEvent();
        if (event == ProxyEvent.ONLY_BROKER_PAUSES) {
            DueTime.after(ProxyEvent.PAUSE);
            brokers.resume();
        }
        Observation recovery = new Observation(
                event == ProxyEvent.ONLY_BROKER_PAUSES ? System.currentTimeMillis() : eventMillis, limit);
        // A cache that is refreshed later may still bring failures, so this lasts at least one period.
        DueTime.after(ProxyCacheCycle.PERIOD);
        pollUntil(() -> recovery.isOver(System.currentTimeMillis())
                || applications.values().stream()
                        .noneMatch(each -> untilRecovered(each, recovery).cutShort()));
        long endMillis = System.currentTimeMillis();
        brokers.resume();
        pollUntil(() -> System.currentTimeMillis() > endMillis + CONSUMPTION_TIMEOUT.toMillis()
                || applications.values().stream().allMatch(each -> unconsumed(each, eventMillis, endMillis) == 0));

        Observation whole = new Observation(eventMillis, limit.plusMillis(recovery.eventMillis() - eventMillis));
        Map<Side, Figures> figures = new EnumMap<>(Side.class);
        applications.forEach((side, application) -> {
            Figures own = whole.figures(List.of(untilRecovered(application, recovery)), application.sends())
                    .with(Figure.UNCONSUMED, (double) unconsumed(application, eventMillis, endMillis));
            figures.put(side, event.hasHealthyBroker() ? withReadsOfHealthyBroker(own, application, whole) : own);
        });
        return figures;
    }

    private static Figures withReadsOfHealthyBroker(
            Figures figures, StockApplication application, Observation observation) {
        long unacknowledged = application.unacknowledged().stream()
                .filter(read -> read.broker().equals(HEALTHY) && read.millis() >= observation.eventMillis())
                .count();
        return figures.with(Figure.FAILED_ACKNOWLEDGEMENTS, (double) unacknowledged)
                .with(
                        Figure.CONSUMER_DELAY,
                        observation.longestDelay(sendsWithBrokers(application), application.receipts(), HEALTHY));
    }

    /** Only the consumer learns which broker has stored a message. */
    private static List<Send> sendsWithBrokers(StockApplication application) {
        Map<String, Set<String>> brokers = application.receipts().stream()
                .collect(Collectors.groupingBy(Receipt::id, Collectors.mapping(Receipt::broker, Collectors.toSet())));
        return application.sends().stream()
                .flatMap(send -> brokers.getOrDefault(send.id(), Set.of()).stream()
                        .map(broker -> new Send(
                                send.id(), send.topic(), send.startMillis(), send.endMillis(), broker, send.failure())))
                .toList();
    }

    /** Returns when the event is due. */
    private void start() throws InterruptedException {
        brokers.awaitReady();
        for (Side side : sides) {
            if (side.hasUnorderedTopics()) {
                servers.get(side).nameUnordered(topics(side));
            }
            proxies.put(side, StockProxy.startReady(servers.get(side).lab(), proxySpec(side)));
            // A first lookup is slow, and would shift the cycle. This one is for the topic with the broker's name.
            proxies.get(side).route(AFFECTED);
        }
        useRoutes();
        for (Side side : sides) {
            applications.put(side, StockApplication.start(servers.get(side).lab(), applicationSpec(side)));
        }
        await("every consumer to read from " + brokers.namesWithTopics())
                .atMost(READY_TIMEOUT)
                .pollInterval(CHECK_INTERVAL)
                .until(() -> {
                    useRoutes();
                    return sides.stream().allMatch(this::isInUse);
                });
        DueTime.after(Timeline.LEAD_IN);
        if (sidesWithDefaults().findAny().isPresent()) {
            ProxyCacheCycle.awaitTimeForEvent(this::routeAges);
        }
        if (event == ProxyEvent.HOST_HANGS) {
            proxies.forEach((side, proxy) ->
                    Deployment.requireAllOnFirstServer(servers.get(side), firstServer(side), List.of(proxy.process())));
        }
    }

    /** Keeps the cycles of the proxies together, however long each application takes to start. */
    private void useRoutes() {
        sidesWithDefaults().forEach(side -> topics(side).forEach(proxies.get(side)::route));
    }

    private List<Long> routeAges() {
        return sidesWithDefaults()
                .flatMap(side -> topics(side).stream().map(proxies.get(side)::routeAgeSeconds))
                .toList();
    }

    /** Returns the sides with default settings and no agent. Only their results depend on the refresh cycle. */
    private Stream<Side> sidesWithDefaults() {
        return sides.stream().filter(side -> !side.isAtItsBest() && !side.hasAgent());
    }

    private ProxySpec proxySpec(Side side) {
        ProxySpec spec = ProxySpec.of(
                        release.number(),
                        ControlledGroup.joined(servers.get(side).addresses()))
                .withProcess(process -> process.startingOn(firstServer(side)));
        return switch (side) {
            case STOCK_AT_ITS_BEST, RAFTNS_AT_ITS_BEST -> spec.withStockRemedies();
            case RAFTNS_AND_AGENT -> spec.withProcess(ApplicationSpec::withAgent);
            default -> spec.reportingRouteAges();
        };
    }

    private ApplicationSpec applicationSpec(Side side) {
        ApplicationSpec spec = proxies.get(side).grpcApplication();
        for (String topic : topics(side)) {
            spec = spec.sending(SendMode.ASYNC, topic, SENDS_PER_SECOND);
        }
        for (ConsumeMode mode : CONSUMERS) {
            spec = spec.consuming(mode, topic(side, mode), topic(side, mode));
        }
        return spec;
    }

    private boolean isInUse(Side side) {
        StockApplication application = applications.get(side);
        return !application.sends().isEmpty()
                && topics(side).stream()
                        .allMatch(topic -> application.receipts().stream()
                                .filter(receipt -> receipt.topic().equals(topic))
                                .map(Receipt::broker)
                                .collect(Collectors.toSet())
                                .equals(brokers.namesWithTopics()));
    }

    private Value untilRecovered(StockApplication application, Observation observation) {
        if (event == ProxyEvent.DRAIN) {
            return observation.untilLast(
                    sendsWithBrokers(application), send -> send.broker().equals(AFFECTED));
        }
        return observation.untilLast(application.sends(), send -> send.failed() || send.isSlow());
    }

    /** A new consumer may skip what was sent before its start, so this begins only shortly before the event. */
    private static long unconsumed(StockApplication application, long eventMillis, long endMillis) {
        return Traffic.of(application, application)
                .begunBetween(eventMillis - Timeline.LEAD_IN.toMillis(), endMillis)
                .lost()
                .size();
    }

    private static void pollUntil(BooleanSupplier condition) {
        await().forever().pollInterval(CHECK_INTERVAL).until(condition::getAsBoolean);
    }

    private String firstServer(Side side) {
        return servers.get(side).addresses().get(0).toString();
    }

    private static List<String> topics(Side side) {
        return CONSUMERS.stream().map(mode -> topic(side, mode)).toList();
    }

    private static String topic(Side side, ConsumeMode mode) {
        return side + "-" + mode;
    }
}
