package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.Client;
import io.github.raftns.agent.client.Connection;
import io.github.raftns.agent.client.Part;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs the {@link PartController}s of one client instance or proxy, and tells its node which of them are active. */
final class ManagedInstance {
    private static final Duration SCAN_INTERVAL = Duration.ofMillis(500);

    private final AgentLog log;
    private final Map<Part, PartContext> contexts = new EnumMap<>(Part.class);
    private final Map<Part, PartController> controllers = new EnumMap<>(Part.class);
    private final NodeReport report;
    private final Deadline nextScan;
    private volatile Optional<ServerSelector> selector = Optional.empty();
    private volatile Optional<RouteController> routes = Optional.empty();
    private Optional<SendController> sends = Optional.empty();
    private volatile Set<Part> active = Collections.emptySet();

    ManagedInstance(AgentState agent, AgentLog log, Client client, ExecutorService workers) {
        this.log = log;
        client.parts().forEach(part -> contexts.put(part, new PartContext(part, agent, log, client, workers)));
        report = new NodeReport(Collections.emptyMap(), log.guarding("report to a node", workers), agent.nanoClock);
        nextScan = new Deadline(agent.nanoClock);
    }

    private void start(Part part, PartContext context) {
        if (part == Part.NAMESERVERS) {
            selector = Optional.of(new ServerSelector(context));
            controllers.put(part, selector.get());
        } else if (part == Part.ROUTES && selector.isPresent()) {
            routes = Optional.of(new RouteController(context, selector.get(), this::activeParts));
            controllers.put(part, routes.get());
        } else if (part == Part.SENDS) {
            sends = Optional.of(new SendController(context));
            controllers.put(part, sends.get());
        } else if (part == Part.CONSUMERS && routes.isPresent()) {
            controllers.put(part, new ConsumerController(context, routes.get()));
        }
    }

    /** Does the part of a poll that comes before the {@link BrokerMonitor} judges the brokers. */
    void observe() {
        contexts.forEach((part, context) -> {
            if (!controllers.containsKey(part) && !context.isPaused()) {
                context.guard("start its part " + part, () -> start(part, context));
            }
        });
        Set<Part> former = active;
        active = Part.active(
                part -> controllers.containsKey(part) && !contexts.get(part).isPaused());
        if (nextScan.hasPassed() || !active.equals(former)) {
            nextScan.reset(SCAN_INTERVAL);
            runActive(PartController::scan);
        }
        runActive(PartController::observe);
    }

    /** Does the rest of the poll. */
    void act() {
        runActive(PartController::poll);
        stopAllBut(active);
        report.poll(connectionToNode(), Collections.singletonMap("raftnsParts", Part.names(active)));
    }

    void close() {
        stopAllBut(Collections.emptySet());
    }

    private void runActive(Consumer<PartController> step) {
        for (Part part : active) {
            contexts.get(part).guard("serve a client instance", () -> step.accept(controllers.get(part)));
        }
    }

    private void stopAllBut(Set<Part> running) {
        controllers.forEach((part, controller) -> {
            if (!running.contains(part)) {
                log.guard("stop its part " + part, controller::stop);
            }
        });
    }

    Set<Part> activeParts() {
        return active;
    }

    boolean hasTurnedOff(Part part) {
        return contexts.containsKey(part) && !active.contains(part);
    }

    boolean isPushed() {
        return routes.filter(RouteController::isPushed).isPresent();
    }

    boolean hasNoNameServer() {
        return selector.filter(ServerSelector::noServerAnswers).isPresent();
    }

    Set<String> nameServers() {
        return new TreeSet<>(selector.map(ServerSelector::listed).orElse(Collections.emptyList()));
    }

    Stream<Connection> connectionToNode() {
        return selector.flatMap(ServerSelector::connectionToNode)
                .map(Stream::of)
                .orElseGet(Stream::empty);
    }

    Stream<BrokerHealth> brokers() {
        return sends.map(SendController::brokers).orElseGet(Stream::empty);
    }
}
