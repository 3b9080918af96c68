package io.github.raftns.bench.outage;

import static io.github.raftns.lab.comparison.BrokerPair.AFFECTED;
import static io.github.raftns.lab.comparison.BrokerPair.HEALTHY;

import io.github.raftns.lab.comparison.BrokerPair;
import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockRelease;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs the two real brokers of a {@link ProxyDeployment}, and applies its event. They end with the NameServers' lab. */
final class ProxyBrokers {
    private final List<NameServers> clusters;
    private final ProxyEvent event;
    private final List<String> topics;
    private final List<StockBroker> brokers;
    private final Optional<ControlledGroup> replicas;
    private final List<RestartableProcess> paused = new ArrayList<>();

    /** Starts the brokers, and does not wait for them. */
    ProxyBrokers(List<NameServers> clusters, StockRelease release, ProxyEvent event, List<String> topics)
            throws InterruptedException {
        NameServers servers = clusters.get(0);
        this.clusters = clusters;
        this.event = event;
        this.topics = topics;
        if (event == ProxyEvent.MASTER_KILLED) {
            replicas = Optional.of(
                    ControlledGroup.start(servers.lab(), spec(release, AFFECTED), 2, servers.controllers(), topics));
            brokers = replicas.get().brokers();
        } else {
            replicas = Optional.empty();
            brokers = BrokerPair.start(name -> StockBroker.startWithTopics(
                            servers.lab(),
                            spec(release, name),
                            namesWithTopics().contains(name) ? topics : List.of()))
                    .both();
        }
    }

    private BrokerSpec spec(StockRelease release, String name) {
        return EventBrokers.master(NameServers.addressesOf(clusters), release, name)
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
        for (StockBroker broker : brokers) {
            broker.awaitRegistered(NameServers.addressesOf(clusters));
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
                clusters.forEach(cluster -> paused.add(cluster.processes().get(0)));
            }
            case MASTER_KILLED -> affected.process().kill();
            case DRAIN -> clusters.forEach(cluster -> cluster.changeDrain(AFFECTED, true));
            case NEW_TOPIC -> {
                for (String topic : topics) {
                    brokers.get(0).createTopic(topic, EventBrokers.QUEUES, "");
                }
            }
        }
        paused.forEach(RestartableProcess::pause);
        return millis;
    }

    /** Resumes what the event has paused. */
    void resume() throws InterruptedException {
        for (RestartableProcess process : paused) {
            process.resume();
        }
        paused.clear();
    }
}
