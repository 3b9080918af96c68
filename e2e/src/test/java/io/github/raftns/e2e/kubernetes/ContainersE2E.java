package io.github.raftns.e2e.kubernetes;

import static io.github.raftns.e2e.Lifecycle.NAMESPACE;
import static io.github.raftns.e2e.Lifecycle.PATIENCE;
import static io.github.raftns.e2e.Lifecycle.REFUSED_EXIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.kubernetes.Dockerfile.Keyword;
import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.network.RootAccess;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.StockCredentials;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.tls.TemporaryAuthority;
import io.github.raftns.store.Disk;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Follows the recipes of docs/operations/kubernetes.md with what the Dockerfile and the chart prescribe: their commands,
 * environment, user, mounts and probes, on a read-only root file system.
 */
@Tag(Group.FAULTS)
@Timeout(600)
final class ContainersE2E {
    private static final int REMOTING_PORT = 9876;
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration PASSED = Duration.ofMinutes(-1);
    private static final Pattern ACTIVE_VOTER = Pattern.compile(" voter +active ");

    private static Dockerfile dockerfile;
    private static Image image;

    private final Chart chart =
            Chart.forNewCluster().set("heap=128m").set("javaOptions={-XX:TieredStopAtLevel=1,-XX:+UseSerialGC}");
    private final List<String> written = new ArrayList<>();
    private Lab lab;
    private LabNetwork network;

    @BeforeAll
    static void buildImage() throws IOException, InterruptedException {
        dockerfile = Dockerfile.read();
        Path directory = Files.createDirectories(TestJvm.buildDirectory().resolve("image"));
        image = RootAccess.require("an overlay mount", () -> Image.mountBase(dockerfile, directory));
        image.build();
    }

    @AfterAll
    static void removeImage() {
        image.close();
    }

    @BeforeEach
    void openLab() throws InterruptedException {
        lab = Lab.open("containers");
        network = RootAccess.require("network namespaces", () -> LabNetwork.open(lab));
    }

    @AfterEach
    void closeLab() throws IOException {
        lab.close();
        network.close();
    }

    @Test
    void aContainerWithoutSettingsServesAndTheNextOneFindsItsDataOnTheVolume() throws Exception {
        Path volume = lab.directory("volume");
        image.prepareVolume(volume);
        Container first = runAlone("first", volume);
        write(first, "before");
        assertThat(first.exec("ns", "status")).contains("LEADER");
        first.process().kill();

        assertHoldsAllWrites(runAlone("second", volume));
        assertThat(Disk.list(volume)).containsExactly(volume.resolve("data"));
    }

    @Test
    void aPodThatReturnsAtANewAddressWithOrWithoutItsVolumeHealsAndNothingIsLost() throws Exception {
        Manifests manifests = chart.render();
        StatefulSet set = new StatefulSet(lab, network, image, manifests);
        set.create(0);
        set.create(1);
        set.awaitWaiting(0, "a first start needs every node");
        set.createAll();
        set.awaitReady();
        String history = history(set, 0);
        write(set.pod(1), "founded");
        assertNotesLeadToEveryPod(set);
        int metricsPort = Integer.parseInt(manifests.pod().text("metadata", "annotations", "prometheus.io/port"));
        assertThat(set.pod(0).get(metricsPort, "/metrics", ASK_TIMEOUT).body()).contains("raftns_ready");

        set.delete(1);
        write(set.pod(2), "while-a-pod-was-deleted");
        set.create(1);
        assertHealthy(set);

        // Pod 0 founded the cluster, and bootstrapUntil has not passed: it must join and not found another.
        set.lose(0);
        write(set.pod(1), "while-a-volume-was-lost");
        set.create(0);
        assertHealthy(set);
        assertThat(history(set, 0)).isEqualTo(history);
        for (int ordinal = 0; ordinal < set.replicas(); ordinal++) {
            assertThat(set.pod(ordinal).process().output().lines())
                    .noneMatch(line -> line.contains("Read-only file system") || line.contains("Permission denied"));
        }
    }

