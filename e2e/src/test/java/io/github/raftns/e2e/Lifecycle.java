package io.github.raftns.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.client.NameServer;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.client.api.NameServerException;
import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.rpc.wire.ClusterSummary;
import io.github.raftns.rpc.wire.MemberSummary;
import io.github.raftns.store.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/** Holds the steps and checks that the tests of healing, membership, restore, recovery and migration share. */
public final class Lifecycle {
    /** How long a test waits for anything. It is no bound on a measured time. */
    public static final Duration WAIT_LIMIT = Duration.ofMinutes(2);

    public static final Duration POLL = Duration.ofMillis(100);

    /** The exit code of a node that refuses to start, or that was removed. */
    public static final int REFUSED_EXIT = 255;

    public static final String NAMESPACE = "lifecycle";

    private Lifecycle() {}

    /** Runs an {@code ns} command that must succeed, and returns its output. */
    public static String ns(Lab lab, RaftnsCluster cluster, String... command) throws InterruptedException {
        ChildExit exit = Ns.run(lab, cluster, command);
        assertThat(exit.code())
                .as("ns %s: %s", String.join(" ", command), exit.output())
                .isZero();
        return exit.output();
    }

    /** Fails unless {@code ns verify --deep} finds the same state on all these nodes. */
    public static void verifyDeep(Lab lab, RaftnsCluster cluster) throws InterruptedException {
        assertThat(ns(lab, cluster, "verify", "--deep"))
                .contains("equal on " + cluster.nodes().size() + " node");
    }

    /** Waits until these nodes are the only members, and each is ready and an active voter at its present address. */
    public static ClusterSummary awaitVoters(RaftnsCluster cluster) throws InterruptedException {
        cluster.awaitReady(WAIT_LIMIT);
        List<String> wanted = cluster.nodes().stream()
                .map(node -> node.id() + " " + node.address() + " voter active")
                .toList();
        AtomicReference<ClusterSummary> last = new AtomicReference<>();
        for (RaftnsNode node : cluster.nodes()) {
            await("the members at node " + node.id())
                    .atMost(WAIT_LIMIT)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(POLL)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> {
                        ClusterSummary summary = node.admin().members();
                        assertThat(summary.getLeaderId())
                                .as("the leader of %s", summary)
                                .isNotEmpty();
                        assertThat(summary.getMembersList().stream().map(Lifecycle::describe))
                                .containsExactlyInAnyOrderElementsOf(wanted);
                        last.set(summary);
                    });
        }
        // A node that has only just changed its history or its role restarts its runtime.
        cluster.awaitReady(WAIT_LIMIT);
        return last.get();
    }

    private static String describe(MemberSummary member) {
        return String.join(
                " ", member.getNodeId(), member.getRemotingAddress(), member.getHeldRole(), member.getState());
    }

    public static MemberSummary member(ClusterSummary summary, RaftnsNode node) {
        return summary.getMembersList().stream()
                .filter(member -> member.getNodeId().equals(Integer.toString(node.id())))
                .findFirst()
                .orElseThrow(() -> new AssertionError("node " + node.id() + " is not a member of " + summary));
    }

    /** Kills the node and deletes its data directory. */
    public static void wipe(RaftnsNode node) throws InterruptedException {
        node.process().kill();
        Disk.deleteTree(node.dataDirectory());
    }

    /** Lists the directories into which the node has moved former content of its data directory. */
    public static List<Path> setAside(RaftnsNode node) {
        Path directory = node.dataDirectory().resolve("set-aside");
        return Files.isDirectory(directory) ? Disk.list(directory) : List.of();
    }

    /** Writes an item whose value is its key. It tries again while the client has not found a leader. */
    public static void put(NameServer client, String key) {
        await("the write of " + key)
                .atMost(WAIT_LIMIT)
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(NameServerException.class)
                .until(() -> client.putKv(NAMESPACE, key, key).isGiven());
    }

    /** Reads the keys of all items linearizably. It tries again while the client has not found a leader. */
    public static Set<String> keys(NameServer client) {
        return await("a linearizable read")
                .atMost(WAIT_LIMIT)
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsInstanceOf(NameServerException.class)
                .until(
                        () -> client.with(Freshness.linearizable())
                                .kv(NAMESPACE)
                                .value()
                                .keySet(),
                        keys -> true);
    }

    /** Reads the keys of all items with a new client. */
    public static Set<String> keys(RaftnsCluster cluster) {
        try (NameServerClient client = NameServerClient.connect(cluster.nameServers())) {
            return keys(client);
        }
    }
}
