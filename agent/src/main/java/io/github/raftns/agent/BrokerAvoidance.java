package io.github.raftns.agent;

import io.github.raftns.agent.stock.Client;
import io.github.raftns.agent.stock.PendingSend;
import io.github.raftns.agent.stock.PendingSends;
import io.github.raftns.agent.stock.RemotingClient;
import io.github.raftns.agent.stock.TopicQueues;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Connects the sends of one client instance or proxy with the {@link BrokerMonitor}. It reports them, probes brokers on
 * their connections, and gives their topics a {@link QueueChoice} once one of their brokers is sick.
 */
final class BrokerAvoidance {
    private final Agent agent;
    private final Client instance;
    private final List<RemotingClient> senders;
    private final Executor workers;
    private final List<PendingSends> pendingSends = new ArrayList<>();

    private List<TopicQueues> topics = Collections.emptyList();
    private Map<String, BrokerHealth> brokers = Collections.emptyMap();

    // The application's threads read these.
    private volatile Map<String, BrokerHealth> brokersWhileSick = Collections.emptyMap();
    private volatile Set<String> topicNames = Collections.emptySet();

    /** @param workers must log what the work throws */
    BrokerAvoidance(Agent agent, AgentLog log, Client instance, List<RemotingClient> senders, Executor workers) {
        this.agent = agent;
        this.instance = instance;
        this.senders = senders;
        this.workers = workers;
        instance.interceptSends();
        BrokerMonitor monitor = agent.brokers;
        for (RemotingClient remoting : senders) {
            pendingSends.add(new PendingSends(
                    instance,
                    remoting,
                    agent.nanoClock,
                    work -> log.guard("watch a send", work),
                    (send, outcome) -> monitor.at(send.address()).sendEnded(send.startNanos(), outcome)));
        }
    }

    /** Finds the brokers of the topics that the agent serves. */
    void scan(Predicate<String> isServed) {
        topics = instance.topicQueues();
        topics.removeIf(queues -> !isServed.test(queues.topic()));
        topicNames = topics.stream().map(TopicQueues::topic).collect(Collectors.toSet());
        Map<String, BrokerHealth> found = new HashMap<>();
        for (TopicQueues queues : topics) {
            for (String name : queues.brokerNames()) {
                if (!found.containsKey(name)) {
                    queues.masterAddress(name)
                            .ifPresent(address -> found.put(name, agent.brokers.routed(name, address)));
                }
            }
        }
        brokers = found;
        if (agent.options().resendAfter().isPresent()) {
            pendingSends.forEach(PendingSends::recordOrigins);
        }
    }

    /** Tells the monitor which sends wait. */
    void observe(Duration interval) {
        for (PendingSends sends : pendingSends) {
            for (PendingSend send : sends.waiting()) {
                agent.brokers.at(send.address()).sendWaits(send.startNanos(), send.countPoll() * interval.toMillis());
            }
        }
    }

    /** Acts on what the monitor has decided. */
    void act(Predicate<String> isServed) {
        if (brokers.values().stream().allMatch(broker -> broker.state() == BrokerHealth.State.HEALTHY)) {
            brokersWhileSick = Collections.emptyMap();
        } else {
            scan(isServed); // a changed route has new queues, which lack the choice
            topics.forEach(this::giveChoice);
            brokersWhileSick = brokers;
            agent.options()
                    .resendAfter()
                    .ifPresent(after -> pendingSends.forEach(sends -> repeatWaitingSends(sends, after)));
        }
        brokers.values().forEach(this::probeIfDue);
    }

    Collection<BrokerHealth> brokers() {
        return brokers.values();
    }

    /** Leaves all choices to the client again. */
    void close() {
        brokersWhileSick = Collections.emptyMap();
        pendingSends.forEach(PendingSends::close);
    }

    private void giveChoice(TopicQueues queues) {
        String topic = queues.topic();
        queues.chooseBy(names -> new QueueChoice(
                names,
                () -> topicNames.contains(topic) ? brokersWhileSick : Collections.emptyMap(),
                () -> agent.status.count(Metric.TRIAL_SENDS)));
    }

    private void repeatWaitingSends(PendingSends sends, Duration after) {
        for (PendingSend send : sends.waiting()) {
            BrokerHealth broker = agent.brokers.at(send.address());
            if (broker.state() != BrokerHealth.State.HEALTHY
                    && agent.nanoClock.getAsLong() - send.startNanos() >= after.toNanos()
                    && send.topicIfRepeatable()
                            .filter(topic -> hasBetterBroker(topic, broker))
                            .isPresent()
                    && sends.repeat(send)) {
                agent.status.count(Metric.RESENDS);
            }
        }
    }

    /** A repeated send would only add to the load of brokers that are all slow. */
    private boolean hasBetterBroker(String topic, BrokerHealth sick) {
        return topics.stream()
                .filter(queues -> queues.topic().equals(topic))
                .flatMap(queues -> queues.brokerNames().stream())
                .map(brokers::get)
                .anyMatch(other ->
                        other != null && other.state() == BrokerHealth.State.HEALTHY && sick.isFarWorseThan(other));
    }

    /** A proxy has several connections to each broker, and the first stands for all. */
    private void probeIfDue(BrokerHealth broker) {
        RemotingClient remoting = senders.get(0);
        if (!broker.startProbeIfDue(remoting.isConnected(broker.address()))) {
            return;
        }
        boolean started = false;
        try {
            workers.execute(() -> probe(broker, remoting));
            started = true;
        } finally {
            if (!started) {
                broker.probeCancelled(); // a JVM that is out of threads rejects the work
            }
        }
    }

    /** A healthy broker only has to accept a connection. */
    private void probe(BrokerHealth broker, RemotingClient remoting) {
        Optional<Boolean> answered = Optional.empty();
        try {
            boolean result = remoting.connect(broker.address())
                    .filter(connection -> broker.state() == BrokerHealth.State.HEALTHY || connection.probeBroker())
                    .isPresent();
            answered = Optional.of(result).filter(any -> instance.isRunning());
        } finally {
            if (answered.isPresent()) {
                broker.probeEnded(answered.get());
            } else {
                broker.probeCancelled();
            }
        }
    }
}
