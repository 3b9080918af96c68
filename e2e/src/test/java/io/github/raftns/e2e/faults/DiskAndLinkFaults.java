package io.github.raftns.e2e.faults;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.e2e.it.BrokerScenario;
import io.github.raftns.lab.network.SmallDisk;
import io.github.raftns.lab.network.TcpRelay;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Command;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Plays the faults of {@link LifecycleRoundsE2E} that need a disk or a link of their own. Owned by the test thread. */
record DiskAndLinkFaults(RaftnsCluster cluster, AcknowledgedWrites writes) {
    private static final int PROGRESS = 50;

    /** Takes a copy of the node's directory, lets the node acknowledge more writes, and puts the copy back. */
    void rollBack(RaftnsNode node) throws IOException, InterruptedException {
        Path copy = node.home().resolve("volume-snapshot");
        node.process().kill();
        Command.run("cp", "-a", node.dataDirectory().toString(), copy.toString());
        restart(node);
        writes.awaitMore(PROGRESS);
        long applied = node.meters().appliedIndex();
        for (RaftnsNode other : cluster.without(node).nodes()) {
            await("node " + other.id() + " to note what the node holds")
                    .atMost(WAIT_LIMIT)
                    .until(() -> knowsThatItHolds(other, node, applied));
        }

        Lifecycle.wipe(node);
        Files.move(copy, node.dataDirectory());
        int setAside = Lifecycle.setAside(node).size();
        restart(node);
        assertThat(Lifecycle.setAside(node)).hasSize(setAside + 1);
    }

    private static boolean knowsThatItHolds(RaftnsNode witness, RaftnsNode node, long index) throws IOException {
        Path file = witness.dataDirectory().resolve("raft/meta/held-by-peers");
        return Files.exists(file)
                && Files.readAllLines(file).stream()
                        .anyMatch(line -> line.startsWith(node.id() + "_")
                                && Long.parseLong(line.substring(line.indexOf(':') + 1)) >= index);
    }

    /** The node must answer lookups on a full disk, and take part again by itself when there is room. */
    void fillDisk(RaftnsNode node, boolean asLeader, boolean withRestart) throws IOException, InterruptedException {
        node.process().kill();
        try (SmallDisk disk = new SmallDisk(node.dataDirectory())) {
            restart(node);
            if (asLeader) {
                cluster.transferLeadership(node, WAIT_LIMIT);
            }
            await("a write to fail").atMost(WAIT_LIMIT).until(() -> {
                disk.fill();
                return node.readiness().contains("takes no writes");
            });
            if (withRestart) {
                node.process().kill();
                disk.fill();
                node.process().restart();
            }
            BrokerScenario.awaitTopic(List.of(node), BrokerScenario.TOPIC);
            writes.awaitMore(PROGRESS);

            disk.makeRoom();
            Lifecycle.awaitVoters(cluster);
            node.process().kill();
        }
        restart(node);
    }

    /** Makes the node the leader, and drops the calls of the others to it until one of them leads. */
    Duration dropCallsTo(RaftnsNode node) throws IOException, InterruptedException {
        HostPort bound = new HostPort("127.0.0.2", node.ports().raftPort());
        node.process().kill();
        node.configure(Map.of("raft.bindAddress", bound.host()));
        Duration handover;
        try (TcpRelay relay = new TcpRelay(bound.port(), bound)) {
            restart(node);
            cluster.transferLeadership(node, WAIT_LIMIT);

            relay.silenceAll();
            long begun = System.nanoTime();
            cluster.without(node).awaitLeader(WAIT_LIMIT);
            handover = Duration.ofNanos(System.nanoTime() - begun);
            writes.awaitMore(PROGRESS);
            node.process().kill();
        }
        node.configure(Map.of("raft.bindAddress", node.ports().host()));
        restart(node);
        return handover;
    }

    private void restart(RaftnsNode node) throws InterruptedException {
        node.process().restart();
        Lifecycle.awaitVoters(cluster);
    }
}
