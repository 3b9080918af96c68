package io.github.raftns.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Figures;
import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.network.LoopDisk;
import io.github.raftns.lab.network.RootAccess;
import io.github.raftns.lab.node.LogEvents;
import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.node.RoutePoller;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.MatrixBroker;
import io.github.raftns.lab.rocketmq.MatrixBroker.Registration;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockHome;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.SimulatedBrokers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs three nodes, each on its own disk, and stock brokers of both versions with every form of registration, some in
 * network namespaces. Simulated brokers provide a healthy majority. It polls the routes throughout, and fails a round
 * in which a broker leaves them unexpectedly. Needs root. Owned by the test thread.
 */
final class LivenessLab implements AutoCloseable {
    static final String CLUSTER = "LabCluster";
    /** Nobody in it lives on this machine. */
    static final String FAR_CLUSTER = "FarCluster";

    /** What master and slave announce as their timeout; all others have the default. */
    static final Duration ANNOUNCED = Duration.ofSeconds(5);

    /** The broadcast address of loopback: a node that dials it gets "network is unreachable" and sends nothing. */
    private static final String UNREACHABLE = "127.255.255.255";

    private static final int NODES = 3;
    private static final int WELL = 40;
    private static final int STARTING_MAX = 3;
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LIFETIME_MAX = Duration.ofHours(3);

    /** The part of a broker in the scenarios. */
    enum Role {
        HUNG_4,
        HUNG_5,
        /** At an address that nobody can dial. */
        UNDIALABLE,
        /** Keeps its connections while it is cut off, so an answer at its address lifts its fence. */
        FAR_4,
        /** Closes connections whose requests time out. It may then return only by registering, as under stock. */
        FAR_5,
        COLLECTING_4,
        COLLECTING_5,
        IMPATIENT,
        MASTER,
        SLAVE,
        GUARDED_A,
        GUARDED_B
    }

    private final Lab lab;
    private final LabNetwork network;
    private final List<LoopDisk> disks;
    private final RaftnsCluster cluster;
    private final Map<Role, StockBroker> brokers = new LinkedHashMap<>();
    private final Deque<StockBroker> starting = new ArrayDeque<>();
    private final Figures figures = new Figures("liveness");
    private LabNetwork.Host far;
    private LabNetwork.Host guarded;
    private RoutePoller near;
    private RoutePoller distant;
    private long checkedUntil;

    private LivenessLab(Lab lab, LabNetwork network, List<LoopDisk> disks, RaftnsCluster cluster) {
        this.lab = lab;
        this.network = network;
        this.disks = disks;
        this.cluster = cluster;
    }

    /** Returns when all nodes and brokers are up. Needs root. */
    static LivenessLab open() throws Exception {
        Lab lab = Lab.open("liveness", LIFETIME_MAX);
        List<LoopDisk> disks = RootAccess.require("loop devices and mounts", () -> disks(lab));
        LabNetwork network = RootAccess.require("network namespaces", () -> LabNetwork.open(lab));
        RaftnsCluster cluster = RaftnsCluster.start(
                lab,
                disks.stream().map(NodePlace::with).toList(),
                new ReadyzLeaderLookup(),
                Map.of("bindAddress", "0.0.0.0", "supportActingMaster", "true", "notifyMinBrokerIdChanged", "true"),
                List.of());
        LivenessLab opened = new LivenessLab(lab, network, disks, cluster);
        boolean up = false;
        try {
            opened.start();
            up = true;
            return opened;
        } finally {
            if (!up) {
                opened.close();
            }
        }
    }

    private static List<LoopDisk> disks(Lab lab) throws InterruptedException {
        List<LoopDisk> disks = new ArrayList<>();
        for (int number = 1; number <= NODES; number++) {
            LoopDisk disk = LoopDisk.make(lab.directory("disk-" + number));
            Command.run(
                    Stream.concat(disk.wrapper().stream(), Stream.of("true")).toList());
            disk.awaitReleased();
            disks.add(disk);
        }
        return disks;
    }