    @Test
    void upgradesChangeSettingsAndGrowAndShrinkTheClusterAfterBootstrapUntilHasPassed() throws Exception {
        StatefulSet set = install(chart.set("replicas=1"));
        String history = history(set, 0);
        Chart later = chart.bootstrapFor(PASSED);

        // Pods that nobody has added wait, and so hold up the replacement of the old ones.
        set.apply(later.render());
        set.createAll();
        set.awaitWaiting(1, "is not a member");
        for (int ordinal = 1; ordinal < 3; ordinal++) {
            set.pod(0).exec("ns", "member", "add", set.podName(ordinal) + "=" + set.dnsName(ordinal) + ":9876:19876");
        }
        assertHealthy(set);
        write(set.pod(2), "grown");

        set.rollOut(later.set("config.raft.snapshotInterval=7m").render());
        assertHealthy(set);
        assertThat(RawClient.ask(set.pod(0).address(REMOTING_PORT), RequestCode.READ_CONFIG, Map.of(), ASK_TIMEOUT)
                        .body())
                .contains("raft.snapshotInterval=7m", "raft.bootstrap=never");

        for (int ordinal = 2; ordinal > 0; ordinal--) {
            set.pod(0).exec("ns", "member", "remove", set.podName(ordinal));
            assertThat(set.pod(ordinal).process().awaitExit(PATIENCE)).isEqualTo(REFUSED_EXIT);
        }
        set.rollOut(later.set("replicas=1").render());
        write(set.pod(0), "shrunk");
        assertHealthy(set);
        assertThat(history(set, 0)).isEqualTo(history);
    }

    @Test
    void twoPodsThatLostTheirVolumesWaitUntilTheClusterIsRecoveredFromTheThird() throws Exception {
        StatefulSet set = install(chart);
        assertHealthy(set);
        set.apply(chart.bootstrapFor(PASSED).render());
        set.lose(0);
        set.lose(1);
        set.createAll();
        set.awaitWaiting(0, "ns recover");
        set.awaitWaiting(1, "ns recover");

        String history = history(set, 2);
        await("a plan that knows of both empty pods")
                .atMost(PATIENCE)
                .ignoreExceptionsInstanceOf(IllegalStateException.class)
                .untilAsserted(() -> assertThat(set.pod(2).exec("ns", "recover"))
                        .contains("--confirm " + history)
                        .doesNotContain("--lost"));
        set.pod(2).exec("ns", "recover", "--confirm", history);

        assertHealthy(set);
    }

    @Test
    void podsThatAllLostTheirVolumesWaitInsteadOfStartingEmptyAndCanBeRestored() throws Exception {
        StatefulSet set = install(chart);
        set.pod(0).exec("ns", "backup", "/var/lib/raftns/cluster.backup");
        Path backup = Files.copy(
                set.volume(0).resolve("cluster.backup"), lab.directory("kept").resolve("backup"));
        // Only the pod that has the backup may see this setting.
        Chart withoutBrokers = chart.set("config.raft.restoreBrokers=false");
        set.apply(withoutBrokers.bootstrapFor(PASSED).render());
        for (int ordinal = 0; ordinal < set.replicas(); ordinal++) {
            set.lose(ordinal);
        }
        set.createAll();
        for (int ordinal = 0; ordinal < set.replicas(); ordinal++) {
            set.awaitWaiting(ordinal, "raft.bootstrap=never forbids");
        }

        Command.run("install", "-m", "644", backup.toString(), set.volume(1) + "/restore.backup");
        set.apply(withoutBrokers.render());
        // One at a time, and the pod with the backup last, is the order in which a restore could be missed.
        for (int ordinal : List.of(2, 0, 1)) {
            set.delete(ordinal);
            set.create(ordinal);
        }

        assertHealthy(set);
    }

    @Test
    void twoUpgradesSecureARunningClusterWithSecrets() throws Exception {
        StatefulSet set = install(chart);
        String anyPod = set.dnsName(0).replace(set.podName(0) + ".", "*.");
        Instant now = Instant.now();
        for (String name : List.of("raft", "remoting")) {
            Path secret = set.secret(name);
            TemporaryAuthority authority =
                    new TemporaryAuthority(name, now.minus(Duration.ofDays(1)), now.plus(Duration.ofDays(90)));
            Files.writeString(secret.resolve("ca.crt"), authority.pem());
            authority.issue(List.of(anyPod), secret.resolve("tls.crt"), secret.resolve("tls.key"));
        }
        Credentials admin = new Credentials("root", "secret-of-the-admin");
        StockCredentials.write(admin, set.secret("ns").resolve("tools.yml"));
        Path policy = set.secret("policy").resolve("access.properties");
        String rules = "anonymous=reader\nkey.root.role=admin\nkey.root.secret=" + admin.secret() + "\n";
        Files.writeString(policy, "mode=audit\n" + rules);
        Chart secured = chart.set("security.policySecret=policy,security.nsCredentialsSecret=ns")
                .set("security.raftTlsSecret=raft,security.tlsSecret=remoting,config.raft.httpTls=permissive");

        set.rollOut(secured.set("config.raft.tls\\.mode=permissive").render());
        write(set.pod(1), "audited");
        set.rollOut(secured.set("config.raft.tls\\.mode=enforcing").render());
        Files.writeString(policy, "mode=enforce\n" + rules);

        Pattern enforced = Pattern.compile(" enforce +[0-9a-f]{8} +enforcing");
        await("every pod to enforce")
                .atMost(PATIENCE)
                .ignoreExceptionsInstanceOf(IllegalStateException.class)
                .until(() -> enforced.matcher(set.pod(2).exec("ns", "status", "--timeout", "20s"))
                                .results()
                                .count()
                        == set.replicas());
        assertHealthy(set);
        Map<String, String> item = Map.of("namespace", NAMESPACE, "key", "anonymous", "value", "refused");
        assertThat(RawClient.ask(set.pod(0).address(REMOTING_PORT), RequestCode.PUT_KV, item, ASK_TIMEOUT)
                        .code())
                .isEqualTo(ResponseCode.NO_PERMISSION);
    }

