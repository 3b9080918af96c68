package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.client.NameServerClient;
import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.comparison.NameServerSpec;
import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.node.LogEvents;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.FormerRelease;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.UpdateTopicRequest;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.rpc.wire.MemberSummary;
import io.github.raftns.store.checkpoint.StateDirectory;
import io.github.raftns.store.rocksdb.RocksLibrary;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.DBOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Upgrades a cluster of the former release without finalizing, and takes all its nodes back at once. No healthy node is
 * left to heal from, so the former release must read every kind of file that the present code has written: flushed and
 * compacted tables of both databases, write-ahead logs and snapshots. The first run builds the former release from the
 * repository's history.
 */
@Tag(Group.COMPAT)
@Timeout(1_200)
final class DowngradeE2E {
    private static final FormerRelease FORMER = FormerRelease.latest();
    private static final String FREQUENT_SNAPSHOTS = "1s";
    private static final String DEFAULT_SNAPSHOTS = "30m";

    /** RocksDB encodes a table's index in another way if several blocks have equally many keys. */
    private static final int EQUAL_WRITES = 400;

    /** Each start flushes one table, and RocksDB compacts once it has four. */
    private static final int RESTARTS_MAX = 10;

    private static final List<String> PLAIN_TOPICS = List.of("Early", "Ordered", "Late");
    private static final String REPLICATED_TOPIC = "Replicated";

    @AutoClose
    private final Lab lab = Lab.open("downgrade", Duration.ofMinutes(20));

    private final long begunNanos = System.nanoTime();
    private final Set<String> items = new HashSet<>();
    private final Set<Path> formerTables = new HashSet<>();
    private NameServers servers;
    private RaftnsCluster cluster;
    private StockBroker plain;
    private ControlledGroup group;

    /** Describes a table file. Only a compaction sets the sequence numbers of rows to 0. */
    private record Table(Path file, boolean compacted) {}

    @Test
    void allNodesGoBackToTheFormerReleaseAndFindEverything() throws Exception {
        startFormerRelease();
        upgradeEachNode();
        writeAndTakeSnapshots();
        writeUntilTablesAreFlushedAndCompacted();

        // The former release must also apply entries of the present code, which the last node misses now.
        RaftnsNode lagging = cluster.nodes().getLast();
        stop(List.of(lagging));
        RaftnsCluster upToDate = cluster.without(lagging);
        upToDate.awaitReady(WAIT_LIMIT);
        FailoverStatus elected = writeEveryKindOfData(upToDate);
        Map<String, String> routes = routesAt(upToDate.awaitLeader(WAIT_LIMIT));
        stop(upToDate.nodes());
        assertThat(nodesThatLackAKindOfTable()).isEmpty();

        plain.process().pause(); // or its next registration would make up for lost topics
        for (RaftnsNode node : cluster.nodes()) {
            node.process().useClassPath(FORMER.nodeClassPath());
        }
        cluster.restartAll();
        awaitFormerRelease();
        for (String topic : PLAIN_TOPICS) {
            Routes.awaitOnAllNodes(cluster, topic, "stored", route -> Routes.hasMaster(route, plain));
        }
        plain.process().resume();
        assertEverythingIsFound(routes, elected);

        installSnapshotOfThePresentCode();
        writeItems(cluster, 10);
        plain.createTopic("Afterwards", 4, "");
        Routes.awaitWritable(cluster, "Afterwards", plain);
        assertEverythingIsFound(routes, elected);
    }

    private void startFormerRelease() throws InterruptedException {
        servers = NameServerSpec.raftns()
                .count(3)
                .withControllers(true)
                .from(FORMER.nodeClassPath())
                .start(lab);
        cluster = servers.cluster().orElseThrow();
        Lifecycle.awaitVoters(cluster);
        plain = StockBroker.start(lab, master("plain"));
        plain.awaitRegistered(servers.addresses());
        plain.createTopic("Early", 4, "");
        Routes.awaitWritable(cluster, "Early", plain);
        writeItems(cluster, 10);
    }