    private void start() throws Exception {
        cluster.awaitReady(READY_TIMEOUT);
        cluster.nameUnorderedTopics("*"); // so that routes show each fence
        SimulatedBrokers.start(lab, cluster.nameServers(), WELL, CLUSTER + "-well")
                .awaitLine("simulated brokers", "READY"::equals, REGISTRATION_TIMEOUT);
        String loggingHome =
                StockHome.loggingBroker(lab.directory("logging-home")).toString();
        brokers.put(
                Role.HUNG_4,
                start(kind(RocketmqVersion.V4_9_7, true, Registration.WHOLE)
                        .withEnvironment("ROCKETMQ_HOME", loggingHome)));
        brokers.put(Role.HUNG_5, start(kind(RocketmqVersion.V5_5_0, false, Registration.SPLIT)));
        brokers.put(
                Role.UNDIALABLE,
                soonReady(StockBroker.startAs(
                        lab,
                        UNREACHABLE,
                        kind(RocketmqVersion.V5_5_0, true, Registration.COMPRESSED)
                                .with("registerNameServerPeriod", "10000"))));
        brokers.put(Role.COLLECTING_4, start(kind(RocketmqVersion.V4_9_7, false, Registration.COMPRESSED)));
        brokers.put(Role.COLLECTING_5, start(kind(RocketmqVersion.V5_5_0, true, Registration.UNFORCED)));
        brokers.put(
                Role.IMPATIENT,
                start(BrokerSpec.master(RocketmqVersion.V4_9_7, "impatient", cluster.nameServers())
                        .with("registerNameServerPeriod", "10000")
                        .with("registerBrokerTimeoutMills", "1000")));
        BrokerSpec pair = BrokerSpec.master(RocketmqVersion.V5_5_0, "pair", cluster.nameServers())
                .with("enableSlaveActingMaster", "true")
                .with("brokerNotActiveTimeoutMillis", Long.toString(ANNOUNCED.toMillis()));
        brokers.put(Role.MASTER, start(pair));
        far = network.host();
        guarded = network.host();
        brokers.put(
                Role.FAR_4,
                startOn(
                        far,
                        kind(RocketmqVersion.V4_9_7, false, Registration.UNFORCED)
                                .withFlag(StockHome.KEEP_CONNECTION_AFTER_TIMEOUT)));
        brokers.put(Role.FAR_5, startOn(far, kind(RocketmqVersion.V5_5_0, false, Registration.SINGLE_TOPIC)));
        brokers.put(
                Role.GUARDED_A,
                startOn(
                        guarded,
                        kind(RocketmqVersion.V4_9_7, true, Registration.COMPRESSED)
                                .inCluster(FAR_CLUSTER)));
        brokers.put(
                Role.GUARDED_B,
                startOn(
                        guarded,
                        kind(RocketmqVersion.V4_9_7, false, Registration.WHOLE).inCluster(FAR_CLUSTER)));
        brokers.get(Role.MASTER).awaitReady();
        brokers.put(Role.SLAVE, start(pair.asSlave(1)));
        near = RoutePoller.begin(cluster, CLUSTER);
        distant = RoutePoller.begin(cluster, FAR_CLUSTER);
        for (StockBroker broker : brokers.values()) {
            broker.awaitReady();
            for (RaftnsNode node : cluster.nodes()) {
                broker.awaitKnownTo(node.address());
            }
        }
        allAreIn();
        checkedUntil = System.nanoTime();
    }

    /** As stock is set: registered every thirty seconds, and a lease of two minutes. */
    private BrokerSpec kind(RocketmqVersion version, boolean binary, Registration registration) {
        return new MatrixBroker(version, binary, registration)
                .spec(cluster.nameServers())
                .inCluster(CLUSTER)
                .with("registerNameServerPeriod", "30000")
                // it costs much on few cores, and topics are not deleted here
                .with("timerWheelEnable", "false");
    }

    private StockBroker start(BrokerSpec spec) throws InterruptedException {
        return soonReady(StockBroker.start(lab, withEarlyTransactionCheck(spec)));
    }

    private static BrokerSpec withEarlyTransactionCheck(BrokerSpec spec) {
        return spec.withFirstTransactionCheckAfter(Duration.ofSeconds(5));
    }

    /** So many start at a time: more would keep the nodes from their turn on few cores. */
    private StockBroker soonReady(StockBroker started) throws InterruptedException {
        starting.add(started);
        if (starting.size() == STARTING_MAX) {
            starting.remove().awaitReady();
        }
        return started;
    }