    private Container runAlone(String name, Path volume) throws InterruptedException {
        Path tmp = lab.directory("tmp-" + name);
        Command.run("chmod", "1777", tmp.toString());
        Container container = image.run(
                lab,
                new Image.Spec(
                        name,
                        network.host(),
                        dockerfile.text(Keyword.USER),
                        Map.of(dockerfile.text(Keyword.VOLUME), volume, "/tmp", tmp),
                        Map.of("RAFTNS_HEAP", "128m"),
                        dockerfile.entryPoint()));
        container.process().awaitLine("the start", line -> line.contains("boot success"), PATIENCE);
        return container;
    }

    private StatefulSet install(Chart values) throws IOException, InterruptedException {
        StatefulSet set = new StatefulSet(lab, network, image, values.render());
        set.createAll();
        set.awaitReady();
        write(set.pod(0), "installed");
        return set;
    }

    private void assertNotesLeadToEveryPod(StatefulSet set) throws InterruptedException {
        List<String> addresses = new ArrayList<>();
        for (int ordinal = 0; ordinal < set.replicas(); ordinal++) {
            addresses.add(set.dnsName(ordinal) + ":" + REMOTING_PORT);
        }
        String namesrvAddr = String.join(";", addresses);
        assertThat(chart.notes().lines().map(String::strip)).contains(namesrvAddr);
        assertThat(set.pod(0).exec("ns", "status", "--address", namesrvAddr, "--timeout", "20s"))
                .contains(addresses);
    }

    /** Checks that every pod is ready and votes, that their digests are equal, and that each holds every write. */
    private void assertHealthy(StatefulSet set) throws InterruptedException {
        set.awaitReady();
        await("every pod to vote").atMost(PATIENCE).untilAsserted(() -> {
            String members = set.pod(0).exec("ns", "member", "list", "--timeout", "20s");
            assertThat(ACTIVE_VOTER.matcher(members).results()).as(members).hasSize(set.replicas());
        });
        assertThat(set.pod(0).exec("ns", "verify", "--deep", "--timeout", "20s"))
                .contains("equal on " + set.replicas() + " node");
        for (int ordinal = 0; ordinal < set.replicas(); ordinal++) {
            assertHoldsAllWrites(set.pod(ordinal));
        }
    }

    private void write(Container node, String key) {
        Map<String, String> item = Map.of("namespace", NAMESPACE, "key", key, "value", key);
        await("the write of " + key)
                .atMost(PATIENCE)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(
                        () -> RawClient.ask(node.address(REMOTING_PORT), RequestCode.PUT_KV, item, ASK_TIMEOUT),
                        reply -> reply.code() == 0);
        written.add(key);
    }

    private void assertHoldsAllWrites(Container node) {
        Map<String, String> namespace = Map.of("namespace", NAMESPACE);
        await("all writes at " + node.address(REMOTING_PORT))
                .atMost(PATIENCE)
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> assertThat(
                                RawClient.ask(node.address(REMOTING_PORT), RequestCode.LIST_KV, namespace, ASK_TIMEOUT)
                                        .body())
                        .contains(written));
    }

    private static String history(StatefulSet set, int ordinal) throws IOException {
        return Files.readAllLines(set.volume(ordinal).resolve("data/identity.properties")).stream()
                .filter(line -> line.startsWith("historyId="))
                .map(line -> line.substring("historyId=".length()))
                .findFirst()
                .orElseThrow();
    }
}
