package io.github.raftns.bench.outage;

import static io.github.raftns.lab.comparison.BrokerPair.AFFECTED;
import static io.github.raftns.lab.comparison.BrokerPair.HEALTHY;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.comparison.BrokerPair;
import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.network.LoopDisk;
import io.github.raftns.lab.network.RootAccess;
import io.github.raftns.lab.process.ResourceHolder;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockRelease;
import io.github.raftns.lab.traffic.RouteText;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/**
 * Runs the real brokers of a {@link Deployment}, and applies its event. They have the names of a {@link BrokerPair}, whose
 * second broker an event may add or never need. They end with the NameServers' lab.
 */
final class EventBrokers implements AutoCloseable {

    static final int QUEUES = 4;

    private static final String LOOPBACK = "127.0.0.1";
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    private final NameServers servers;
    private final StockRelease release;
    private final Event event;
    private final List<String> topics;
    private final Map<String, StockBroker> brokers = new TreeMap<>();
    private final Map<String, Long> createdMillis = new HashMap<>();
    private final Optional<LoopDisk> disk;
    private final Optional<ApplicationHost> applicationHost;
    private Optional<ResourceHolder> diskHang = Optional.empty();

    /** Starts the brokers, and does not wait for them. */
    EventBrokers(NameServers servers, StockRelease release, Event event, List<String> topics)
            throws InterruptedException {
        this.servers = servers;
        this.release = release;
        this.event = event;
        this.topics = topics;
        disk = event == Event.DISK_HANGS
                ? Optional.of(RootAccess.require(
                        "a loop mount", () -> LoopDisk.make(servers.lab().directory("disk"))))
                : Optional.empty();
        applicationHost = event == Event.LINK_DROPS ? Optional.of(new ApplicationHost(servers)) : Optional.empty();
        start(HEALTHY);
        if (!event.isAddition()) {
            start(AFFECTED);
        }
    }

    private StockBroker start(String name) throws InterruptedException {
        boolean isAffected = name.equals(AFFECTED);
        Optional<LoopDisk> ownDisk = disk.filter(any -> isAffected);
        BrokerSpec spec = master(servers.addresses(), release, name);
        StockBroker broker = StockBroker.startWithTopics(
                servers.lab(),
                ownDisk.map(own ->
                                spec.with("storePathCommitLog", own.directory().toString()))
                        .orElse(spec),
                event == Event.NEW_TOPIC ? List.of() : topics,
                applicationHost.map(host -> host.brokerAddress(isAffected)).orElse(LOOPBACK),
                ownDisk.map(LoopDisk::wrapper).orElse(List.of()));
        brokers.put(name, broker);
        return broker;
    }

    static BrokerSpec master(List<HostPort> nameServers, StockRelease release, String name) {
        return BrokerSpec.master(release, name, ControlledGroup.joined(nameServers))
                // RocketMQ's defaults, which the lab raises for its tests
                .with("waitTimeMillsInSendQueue", "200")
                .with("osPageCacheBusyTimeOutMills", "1000");
    }

    void awaitReady() throws InterruptedException {
        for (StockBroker broker : brokers.values()) {
            broker.awaitRegistered(servers.addresses());
        }
        if (event == Event.NEW_BROKER) {
            storeMessages(brokers.get(HEALTHY));
        }
    }

    Set<String> names() {
        return brokers.keySet();
    }

    /** Returns the addresses at which applications reach the NameServers, in their order. */
    List<HostPort> nameServers() {
        return applicationHost.map(ApplicationHost::nameServers).orElseGet(servers::addresses);
    }

    /** Returns the command that runs an application in its place. */
    List<String> applicationWrapper() {
        return applicationHost.map(ApplicationHost::wrapper).orElse(List.of());
    }

    /** Returns the time from which the event counts. */
    long applyEvent() throws InterruptedException {
        long millis = System.currentTimeMillis();
        switch (event) {
            case BROKER_HANGS, BROKER_PAUSES -> brokers.get(AFFECTED).process().pause();
            case HOST_HANGS -> {
                servers.processes().get(0).pause();
                brokers.get(AFFECTED).process().pause();
            }
            case BROKER_KILLED -> brokers.get(AFFECTED).process().kill();
            case DISK_HANGS ->
                diskHang = Optional.of(disk.orElseThrow()
                        .hang(brokers.get(AFFECTED).process().current().pid()));
            case LINK_DROPS -> applicationHost.orElseThrow().dropPacketsToAffectedBroker();
            case DRAIN -> servers.changeDrain(AFFECTED, true);
            case NEW_BROKER -> millis = addBroker();
            case NEW_TOPIC -> {
                for (String topic : topics) {
                    createdMillis.put(topic, System.currentTimeMillis());
                    brokers.get(HEALTHY).createTopic(topic, QUEUES, "");
                    brokers.get(HEALTHY).store(topic, 0, "first");
                }
            }
        }
        return millis;
    }

    /** The event creates the topics in turn, so each counts from its own request. */
    long createdMillis(String topic) {
        return createdMillis.get(topic);
    }

    /** Ends a fault that passes. */
    void recover() throws InterruptedException {
        switch (event) {
            case BROKER_PAUSES -> brokers.get(AFFECTED).process().resume();
            case DISK_HANGS -> releaseDisk();
            case LINK_DROPS -> applicationHost.orElseThrow().heal();
            default -> throw new IllegalStateException(event + " does not pass");
        }
    }

    /** Watches a server that never hangs until the affected broker is writable in the route, or until it is not. */
    RouteChange watchRoute(String topic, boolean untilWritable) {
        HostPort last = servers.addresses().get(servers.addresses().size() - 1);
        return new RouteChange(
                last, topic, route -> RouteText.writableNames(route).contains(AFFECTED) == untilWritable);
    }

    /** Returns the time at which the route first had the broker, so that the start of its JVM does not count. */
    private long addBroker() throws InterruptedException {
        try (RouteChange added = watchRoute(topics.getFirst(), true)) {
            StockBroker broker = start(AFFECTED);
            broker.awaitReady();
            storeMessages(broker);
            return await(AFFECTED + " in the route")
                    .atMost(READY_TIMEOUT)
                    .until(added::millis, OptionalLong::isPresent)
                    .getAsLong();
        }
    }

    private void storeMessages(StockBroker broker) {
        topics.forEach(topic -> broker.store(topic, 0, "first"));
    }

    private void releaseDisk() {
        diskHang.ifPresent(ResourceHolder::close);
        diskHang = Optional.empty();
    }

    @Override
    public void close() {
        releaseDisk();
        applicationHost.ifPresent(ApplicationHost::close);
    }
}