    private StockBroker startOn(LabNetwork.Host host, BrokerSpec spec) throws InterruptedException {
        String nameServers = cluster.nameServersAt(network.ownAddress());
        return soonReady(
                StockBroker.startOn(lab, host, withEarlyTransactionCheck(spec).with("namesrvAddr", nameServers)));
    }

    Lab lab() {
        return lab;
    }

    RaftnsCluster cluster() {
        return cluster;
    }

    Figures figures() {
        return figures;
    }

    LoopDisk diskOf(RaftnsNode node) {
        return disks.get(node.id() - 1);
    }

    /** Where {@link Role#FAR_4} and {@link Role#FAR_5} live. */
    LabNetwork.Host far() {
        return far;
    }

    /** Where all of {@link #FAR_CLUSTER} live. */
    LabNetwork.Host guarded() {
        return guarded;
    }

    StockBroker broker(Role role) {
        return Optional.ofNullable(brokers.get(role)).orElseThrow(() -> new AssertionError("no broker " + role));
    }

    String address(Role role) {
        return broker(role).address().toString();
    }

    List<String> addresses(Collection<Role> roles) {
        return roles.stream().map(this::address).toList();
    }

    /** The routes of the cluster that most brokers are in. */
    RoutePoller routes() {
        return near;
    }

    /** Waits until all are in all routes. */
    void allAreIn() {
        List<String> here = brokers.values().stream()
                .filter(broker ->
                        broker.spec().cluster().equals(CLUSTER) && broker.spec().id() == 0)
                .map(broker -> broker.address().toString())
                .toList();
        near.awaitIn(here, REGISTRATION_TIMEOUT);
        distant.awaitIn(addresses(List.of(Role.GUARDED_A, Role.GUARDED_B)), REGISTRATION_TIMEOUT);
    }

    /** Waits until each of them was heard within that time: what is cut off again and again in their time is never heard. */
    void awaitHeard(Collection<Role> roles, Duration within) {
        List<String> awaited = addresses(roles);
        await("heartbeats of " + roles)
                .atMost(REGISTRATION_TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> RawClient.brokers(leader().address(), ASK_TIMEOUT).getBrokersList().stream()
                                .filter(row -> awaited.contains(row.getAddress())
                                        && row.getHeardAgeMillis() >= 0
                                        && row.getHeardAgeMillis() < within.toMillis())
                                .count()
                        == awaited.size());
    }

    RaftnsNode leader() {
        return cluster.awaitLeader(READY_TIMEOUT);
    }

    /** Waits for all nodes. */
    void ready() throws InterruptedException {
        cluster.awaitReady(READY_TIMEOUT);
        leader();
    }

    /** Lets the world go on for so long, or not at all when it is negative. */
    void goOn(Duration time) {
        DueTime.after(time);
    }

    /** What all nodes have logged as events since then. */
    List<LogEvents.Event> events(long sinceNanos) {
        return cluster.events(sinceNanos);
    }

    /**
     * The end of a round: since the end of the one before nobody left a route, was fenced or removed but those that
     * were allowed to.
     *
     * @param mayGo whose faults were the round's
     */
    void nobodyElseWent(Set<Role> mayGo) {
        List<String> allowed = addresses(mayGo);
        long since = checkedUntil;
        checkedUntil = System.nanoTime();
        // first what names the cause
        assertThat(events(since))
                .as("fenced or removed")
                .filteredOn(event -> Set.of("fence", "expiry", "left").contains(event.name()))
                .allMatch(event -> allowed.stream().anyMatch(event::isAbout));
        assertThat(Stream.of(near, distant).flatMap(watch -> watch.since(since).stream()))
                .as("left a route")
                .noneMatch(change -> !change.in() && !allowed.contains(change.broker()));
    }

    /** What happened before now is no matter of the rounds to come. */
    void forgetPastEvents() {
        checkedUntil = System.nanoTime();
    }

    @Override
    public void close() throws IOException {
        if (near != null) {
            near.close();
        }
        if (distant != null) {
            distant.close();
        }
        lab.close();
        network.close();
    }
}
