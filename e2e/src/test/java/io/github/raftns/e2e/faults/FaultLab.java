package io.github.raftns.e2e.faults;

import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.network.RootAccess;
import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.DueTime;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.traffic.SimulatedBrokers;
import io.github.raftns.lab.traffic.WaitingReadFlood;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Runs three nodes in network namespaces with healthy simulated brokers, and injects a {@link NodeFault} on request.
 * Needs root. Owned by the test thread.
 */
final class FaultLab implements AutoCloseable {
    private static final int NODES = 3;
    private static final int BROKERS = 20;
    private static final String CLUSTER = "LabCluster";
    private static final int FIRST_BROKER_HOST = 100;
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration LIFETIME_MAX = Duration.ofHours(3);

    private static final Duration HURT = Duration.ofSeconds(TestJvm.isFullForm() ? 10 : 5);
    private static final Duration DEAD = Duration.ofSeconds(3);
    private static final Duration AFTERWARDS = Duration.ofSeconds(1);
    /** For each way; an answer takes twice as much longer. */
    private static final Duration DELAY = Duration.ofMillis(250);

    private final Lab lab;
    private final LabNetwork network;
    private final List<LabNetwork.Host> hosts;
    private final RaftnsCluster cluster;
    private final int brokerPort;

    /**
     * When a fault happened, by {@link System#nanoTime()}.
     *
     * @param untilNanos when all nodes were well again, and a second more
     */
    record Span(long fromNanos, long untilNanos) {}

    private FaultLab(Lab lab, LabNetwork network, List<LabNetwork.Host> hosts, RaftnsCluster cluster) {
        this.lab = lab;
        this.network = network;
        this.hosts = hosts;
        this.cluster = cluster;
        this.brokerPort = lab.freePort();
    }

    /** All is up when it returns. */
    static FaultLab open(String name) throws Exception {
        Lab lab = Lab.open(name, LIFETIME_MAX);
        LabNetwork network = RootAccess.require("network namespaces", () -> LabNetwork.open(lab));
        List<LabNetwork.Host> hosts = new ArrayList<>();
        for (int number = 1; number <= NODES; number++) {
            hosts.add(network.host());
        }
        RaftnsCluster cluster = RaftnsCluster.start(
                lab, hosts.stream().map(NodePlace::on).toList(), new ReadyzLeaderLookup(), Map.of(), List.of());
        FaultLab opened = new FaultLab(lab, network, hosts, cluster);
        boolean up = false;
        try {
            opened.ready();
            opened.startBrokers();
            up = true;
            return opened;
        } finally {
            if (!up) {
                opened.close();
            }
        }
    }

    private void startBrokers() throws InterruptedException {
        // Addresses at which the nodes can dial them from their namespaces.
        network.addOwnAddresses(FIRST_BROKER_HOST, BROKERS);
        List<String> arguments = List.of(
                cluster.nameServers(),
                "" + BROKERS,
                "" + brokerPort,
                CLUSTER,
                network.prefix(),
                "" + FIRST_BROKER_HOST);
        JavaProgram program =
                new JavaProgram(TestJvm.classPath(), List.of("-Xmx128m"), SimulatedBrokers.class.getName(), arguments);
        lab.start("herd", lab.directory("herd"), program, Map.of())
                .awaitLine("simulated brokers", "READY"::equals, READY_TIMEOUT);
    }

    Lab lab() {
        return lab;
    }

    RaftnsCluster cluster() {
        return cluster;
    }

    /** By its id, as answers name it. */
    RaftnsNode node(String id) {
        return cluster.nodes().get(Integer.parseInt(id) - 1);
    }

    /** Where nodes that dial it get an answer as from a broker, and none of the simulated ones is. */
    HostPort spareBrokerAddress() {
        return new HostPort(network.ownAddress(), brokerPort);
    }

    /** Each of another broker. */
    List<String> topics() {
        return IntStream.range(0, BROKERS)
                .mapToObj(number -> "of-" + CLUSTER + "-" + number)
                .toList();
    }

    /**
     * Gives the node the part it has in the fault: to lead, or not to. Where that is open it leads in odd rounds.
     *
     * @param victim whom it will happen to
     */
    void cast(NodeFault fault, int round, RaftnsNode victim) throws InterruptedException {
        ready();
        boolean leads = switch (fault) {
            case LEADER_KILLED, LEADER_STOPPED -> true;
            case FOLLOWER_STOPPED -> false;
            case NONE, CUT_OFF, SLOW, TWO_OVERLOADED, ROLLING_RESTART -> round % 2 == 1;
        };
        RaftnsNode leader = cluster.awaitLeader(READY_TIMEOUT);
        if (leads == (leader.id() == victim.id())) {
            return;
        }
        RaftnsNode next = leads ? victim : cluster.nodes().get(victim.id() % NODES);
        cluster.transferLeadership(next, READY_TIMEOUT);
    }

    /** Lets it happen, and returns when all nodes are well again. */
    Span suffer(NodeFault fault, RaftnsNode victim) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        switch (fault) {
            case NONE -> DueTime.after(HURT);
            case LEADER_KILLED -> {
                victim.process().kill();
                DueTime.after(DEAD);
                victim.process().restart();
            }
            case LEADER_STOPPED, FOLLOWER_STOPPED -> {
                victim.process().pause();
                try {
                    DueTime.after(HURT);
                } finally {
                    victim.process().resume();
                }
            }
            case CUT_OFF -> {
                LabNetwork.Host host = hosts.get(victim.id() - 1);
                host.cut();
                try {
                    DueTime.after(HURT);
                } finally {
                    host.heal();
                }
            }
            case SLOW -> {
                LabNetwork.Host host = hosts.get(victim.id() - 1);
                host.slow(DELAY);
                try {
                    DueTime.after(HURT);
                } finally {
                    host.quicken();
                }
            }
            case TWO_OVERLOADED -> {
                RaftnsNode other = cluster.nodes().get(victim.id() % NODES);
                WaitingReadFlood full = WaitingReadFlood.fill(List.of(victim.address(), other.address()));
                try {
                    DueTime.after(HURT);
                } finally {
                    full.close();
                }
            }
            case ROLLING_RESTART -> {
                for (RaftnsNode node : cluster.nodes()) {
                    node.process().terminate(READY_TIMEOUT);
                    node.process().restart();
                    ready();
                }
            }
        }
        ready();
        DueTime.after(AFTERWARDS);
        return new Span(begun, System.nanoTime());
    }

    private void ready() throws InterruptedException {
        cluster.awaitReady(READY_TIMEOUT);
        cluster.awaitLeader(READY_TIMEOUT);
    }

    @Override
    public void close() throws IOException {
        lab.close();
        network.close();
    }
}
