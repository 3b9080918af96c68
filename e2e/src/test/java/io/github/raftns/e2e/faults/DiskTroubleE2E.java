package io.github.raftns.e2e.faults;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.e2e.Rounds;
import io.github.raftns.lab.network.RootAccess;
import io.github.raftns.lab.network.SlowSyncs;
import io.github.raftns.lab.network.SmallDisk;
import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Troubles the disks of the nodes, mostly of all three at once. The mounts need root. */
@Tag(Group.FAULTS)
@Timeout(600)
final class DiskTroubleE2E {
    /** Files that are open take writes without an inode and below a read-only mount, but a snapshot needs new ones. */
    private static final Map<String, String> SHORT_INTERVALS =
            Map.of("raft.snapshotInterval", "3s", "raft.maxStaleness", "5s");

    private final Lab lab = Lab.open("disk-trouble");
    private final List<SmallDisk> smallDisks = new ArrayList<>();
    private SlowSyncs syncs;

    @AfterEach
    void close() throws IOException {
        try {
            smallDisks.forEach(SmallDisk::close);
        } finally {
            lab.close();
        }
    }

    @ParameterizedTest
    @MethodSource("slowSyncs")
    void withSlowSyncsTheLeaderStaysAndItsSuccessorIsElected(String profile, int millis, String snapshotInterval)
            throws Exception {
        try (ObservedCluster nodes = startWithDelayableSyncs(profile, snapshotInterval)) {
            for (RaftnsNode node : nodes.cluster.nodes()) {
                delaySyncs(node, millis);
            }
            nodes.awaitAll("the warning", node -> nodes.hasLogged(node, "slow-disk"));
            nodes.writes.awaitMore(2);
            assertThat(Lifecycle.ns(lab, nodes.cluster, "status")).contains("node 1: the disk is slow");
            assertThat(nodes.cluster.nodes().get(0).meters().values().get("raftns_disk_sync_seconds"))
                    .isGreaterThanOrEqualTo(millis / 1e3);

            RaftnsNode former = nodes.killLeader();
            nodes.cluster.awaitLeader(WAIT_LIMIT);
            nodes.writes.awaitMore(2);

            assertThat(former.process().current().output().lines())
                    .noneMatch(line -> line.contains("handing the leadership over"));
            nodes.assertEveryNodeHasAnswered();
            for (RaftnsNode node : nodes.cluster.nodes()) {
                delaySyncs(node, 0);
            }
            nodes.assertRecovered();
        }
    }

    @Test
    void aLeaderWithTheOnlySlowDiskHandsOverAtASnapshot() throws Exception {
        try (ObservedCluster nodes = startWithDelayableSyncs("fast", "10s")) {
            RaftnsNode slow = nodes.cluster.awaitLeader(WAIT_LIMIT);
            delaySyncs(slow, 2_000);
            nodes.cluster.without(slow).awaitLeader(WAIT_LIMIT);
            nodes.writes.awaitMore(5);

            assertThat(nodes.writes.lost(nodes.cluster)).isEmpty();
        }
    }

    @Test
    void aFastNodeAndASlowOneElectALeader() throws Exception {
        try (ObservedCluster nodes = startWithDelayableSyncs("fast", "20m")) {
            RaftnsNode leader = nodes.cluster.awaitLeader(WAIT_LIMIT);
            delaySyncs(nodes.cluster.without(leader).nodes().get(0), 2_000);
            nodes.writes.awaitMore(5);

            nodes.killLeader();

            nodes.cluster.awaitLeader(WAIT_LIMIT);
            nodes.writes.awaitMore(2);
            assertThat(nodes.writes.lost(nodes.cluster)).isEmpty();
        }
    }

