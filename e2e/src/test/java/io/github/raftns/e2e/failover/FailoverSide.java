package io.github.raftns.e2e.failover;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.failover.GroupProducer.Acknowledgement;
import io.github.raftns.e2e.failover.Step.Part;
import io.github.raftns.lab.comparison.NameServerSpec;
import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.network.LabNetwork.Host;
import io.github.raftns.lab.network.SlowSyncs;
import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.QuickStart;
import io.github.raftns.lab.rocketmq.RawMessageClient;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockCredentials;
import io.github.raftns.rpc.auth.RequestSigner;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one side of a comparison: its servers, a group with replicas, another group of one broker, and a producer for
 * each group. Both groups have the same topic. Owned by the thread that plays the schedule; the producers only
 * record their sends.
 */
final class FailoverSide implements AutoCloseable {
    static final String GROUP = "broker-a";
    static final String OTHER_GROUP = "broker-b";

    /** The producers of both groups together, rounded up. */
    static final int SENDS_PER_SECOND = 10;

    enum Kind {
        STOCK,
        RAFTNS
    }

    private static final Logger LOG = LoggerFactory.getLogger(FailoverSide.class);

    private final Kind kind;
    private final Schedule schedule;
    private final Lab lab;
    private final Map<String, GroupProducer> producers = new TreeMap<>();
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong longestOutageNanos = new AtomicLong();

    /** How many messages each group has acknowledged. */
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();

    /** All sends, by their numbers. A lost one leaves this map once it is counted. */
    private final Map<Long, Send> sends = new ConcurrentHashMap<>();

    private final Map<HostPort, StockBroker> brokerAt = new ConcurrentHashMap<>();

    /** By the group of the broker that gave it. */
    private final Map<String, Acknowledgement> latest = new ConcurrentHashMap<>();

    /** A learner comes last. */
    private final List<StockBroker> replicas = new ArrayList<>();

    private SideNetwork network;
    private NameServers servers;
    private SlowSyncs syncs;

    /** The replicas that can be in sync. */
    private ControlledGroup group;

    private StockBroker other;

    /** The broker that was the master when the present step began. */
    private StockBroker master;

    FailoverSide(Kind kind, Schedule schedule) {
        this.kind = kind;
        this.schedule = schedule;
        this.lab = Lab.open("comparison-" + schedule.name().replace(' ', '-') + "-" + kind, Duration.ofMinutes(30));
    }

    void startServers() throws IOException, InterruptedException {
        network = new SideNetwork(lab, schedule.settings());
        network.addServerHosts(schedule.servers());
        syncs = SlowSyncs.compile(lab);
        NameServerSpec spec = kind == Kind.STOCK
                ? NameServerSpec.stock(schedule.release()).withFlags(QuickStart.flags())
                : NameServerSpec.raftns().withFlags(QuickStart.LESS_WORK);
        schedule.settings().forEach(setting -> spec.with(setting.serverProperties()));
        List<Host> hosts = network.serverHosts();
        servers = spec.at(IntStream.range(0, hosts.size())
                        .mapToObj(i -> NodePlace.on(hosts.get(i)).with(syncs, i))
                        .toList())
                .withControllers(true)
                .start(lab);
    }

    void delaySyncs(Duration each) throws IOException {
        for (int server = 0; server < schedule.servers(); server++) {
            syncs.delay(server, each);
        }
    }

    void startBrokers() throws IOException, InterruptedException {
        boolean hasLearner = schedule.settings().contains(Setting.ASYNC_LEARNER);
        BrokerSpec replica = spec(GROUP, schedule.replicas());
        while (replicas.size() < schedule.replicas() - (hasLearner ? 1 : 0)) {
            replicas.add(network.startBroker(replica, servers));
        }
        group = new ControlledGroup(GROUP, List.copyOf(replicas), servers.controllers());
        other = network.startBroker(spec(OTHER_GROUP, 1), servers);
        if (hasLearner) {
            awaitFirstMaster(); // a new group elects the first broker that asks, even a learner
            replicas.add(network.startBroker(replica.with("asyncLearner", "true"), servers));
        }
        brokers().forEach(broker -> brokerAt.put(broker.address(), broker));
    }

