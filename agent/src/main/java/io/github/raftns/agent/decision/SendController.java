package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.PendingSend;
import io.github.raftns.agent.client.Sends;
import io.github.raftns.agent.client.TopicQueues;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Connects the sends of one client instance or proxy with the {@link BrokerMonitor}. It reports them, probes brokers on
 * their connections, and gives each topic a {@link QueueChoice} while one of its brokers is sick.
 */
final class SendController implements PartController {
    /** A broker answers this request without touching its store. */
    private static final int CHECK_CLIENT_CONFIG = 46;

    /** A repeated send needs some of its timeout for the next broker. */
    private static final long TIME_LEFT_MIN_MILLIS = 100;

    private final PartContext part;
    private final AgentState agent;
    private final Sends sends;
    private final BackgroundTask closedConnectionTask;

    private List<TopicQueues> topics = Collections.emptyList();
    private Set<String> sickNames = Collections.emptySet();

    // The application's threads read these.
    private volatile Map<String, BrokerHealth> brokers = Collections.emptyMap();
    private volatile Set<String> topicsWithSickBroker = Collections.emptySet();

    SendController(PartContext part) {
        this.part = part;
        this.agent = part.agent;
        this.sends = part.client.sends(agent.nanoClock, work -> part.guard("watch a send", work));
        this.closedConnectionTask = part.task("fail the requests on a closed connection");
    }

    @Override
    public void scan() {
        sends.retryBusy(agent.options().retriesBusy());
        if (agent.options().avoids()) {
            sends.watch(agent.brokers::sendEnded);
            agent.options().resendAfter().ifPresent(after -> sends.recordOrigins());
            findBrokers();
        } else {
            stopAvoiding();
        }
    }

    private void findBrokers() {
        Set<TopicQueues> former = new HashSet<>(topics);
        topics = sends.topicQueues();
        topics.removeIf(queues -> !agent.serves(queues.topic));
        Map<String, BrokerHealth> found = new HashMap<>();
        for (TopicQueues queues : topics) {
            for (String name : queues.brokerNames) {
                if (!found.containsKey(name)) {
                    queues.masterAddress(name)
                            .ifPresent(address -> found.put(name, agent.brokers.routed(name, address)));
                }
            }
            if (!former.contains(queues)) {
                queues.brokerNames.stream()
                        .map(found::get)
                        .filter(Objects::nonNull)
                        .forEach(BrokerHealth::foundInNewRoute);
            }
        }
        brokers = found;
        installChoices();
    }

    /** Installs a choice only for topics with a sick broker, which a deleted topic's route may list for ever. */
    private void installChoices() {
        sickNames = findSickNames();
        Set<String> affected = new HashSet<>();
        for (TopicQueues queues : topics) {
            if (!sickNames.isEmpty() && !Collections.disjoint(sickNames, queues.brokerNames)) {
                queues.chooseBy(this::choose);
                affected.add(queues.topic);
            }
        }
        topicsWithSickBroker = affected;
    }

    private Set<String> findSickNames() {
        return brokers.entrySet().stream()
                .filter(named -> named.getValue().state() != BrokerHealth.State.HEALTHY)
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    @Override
    public void observe() {
        for (PendingSend send : sends.waiting()) {
            long waitMillis = send.countPoll() * ManagedInstances.POLL_INTERVAL.toMillis();
            agent.brokers.at(send.address).sendWaits(send.startNanos, waitMillis);
        }
    }

    @Override
    public void poll() {
        // A changed route has new queues, which lack the choice. An avoidance cannot wait for the next scan.
        if (brokers().anyMatch(BrokerHealth::isAvoided) || !findSickNames().equals(sickNames)) {
            findBrokers();
        }
        if (!sickNames.isEmpty()) {
            agent.options().resendAfter().ifPresent(this::repeatWaitingSends);
        }
        brokers().forEach(this::probeIfDue);
        // A 4.x client lets such requests time out, and so does any client that has already replaced the connection.
        // A send that fails sooner is retried although it may be stored, which only resendAfter allows.
        boolean onlyPulls = !agent.options().resendAfter().isPresent();
        if (agent.options().avoids()
                && closedConnectionTask.isIdle()
                && sends.hasRequestsOnClosedConnections(onlyPulls)) {
            closedConnectionTask.run(() -> sends.failRequestsOnClosedConnections(onlyPulls));
        }
    }

    @Override
    public void stop() {
        stopAvoiding();
        sends.retryBusy(false);
    }

    Stream<BrokerHealth> brokers() {
        return brokers.values().stream();
    }

    private void stopAvoiding() {
        topics = Collections.emptyList();
        brokers = Collections.emptyMap();
        installChoices();
        sends.stopWatching();
    }

    /** Runs on the application's threads. */
    private OptionalInt choose(TopicQueues queues, OptionalInt next) {
        Map<String, BrokerHealth> known = brokers;
        AtomicReference<OptionalInt> chosen = new AtomicReference<>(OptionalInt.empty());
        if (topicsWithSickBroker.contains(queues.topic) && agent.serves(queues.topic)) {
            Runnable countTrial = () -> agent.count(Metric.TRIAL_SENDS);
            part.guard("choose a queue", () -> chosen.set(QueueChoice.of(queues.brokerNames, known, next, countTrial)));
        }
        return chosen.get();
    }

    private void repeatWaitingSends(Duration after) {
        for (PendingSend send : sends.waiting()) {
            BrokerHealth broker = agent.brokers.at(send.address);
            long waitMillis = TimeUnit.NANOSECONDS.toMillis(agent.nanoClock.getAsLong() - send.startNanos);
            if (broker.state() != BrokerHealth.State.HEALTHY
                    && waitMillis >= after.toMillis()
                    && waitMillis <= send.timeoutMillis() - TIME_LEFT_MIN_MILLIS
                    && send.isRepeatable()
                    && hasBetterBroker(send.topic, broker)
                    && send.repeat()) {
                agent.count(Metric.RESENDS);
            }
        }
    }

    /** A repeated send would only add to the load of brokers that are all slow. */
    private boolean hasBetterBroker(String topic, BrokerHealth sick) {
        return topics.stream()
                .filter(queues -> queues.topic.equals(topic))
                .flatMap(queues -> queues.brokerNames.stream())
                .map(brokers::get)
                .anyMatch(other ->
                        other != null && other.state() == BrokerHealth.State.HEALTHY && sick.isFarWorseThan(other));
    }

    private void probeIfDue(BrokerHealth broker) {
        if (!broker.startProbeIfDue(sends.isConnected(broker.address))) {
            return;
        }
        if (!part.log.guard(
                "probe a broker", () -> part.executor("probe a broker").execute(() -> probe(broker)))) {
            broker.probeCancelled(); // a JVM that is out of threads rejects the work
        }
    }

    private void probe(BrokerHealth broker) {
        byte[] body = "{}".getBytes(StandardCharsets.UTF_8);
        Optional<Boolean> answered = Optional.empty();
        try {
            boolean result = sends.connect(broker.address)
                    .filter(connection -> !broker.mustAnswerProbe()
                            || connection.askBroker(CHECK_CLIENT_CONFIG, body).isPresent())
                    .isPresent();
            answered = Optional.of(result).filter(any -> part.client.isRunning());
        } finally {
            if (answered.isPresent()) {
                broker.probeEnded(answered.get());
            } else {
                broker.probeCancelled();
            }
        }
    }
}
