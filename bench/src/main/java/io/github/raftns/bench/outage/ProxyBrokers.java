package io.github.raftns.bench.outage;

import static io.github.raftns.bench.outage.BrokerPair.AFFECTED;
import static io.github.raftns.bench.outage.BrokerPair.HEALTHY;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockRelease;
import io.github.raftns.rpc.model.HostPort;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs the two real brokers of a {@link ProxyDeployment}, and applies its event. They end with the NameServers' lab. */
final class ProxyBrokers {
    private final List<Server> clusters;
    private final ProxyEvent event;
    private final List<String> topics;
    private final List<StockBroker> brokers = new ArrayList<>();
    private final Map<String, Long> createdMillis = new HashMap<>();
    private final Optional<ControlledGroup> replicas;
    private final List<RestartableProcess> paused = new ArrayList<>();

    /** Starts the brokers, and does not wait for them. */
    ProxyBrokers(List<Server> clusters, StockRelease release, ProxyEvent event, List<String> topics)
            throws InterruptedException {
        Server servers = clusters.get(0);
        this.clusters = clusters;
        this.event = event;
        this.topics = topics;
        if (event == ProxyEvent.MASTER_KILLED) {
            replicas = Optional.of(
                    ControlledGroup.start(servers.lab(), spec(release, AFFECTED), 2, servers.controllers(), topics));
            brokers.addAll(replicas.get().brokers());
        } else {
            replicas = Optional.empty();
            for (String name : List.of(HEALTHY, AFFECTED)) {
                brokers.add(StockBroker.startWithTopics(
                        servers.lab(), spec(release, name), namesWithTopics().contains(name) ? topics : List.of()));
            }
        }
    }

    private BrokerSpec spec(StockRelease release, String name) {
        return BrokerPair.master(BrokerPair.addressesOf(clusters), release, name)
                .forPopConsumers();
    }

    /** Returns the broker names that have the topics before the event. */
    Set<String> namesWithTopics() {
        return switch (event) {
            case NEW_TOPIC -> Set.of();
            case ONLY_BROKER_PAUSES, MASTER_KILLED -> Set.of(AFFECTED);
            case BROKER_HANGS, HOST_HANGS, DRAIN -> Set.of(HEALTHY, AFFECTED);
        };
    }

    void awaitReady() throws InterruptedException {
        for (Server cluster : clusters) {
            cluster.awaitRegistered(brokers);
        }
        replicas.ifPresent(ControlledGroup::awaitInSync);
    }

    /** Returns the time of the event. */
    long applyEvent() throws InterruptedException {
        StockBroker affected =
                replicas.map(group -> group.masterIn(group.awaitInSync())).orElse(brokers.get(1));
        long millis = System.currentTimeMillis();
        switch (event) {
            case ONLY_BROKER_PAUSES, BROKER_HANGS -> paused.add(affected.process());
            case HOST_HANGS -> {
                paused.add(affected.process());
                clusters.forEach(cluster -> paused.add(cluster.process(0)));
            }
            case MASTER_KILLED -> affected.process().kill();
            case DRAIN -> clusters.forEach(cluster -> cluster.drain(AFFECTED));
            case NEW_TOPIC -> {
                HostPort broker = brokers.get(0).address();
                for (String topic : topics) {
                    createdMillis.put(topic, BrokerRequests.createTopic(broker, topic));
                }
            }
        }
        paused.forEach(RestartableProcess::pause);
        return millis;
    }

    /** Returns when the event asked for this topic, if it has created it. */
    Optional<Long> createdMillis(String topic) {
        return Optional.ofNullable(createdMillis.get(topic));
    }

    /** Resumes what the event has paused. */
    void resume() throws InterruptedException {
        for (RestartableProcess process : paused) {
            process.resume();
        }
        paused.clear();
    }
}