    private void awaitFirstMaster() {
        group.awaitStatus("a master", status -> !status.getMasterAddress().isEmpty());
    }

    /** The topic is created by a request, because that makes a broker with the RocksDB store reset its state version. */
    void startProducers() throws InterruptedException {
        awaitFirstMaster();
        for (StockBroker broker : brokers()) {
            broker.awaitReady();
            await("the topic on " + broker.address())
                    .atMost(WAIT_LIMIT)
                    .pollInSameThread()
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> {
                        try (RawMessageClient client = newClient()) {
                            return client.createTopic(broker.address());
                        }
                    });
        }
        // The other group's log stays shorter, so a slave that copied it would truncate its own.
        startProducer(GROUP, Duration.ofMillis(125));
        startProducer(OTHER_GROUP, Duration.ofMillis(750));
    }

    private void startProducer(String name, Duration interval) {
        producers.put(
                name,
                new GroupProducer(
                        name,
                        interval,
                        servers.addresses(),
                        newClient(),
                        numbers,
                        sent -> record(name, name, sent),
                        (number, failed) -> sends.put(number, failed)));
    }

    private BrokerSpec spec(String name, int size) throws InterruptedException {
        Map<String, String> properties = new TreeMap<>(Map.of(
                "enableControllerMode", "true",
                "controllerAddr", network.listedByBrokers(servers.controllers()),
                "allAckInSyncStateSet", "true",
                "totalReplicas", Integer.toString(size),
                "registerNameServerPeriod", "10000",
                "slaveReadEnable", "true"));
        // These only lower the CPU time of an idle broker. A broker of 5.3.3 spins for its first flush interval.
        properties.put("brokerFastFailureEnable", "false");
        properties.put("messageDelayLevel", "1s");
        properties.put("reviveQueueNum", "1");
        properties.put("transactionMetricFlushInterval", schedule.release() == OtherRelease.V5_3_3 ? "500" : "60000");
        schedule.settings().forEach(setting -> properties.putAll(setting.brokerProperties(size)));
        BrokerSpec spec = new BrokerSpec(
                schedule.release(),
                "LabCluster",
                name,
                -1,
                network.listedByBrokers(servers.addresses()),
                properties,
                Map.of(),
                QuickStart.flags());
        return hasAccessControl() ? spec.withLocalUsers() : spec;
    }

    private RawMessageClient newClient() {
        return new RawMessageClient(
                "orders", hasAccessControl() ? RequestSigner.stock(StockCredentials.SAMPLE) : RequestSigner.NONE);
    }

    private boolean hasAccessControl() {
        return schedule.settings().contains(Setting.ACCESS_CONTROL);
    }

    /** A route may name the address of another group's broker, whose acknowledgement shows no master of this group. */
    private void record(String routedGroup, String producer, Acknowledgement acknowledgement) {
        String actualGroup = brokerAt.get(acknowledgement.broker()).spec().name();
        acknowledged.merge(actualGroup, 1L, Long::sum);
        long nowMillis = System.currentTimeMillis();
        long startMillis = nowMillis - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - acknowledgement.sentNanos());
        // The messages of one producer are in order within one group's log.
        String id = producer + "/" + actualGroup + ":" + acknowledgement.number();
        sends.put(acknowledgement.number(), new Send(id, routedGroup, startMillis, nowMillis, actualGroup, ""));
        if (actualGroup.equals(routedGroup)) {
            Acknowledgement former = latest.put(routedGroup, acknowledgement);
            if (former != null && routedGroup.equals(GROUP)) {
                longestOutageNanos.accumulateAndGet(acknowledgement.sentNanos() - former.sentNanos(), Math::max);
            }
        }
    }

    /** Returns whether the routed master of the group has acknowledged a message that was sent after that time. */
    boolean hasMasterSince(String name, long nanos) {
        Acknowledgement last = latest.get(name);
        return last != null && last.sentNanos() - nanos > 0;
    }

    /** Returns the longest time in this step without an acknowledged send, which may still last. */
    Duration longestOutage() {
        return Duration.ofNanos(Math.max(
                longestOutageNanos.get(), System.nanoTime() - latest.get(GROUP).sentNanos()));
    }

    boolean hasSuccessor() {
        return !latest.get(GROUP).broker().equals(master.address());
    }

    String lastFailure(String name) {
        return producers.get(name).lastFailure();
    }

    void awaitInSync() {
        group.awaitInSync();
    }

    boolean isInSync() {
        try {
            return group.isInSync();
        } catch (IOException failure) {
            LOG.info("{}: the controllers of {} do not answer: {}", schedule.name(), kind, failure.toString());
            return false;
        }
    }

    /** Takes the broker that last acknowledged a message as the master, until the next call. */
    void beginStep() {
        longestOutageNanos.set(0);
        master = brokerAt.get(latest.get(GROUP).broker());
    }

    List<StockBroker> brokersOf(Part part) {
        return switch (part) {
            case SERVERS -> List.of();
            case MASTER -> List.of(master);
            case SLAVES -> replicas.stream().filter(broker -> broker != master).toList();
            case OTHER_GROUP -> List.of(other);
        };
    }

    List<RestartableProcess> processesOf(Part part) {
        return part == Part.SERVERS
                ? servers.processes()
                : brokersOf(part).stream().map(StockBroker::process).toList();
    }

    List<Host> hostsOf(Part part) {
        return part == Part.SERVERS
                ? network.serverHosts()
                : brokersOf(part).stream().map(network::hostOf).toList();
    }

    Host leaderHost() {
        return network.serverHosts().get(servers.awaitLeadingController());
    }

    List<StockBroker> brokers() {
        return Stream.concat(replicas.stream(), Stream.of(other)).toList();
    }

    /** Gives the stopped master and the stopped broker of the other group each other's address. */
    void exchangeAddresses() {
        HostPort ofMaster = master.address();
        network.move(master, other.address());
        network.move(other, ofMaster);
        brokers().forEach(broker -> brokerAt.put(broker.address(), broker));
    }

    /** Sends to the step's master, whatever the routes say, until so many are acknowledged or one is not. */
    void sendToMaster(int count, int bytes) {
        try (RawMessageClient client = newClient()) {
            for (int i = 0; i < count; i++) {
                Acknowledgement next =
                        new Acknowledgement(numbers.incrementAndGet(), master.address(), System.nanoTime());
                if (!client.send(master.address(), next.number(), bytes)) {
                    return;
                }
                record(GROUP, "direct", next);
            }
        } catch (IOException failure) {
            LOG.info("{}: a message to the master under {} failed: {}", schedule.name(), kind, failure.toString());
        }
    }

    /** Returns the sends so far by their numbers, without those that were counted as lost. */
    Map<Long, Send> sends() {
        return new HashMap<>(sends);
    }

    /**
     * Returns the numbers that a consumer can pull from each broker that answers. It reads a group's master if that has
     * acknowledged since the given time, and otherwise all its replicas.
     */
    Map<StockBroker, List<Long>> pullAll(long sinceNanos) {
        Map<StockBroker, List<Long>> logs = new HashMap<>();
        for (StockBroker broker : brokers()) {
            String name = broker.spec().name();
            if (!hasMasterSince(name, sinceNanos) || latest.get(name).broker().equals(broker.address())) {
                try (RawMessageClient client = newClient()) {
                    logs.put(broker, client.pullAll(broker.address()));
                } catch (IOException failure) {
                    LOG.info("{}: a pull under {} failed: {}", schedule.name(), kind, failure.toString());
                }
            }
        }
        return logs;
    }

    void forget(List<Send> lost) {
        sends.values().removeAll(Set.copyOf(lost));
    }

    long acknowledgedBy(String name) {
        return acknowledged.getOrDefault(name, 0L);
    }

    SideNetwork network() {
        return network;
    }

    NameServers servers() {
        return servers;
    }

    Kind kind() {
        return kind;
    }

    Path logs() {
        return lab.directory("");
    }

    @Override
    public void close() throws IOException {
        GroupProducer first = producers.get(GROUP);
        GroupProducer second = producers.get(OTHER_GROUP);
        SideNetwork hosts = network;
        try (lab;
                hosts;
                first;
                second) {
            LOG.info("{}: the logs of {} are in {}", schedule.name(), kind, logs());
        }
    }
}