    private void upgradeEachNode() throws InterruptedException, RocksDBException {
        for (RaftnsNode node : cluster.nodes()) {
            node.process().terminate(WAIT_LIMIT);
            logTables(node).forEach(table -> formerTables.add(table.file()));
            stateTables(node).forEach(table -> formerTables.add(table.file()));
            node.configure(Map.of("raft.snapshotInterval", FREQUENT_SNAPSHOTS));
            node.process().useClassPath(TestJvm.classPath());
            node.process().restart();
            Lifecycle.awaitVoters(cluster);
        }
    }

    /** The second snapshot lets Raft delete the start of its log, and RocksDB then has something to compact there. */
    private void writeAndTakeSnapshots() throws InterruptedException {
        plain.createTopic("Ordered", 4, UpdateTopicRequest.FIFO);
        Lifecycle.ns(lab, cluster, "topics", "unordered", "--add=Early");
        for (int snapshot = 0; snapshot < 2; snapshot++) {
            writeItems(cluster, 10);
            cluster.awaitSnapshots(WAIT_LIMIT);
        }
        cluster.nodes().forEach(node -> node.configure(Map.of("raft.snapshotInterval", DEFAULT_SNAPSHOTS)));
    }

    /** A node that has both kinds of table keeps running, because its next start might compact the flushed ones. */
    private void writeUntilTablesAreFlushedAndCompacted() throws InterruptedException, RocksDBException {
        restartAndWrite(cluster.nodes());
        List<RaftnsNode> due = cluster.nodes(); // their next start flushes these equal writes
        for (int restarts = 0; !due.isEmpty(); restarts++) {
            assertThat(restarts).as("restarts without both kinds of table").isLessThan(RESTARTS_MAX);
            restartAndWrite(due);
            due = nodesThatLackAKindOfTable();
        }
    }

    private void restartAndWrite(List<RaftnsNode> nodes) throws InterruptedException {
        stop(nodes);
        nodes.forEach(node -> node.process().restart());
        Lifecycle.awaitVoters(cluster);
        writeItems(cluster, EQUAL_WRITES);
    }

    private List<RaftnsNode> nodesThatLackAKindOfTable() throws RocksDBException {
        List<RaftnsNode> lacking = new ArrayList<>();
        for (RaftnsNode node : cluster.nodes()) {
            if (!hasBothKinds(logTables(node)) || !hasBothKinds(stateTables(node))) {
                lacking.add(node);
            }
        }
        return lacking;
    }

    /** Returns whether the present code has flushed one of these tables, and written another by a compaction. */
    private boolean hasBothKinds(List<Table> tables) {
        return tables.stream()
                .filter(table -> !formerTables.contains(table.file()))
                .map(Table::compacted)
                .collect(Collectors.toSet())
                .equals(Set.of(true, false));
    }

    private FailoverStatus writeEveryKindOfData(RaftnsCluster running) throws InterruptedException {
        writeItems(running, 10);
        Lifecycle.ns(lab, running, "topics", "unordered", "--add=logs-*");
        Lifecycle.ns(lab, running, "config", "set", "raft.strictBrokerNames", "true");
        plain.createTopic("Late", 8, "");
        group = ControlledGroup.start(lab, master("replicated"), 2, running.controllers());
        StockBroker master = group.masterIn(group.awaitInSync());
        master.awaitRegistered(running.addresses());
        master.createTopic(REPLICATED_TOPIC, 4, "");
        Routes.awaitWritable(running, REPLICATED_TOPIC, master);
        for (StockBroker replica : group.brokers()) {
            Routes.awaitOnAllNodes(running, REPLICATED_TOPIC, "whole", route -> Routes.hasReplica(route, replica));
        }
        PLAIN_TOPICS.forEach(topic -> Routes.awaitWritable(running, topic, plain));
        return group.awaitInSync();
    }

    private void awaitFormerRelease() throws InterruptedException {
        await("all nodes to be ready")
                .atMost(WAIT_LIMIT)
                .failFast(this::assertNothingIsDamaged)
                .untilAsserted(() -> {
                    for (RaftnsNode node : cluster.nodes()) {
                        assertThat(node.isReady()).as(node.readiness()).isTrue();
                    }
                });
        await("the release of every member")
                .atMost(WAIT_LIMIT)
                .untilAsserted(() -> assertThat(Lifecycle.awaitVoters(cluster).getMembersList())
                        .extracting(MemberSummary::getVersion)
                        .containsOnly(FORMER.version()));
    }

