package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.raftns.namesrv.metrics.Health;
import io.github.raftns.namesrv.node.config.ConfigFile;
import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.replication.FailingStores;
import io.github.raftns.namesrv.replication.peer.LinkFilter;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.testing.ClusterKeys;
import io.github.raftns.namesrv.testing.DatagramReceiver;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.store.rocksdb.RocksSettings;
import io.github.raftns.store.rocksdb.RocksStore;
import io.github.raftns.testkit.FreePorts;
import io.github.raftns.testkit.RawFrame;
import io.github.raftns.testkit.RawPeer;
import io.netty.channel.epoll.Epoll;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what the HTTP port and systemd see of a node that hangs or is short of disk space. */
@Timeout(120)
class WatchdogOfNodeIT {
    private static final UUID CLUSTER = UUID.fromString("5a0e6f0e-6c5f-4e9c-9a57-0d6f6d3c1b2b");
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    Path temporary;

    private final FailingStores stores = new FailingStores(RocksStore.opener(RocksSettings.defaults()));
    private final HttpClient http = HttpClient.newHttpClient();
    private final List<Integer> ports = FreePorts.take(3);

    @Test
    void aStateWriteThatHangsShowsInLivezAndIsOverWhenItEnds() throws Exception {
        try (NameServerNode node = start("")) {
            assertThat(get("/livez").statusCode()).isEqualTo(200);
            livezOfAHangingDisk(node);
        }
    }

    private void livezOfAHangingDisk(NameServerNode node) throws Exception {
        try {
            stores.hang();
            put(node);
            await().atMost(TIMEOUT).until(() -> get("/livez").body().contains("state write"));
            assertThat(get("/livez").statusCode()).isEqualTo(503);
            assertThat(get("/livez").body())
                    .startsWith("{\"live\":false,\"stuck\":[{\"part\":\"apply\",\"millis\":")
                    .contains("{\"part\":\"state write\",\"millis\":")
                    .doesNotContain("event loop", "lease owner", "log write");

            stores.goOn();
            await().atMost(TIMEOUT).until(() -> get("/livez").statusCode() == 200);
        } finally {
            stores.goOn(); // before the node is closed, which would wait for it
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"controller", "failover", "watch", "provisional routes"})
    void aThreadThatHangsShowsInLivezUntilItGoesOn(String part) throws Exception {
        try (NameServerNode node = start("")) {
            NodeAssembly parts = node.runtime().orElseThrow().parts();
            Timers thread = switch (part) {
                case "controller" -> parts.proposalTime;
                case "failover" -> parts.failoverTime;
                case "watch" -> parts.watchTime;
                default -> parts.provisionalTime;
            };
            CompletableFuture<Void> released = new CompletableFuture<>();
            thread.after(Duration.ZERO, released::join);
            try {
                await().atMost(TIMEOUT).until(() -> get("/livez").body().contains("\"part\":\"" + part + '"'));
                assertThat(get("/livez").statusCode()).isEqualTo(503);
            } finally {
                released.complete(null);
            }
            await().atMost(TIMEOUT).until(() -> get("/livez").statusCode() == 200);
        }
    }

    @Test
    void aStuckLoopOfTheOuterPortNeitherStopsTheMainPortNorShowsInLivez() throws Exception {
        try (NameServerNode node = start("serverSelectorThreads=1\nraft.outerPort=" + FreePorts.one() + "\n")) {
            NodeAssembly parts = node.runtime().orElseThrow().parts();
            CompletableFuture<Void> released = new CompletableFuture<>();
            try {
                parts.outerLoops.orElseThrow().threads().forEach(thread -> thread.execute(released::join));
                try (RawPeer client = RawPeer.connect(ports.get(0))) {
                    client.send(RawFrame.request(RequestCode.CLUSTER_INFO, 7, 0, "{}", ""));
                    assertThat(client.read().opaque()).isEqualTo(7);
                }

                parts.loops.threads().get(1).execute(released::join);
                await().atMost(TIMEOUT)
                        .untilAsserted(() -> assertThat(health(node).stuck())
                                .extracting(Health.Stuck::part)
                                .containsExactly("event loop 1"));
            } finally {
                released.complete(null);
            }
        }
    }