    @Test
    void aFollowerWhoseDiskHangsFollowsTheBrokersByItself() throws Exception {
        try (ObservedCluster nodes = startWithDelayableSyncs("fast", "20m")) {
            RaftnsNode leader = nodes.cluster.awaitLeader(WAIT_LIMIT);
            RaftnsNode hung = nodes.cluster.without(leader).nodes().getFirst();
            delaySyncs(hung, 600_000);
            nodes.awaitAll("the isolation", _ -> nodes.hasLogged(hung, "isolated"));

            nodes.assertRoutesFollowBroker("Second");

            delaySyncs(hung, 0);
            nodes.assertRecovered();
        }
    }

    @Test
    void onReadOnlyFileSystemsAllAnswerLookupsAndResume() throws Exception {
        outlast("mount --bind -o ro \"$0\" \"$0\"", "umount -l \"$0\"", "the file system is read-only");
    }

    @Test
    void withoutInodesAllAnswerLookupsAndResume() throws Exception {
        outlast(
                "mkdir -p \"$0/other\"; n=0; while true > \"$0/other/$n\"; do n=$((n + 1)); done",
                "rm -r \"$0/other\"",
                "no inodes");
    }

    @Test
    void onFullDisksAllAnswerLookupsAlsoAfterARestartAndResume() throws Exception {
        List<NodePlace> places = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            Path disk = lab.directory("disk-" + id);
            smallDisks.add(new SmallDisk(disk));
            places.add(new NodePlace("127.0.0.1", "127.0.0.1", List.of(), Optional.of(disk.resolve("data"))));
        }
        try (ObservedCluster nodes = new ObservedCluster(lab, id -> places.get(id - 1), SHORT_INTERVALS)) {
            nodes.awaitAll("the loss of the leader", node -> {
                fillDisks();
                return nodes.hasLogged(node, "isolated");
            });
            nodes.assertEveryNodeHasAnswered();

            fillDisks();
            nodes.restartAll();

            nodes.awaitAll("the route", node -> {
                fillDisks();
                return RawClient.route(node.address(), ObservedCluster.TOPIC, WAIT_LIMIT)
                                .code()
                        == ResponseCode.SUCCESS;
            });
            assertThat(Ns.run(lab, nodes.cluster, "status").output()).contains("takes no writes", "disk is full");

            for (SmallDisk disk : smallDisks) {
                disk.makeRoom();
            }
            nodes.assertRecovered();
            nodes.cluster.killAll(); // before their disks are unmounted
        }
    }

    @Test
    void aNodeWithTheOnlyFullDiskFollowsTheBrokersWhileTheOthersHaveALeader() throws Exception {
        Path disk = lab.directory("disk-3");
        smallDisks.add(new SmallDisk(disk));
        NodePlace small = new NodePlace("127.0.0.1", "127.0.0.1", List.of(), Optional.of(disk.resolve("data")));
        try (ObservedCluster nodes =
                new ObservedCluster(lab, id -> id == 3 ? small : NodePlace.LOOPBACK, SHORT_INTERVALS)) {
            RaftnsNode full = nodes.cluster.nodes().getLast();
            nodes.awaitAll("the full disk", _ -> {
                fillDisks();
                return nodes.hasLogged(full, "unwritable") && nodes.hasLogged(full, "isolated");
            });
            fillDisks();

            nodes.assertRoutesFollowBroker("Second");

            assertThat(full.readiness()).contains("takes no writes");
            smallDisks.getFirst().makeRoom();
            nodes.assertRecovered();
            nodes.cluster.killAll(); // before the disk is unmounted
        }
    }

    @ParameterizedTest
    @MethodSource("cleaners")
    void afterACleanerAllAnswerLookupsAndARecoveryLosesNothing(String files, boolean restarted) throws Exception {
        try (ObservedCluster nodes = new ObservedCluster(lab, id -> NodePlace.LOOPBACK, Map.of())) {
            String history = Lifecycle.awaitVoters(nodes.cluster).getHistoryId();
            List<String> cleaner = new ArrayList<>(List.of("find"));
            nodes.cluster
                    .nodes()
                    .forEach(node -> cleaner.add(node.dataDirectory().toString()));
            cleaner.addAll(List.of("-ignore_readdir_race", "-type", "f", "-name", files, "-delete"));

            Command.run(cleaner);

            nodes.awaitAll("the saved state", node -> node.readiness().contains("has saved its state"));
            nodes.awaitAll("the loss of the leader", node -> nodes.hasLogged(node, "isolated"));
            nodes.assertEveryNodeHasAnswered();
            assertThat(Ns.run(lab, nodes.cluster, "status").output()).contains("was deleted", "ns recover");
            assertThat(nodes.cluster.nodes())
                    .allMatch(node -> Files.exists(node.dataDirectory().resolve("admin-token")));
            if (restarted) {
                nodes.restartAll();
                nodes.awaitAll("the inspection", node -> node.readiness().contains("has saved its state"));
            }
            Lifecycle.ns(
                    lab,
                    nodes.cluster,
                    "recover",
                    "--confirm",
                    history,
                    "--http",
                    nodes.cluster.nodes().get(0).addressServer());
            nodes.assertRecovered();
        }
    }

    static Stream<Arguments> slowSyncs() {
        return Rounds.first(
                2,
                Arguments.of("fast", 2_000, "20m"),
                Arguments.of("fast", 300, "10s"),
                Arguments.of("steady", 2_000, "20m"));
    }

    static Stream<Arguments> cleaners() {
        return Rounds.first(2, Arguments.of("*.log", false), Arguments.of("*", true), Arguments.of("*.sst", false));
    }

    /** Tests repeat this, since a node also deletes files. */
    private void fillDisks() throws IOException {
        for (SmallDisk disk : smallDisks) {
            disk.fill();
        }
    }

    /** The two scripts get the mount point as {@code $0}. The first is repeated, since a node also deletes files. */
    private void outlast(String begin, String end, String reason) throws Exception {
        String disk = RootAccess.require(
                "mount namespaces", () -> lab.directory("disk").toString());
        NodePlace place = new NodePlace("127.0.0.1", "127.0.0.1", List.of(), Optional.of(Path.of(disk, "data")))
                .within(
                        "unshare",
                        "-m",
                        "--propagation",
                        "private",
                        "sh",
                        "-c",
                        "mount -t tmpfs -o size=2g,nr_inodes=500 tmpfs \"$0\" && exec \"$@\"",
                        disk);
        try (ObservedCluster nodes = new ObservedCluster(lab, id -> place, SHORT_INTERVALS)) {
            nodes.awaitAll("the loss of the leader", node -> {
                runAtAll(nodes, "[ ! -w \"$0\" ] || { " + begin + "; }", disk);
                return nodes.hasLogged(node, "isolated");
            });

            assertThat(Ns.run(lab, nodes.cluster, "status").output())
                    .contains("takes no writes", reason)
                    .doesNotContain("disk is full");
            nodes.assertEveryNodeHasAnswered();

            runAtAll(nodes, end, disk);
            nodes.assertRecovered();
        }
    }

    private static void runAtAll(ObservedCluster nodes, String script, String disk) throws InterruptedException {
        for (RaftnsNode node : nodes.cluster.nodes()) {
            Command.run("nsenter", "-t", Long.toString(node.pid()), "-m", "sh", "-c", script, disk);
        }
    }

    private ObservedCluster startWithDelayableSyncs(String profile, String snapshotInterval) throws Exception {
        syncs = SlowSyncs.compile(lab);
        return new ObservedCluster(
                lab,
                id -> NodePlace.LOOPBACK.with(syncs, id),
                Map.of("raft.profile", profile, "raft.snapshotInterval", snapshotInterval));
    }

    private void delaySyncs(RaftnsNode node, int millis) throws IOException {
        syncs.delay(node.id(), Duration.ofMillis(millis));
    }
}