    private void assertEverythingIsFound(Map<String, String> routes, FailoverStatus elected)
            throws InterruptedException {
        assertThat(Lifecycle.keys(cluster)).isEqualTo(items);
        assertThat(Lifecycle.ns(lab, cluster, "topics", "unordered")).contains("Early", "logs-*");
        assertThat(Lifecycle.ns(lab, cluster, "config", "get", "raft.strictBrokerNames"))
                .contains("true");
        FailoverStatus status = group.awaitInSync();
        assertThat(status.getMasterAddress()).isEqualTo(elected.getMasterAddress());
        assertThat(status.getMasterEpoch()).isEqualTo(elected.getMasterEpoch());
        routes.forEach((topic, route) -> Routes.awaitOnAllNodes(cluster, topic, route, route::equals));
        Lifecycle.verifyDeep(lab, cluster);
        assertNothingIsDamaged();
    }

    private void assertNothingIsDamaged() {
        assertThat(cluster.events(begunNanos))
                .filteredOn(event -> Set.of("damaged", "alarm", "fault").contains(event.name()))
                .extracting(LogEvents.Event::line)
                .isEmpty();
        assertThat(cluster.nodes()).flatMap(Lifecycle::setAside).isEmpty();
    }

    /** An empty node can only join by installing the leader's snapshot, and the former release has taken none. */
    private void installSnapshotOfThePresentCode() throws InterruptedException {
        RaftnsNode leader = cluster.awaitLeader(WAIT_LIMIT);
        RaftnsNode emptied = cluster.without(leader).nodes().getFirst();
        Lifecycle.wipe(emptied);
        emptied.process().restart();
        awaitFormerRelease();
    }

    private void writeItems(RaftnsCluster running, int count) {
        try (NameServerClient client = NameServerClient.connect(running.nameServers())) {
            for (int written = 0; written < count; written++) {
                String key = "item-%050d".formatted(items.size());
                Lifecycle.put(client, key);
                items.add(key);
            }
        }
    }

    private BrokerSpec master(String name) {
        return BrokerSpec.master(RocketmqVersion.V5_5_0, name, cluster.nameServers())
                .with("registerNameServerPeriod", "10000");
    }

    private static void stop(List<RaftnsNode> nodes) throws InterruptedException {
        nodes.forEach(node -> node.process().askToEnd());
        for (RaftnsNode node : nodes) {
            node.process().awaitEnd(WAIT_LIMIT);
        }
    }

    private static Map<String, String> routesAt(RaftnsNode node) throws IOException {
        Map<String, String> routes = new TreeMap<>(Map.of(REPLICATED_TOPIC, Routes.of(node, REPLICATED_TOPIC)));
        for (String topic : PLAIN_TOPICS) {
            routes.put(topic, Routes.of(node, topic));
        }
        return routes;
    }

    private static List<Table> logTables(RaftnsNode node) throws RocksDBException {
        return tables(node.dataDirectory().resolve("raft/log"), List.of("default"));
    }

    private static List<Table> stateTables(RaftnsNode node) throws RocksDBException {
        Path store = StateDirectory.currentGeneration(node.dataDirectory().resolve("state"));
        return tables(store, List.of("default", "raftns.rows.v1"));
    }

    /** Changes no file, so the node may run. */
    private static List<Table> tables(Path database, List<String> families) throws RocksDBException {
        RocksLibrary.load();
        List<ColumnFamilyHandle> handles = new ArrayList<>();
        try (DBOptions options = new DBOptions();
                ColumnFamilyOptions family = new ColumnFamilyOptions();
                RocksDB db = RocksDB.openReadOnly(
                        options,
                        database.toString(),
                        families.stream()
                                .map(name -> new ColumnFamilyDescriptor(name.getBytes(StandardCharsets.UTF_8), family))
                                .toList(),
                        handles)) {
            handles.forEach(ColumnFamilyHandle::close);
            return db.getLiveFilesMetaData().stream()
                    .map(file -> new Table(Path.of(file.path(), file.fileName()), file.smallestSeqno() == 0))
                    .toList();
        }
    }
}