    @Test
    void aNodeShortOfSpaceSaysThatItIsNotReadyAndServes() throws Exception {
        long more = Files.getFileStore(temporary).getUsableSpace() + (1L << 40);
        try (NameServerNode node = start("raft.minFreeBytes=" + more + "\n")) {
            HttpResponse<String> readyz = get("/readyz");
            assertThat(readyz.statusCode()).isEqualTo(503);
            assertThat(readyz.body()).contains("\"ready\":false", "bytes free, less than raft.minFreeBytes=" + more);
            assertThat(node.serving().toCompletableFuture()).isCompleted();
            assertThat(get("/livez").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void theServiceManagerIsNotifiedOfReadinessHealthAndStop() throws Exception {
        managed(temporary.resolve("notify").toString());
    }

    @Test
    void theServiceManagerMayListenInTheAbstractNamespace() throws Exception {
        managed("@raftns-test-" + UUID.randomUUID());
    }

    private void managed(String socket) throws Exception {
        if (!Epoll.isAvailable()) {
            System.out.println("skipped: no epoll here: " + Epoll.unavailabilityCause());
        }
        assumeTrue(Epoll.isAvailable());
        try (DatagramReceiver manager = DatagramReceiver.bind(socket);
                NameServerNode node = start("")) {
            told(manager, socket, node);
        }
    }

    private void told(DatagramReceiver manager, String socket, NameServerNode node) {
        try {
            await().atMost(TIMEOUT).until(() -> node.readiness().role().equals("LEADER"));
            Supervisor told = Supervisor.of(Map.of("NOTIFY_SOCKET", socket, "WATCHDOG_USEC", "100000"), node);
            manager.await("READY=1", TIMEOUT);
            manager.await("STATUS=leader of term " + node.readiness().term(), TIMEOUT);
            manager.await("WATCHDOG=1", TIMEOUT);

            stores.hang();
            put(node);
            await().atMost(TIMEOUT).until(() -> !health(node).live());
            // Marks a known point in the messages. From here until the store resumes, no WATCHDOG=1 may come.
            told.stopping();
            manager.await("STOPPING=1|STATUS=stopping", TIMEOUT);
            await().atMost(TIMEOUT)
                    .until(() -> health(node).stuck().stream().anyMatch(stuck -> stuck.millis() > 1_000));
            assertThat(manager.rest()).doesNotContain("WATCHDOG=1");
            stores.goOn();
            await().atMost(TIMEOUT).until(() -> health(node).live());
            manager.await("WATCHDOG=1", TIMEOUT);
            told.close();
        } finally {
            stores.goOn();
        }
    }

    @Test
    void withoutAManagerNothingIsToldAndASocketThatIsNotThereHarmsNobody() throws Exception {
        try (NameServerNode node = start("")) {
            for (Map<String, String> environment :
                    List.<Map<String, String>>of(Map.of(), Map.of("NOTIFY_SOCKET", "/nowhere/notify"))) {
                Supervisor told = Supervisor.of(environment, node);
                told.stopping();
                told.close();
            }
            assertThat(get("/livez").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void aNodeThatWaitsForPeersNotifiesSystemdAndNamesThemInReadyz() throws Exception {
        assumeTrue(Epoll.isAvailable());
        String socket = temporary.resolve("notify").toString();
        String absent = "2=127.0.0.1:" + FreePorts.one() + ":" + FreePorts.one();
        NodeConfig config = config("raft.peers=1=127.0.0.1:" + ports.get(0) + ":" + ports.get(1) + "," + absent);
        try (DatagramReceiver manager = DatagramReceiver.bind(socket);
                NameServerNode node = NameServerNode.start(config, (reason, cause) -> {});
                Supervisor told = Supervisor.of(Map.of("NOTIFY_SOCKET", socket, "WATCHDOG_USEC", "100000"), node)) {
            manager.await("READY=1", TIMEOUT);
            manager.await("WATCHDOG=1", TIMEOUT);

            await().atMost(TIMEOUT).until(() -> get("/readyz").body().contains(absent));
            assertThat(get("/readyz").statusCode()).isEqualTo(503);
            assertThat(get("/livez").statusCode()).isEqualTo(200);
            assertThat(get("/metrics").body()).contains("raftns_ready 0.0");
            told.stopping();
        }
    }

    private static Health health(NameServerNode node) {
        return node.runtime().orElseThrow().parts().watchdog.health();
    }

    private static void put(NameServerNode node) {
        var ignored = TestNodes.replication(node)
                .proposer()
                .propose(new PutKv(new KvKey(new KvNamespace("n"), "k"), new KvValue("v")), Origin.NONE);
    }

    private NodeConfig config(String more) throws Exception {
        Path directory = Files.createDirectories(temporary.resolve("node"));
        ClusterKeys.writeInto(temporary);
        Path file = temporary.resolve("node.properties");
        Files.writeString(
                file,
                "bindAddress=127.0.0.1\nlistenPort=" + ports.get(0) + "\nraft.clusterId=" + CLUSTER
                        + "\nraft.peers=1=127.0.0.1:" + ports.get(0) + ":" + ports.get(1) + "\nraft.httpPort="
                        + ports.get(2) + "\nraft.electionTimeout=3s\nraft.stuckAfter=500ms\nraft.dataDir=" + directory
                        + "\n" + more);
        return ConfigFile.read(file, temporary, new Properties());
    }

    private NameServerNode start(String more) throws Exception {
        NodeConfig config = config(more);
        // A single leader that hangs ends in a fatal error. A real process would exit, but the test ignores it.
        NameServerNode node = NameServerNode.start(
                config,
                new NodeOptions(LinkFilter.OPEN, stores, Membership.NEWEST_FEATURE_LEVEL, Duration.ZERO, false),
                (reason, cause) -> {});
        node.serving().toCompletableFuture().get(60, TimeUnit.SECONDS);
        return node;
    }

    private HttpResponse<String> get(String path) throws Exception {
        return http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports.get(2) + path))
                        .timeout(TIMEOUT)
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
