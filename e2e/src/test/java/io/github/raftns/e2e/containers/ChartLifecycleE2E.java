package io.github.raftns.e2e.containers;

import static io.github.raftns.e2e.containers.Shell.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Page;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.RequestCode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Resizes, recovers and secures installations without real brokers, in ways that {@link KubernetesPageE2E} does not. */
@NeedsContainers
final class ChartLifecycleE2E {
    private static final String PAST = "2020-01-01T00:00:00Z";
    private static final String BROKER = "production-broker";

    @AutoClose
    private Shell shell;

    private Installation nodes;

    @BeforeEach
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void prepare() throws Exception {
        shell = new Shell("chart-lifecycle");
        nodes = new Installation(shell);
        nodes.prepare();
    }

    @Test
    void oneReplicaGrowsToThreeAndShrinksToOneAfterBootstrapUntil() throws Exception {
        nodes.addValues("replicas: 1");
        nodes.install();
        String history = history();
        nodes.changeValue("bootstrapUntil", PAST);

        for (String pod : List.of("raftns-1", "raftns-2")) {
            nodes.ns("member add %1$s=%1$s.mq.svc.cluster.local:9876:19876".formatted(pod));
        }
        resize(3);

        nodes.ns("member remove raftns-2");
        nodes.ns("member remove raftns-1");
        nodes.kubectl("wait --for=condition=Ready=false --timeout=2m pod/raftns-1 pod/raftns-2");
        resize(1);

        assertThat(history()).isEqualTo(history);
    }

    @Test
    void theFounderThatLosesItsVolumeBeforeBootstrapUntilJoinsTheSameHistoryWithAKeyThatWasMadeByHand()
            throws Exception {
        shell.run(
                Page.KUBERNETES.block("The cluster key", 1).replace("bin/ns", "\"$1/bin/ns\""),
                TestJvm.projectDirectory());
        nodes.install();
        shell.run("kubectl -n mq exec raftns-0 -- cat /etc/raftns/cluster-key/cluster.pem | cmp - cluster.pem");
        String history = history();
        assertThat(nodes.kubectl("logs raftns-0")).contains("event=founding");

        nodes.kubectl("delete pvc/data-raftns-0 pod/raftns-0");

        nodes.assertHealthy(3);
        assertThat(nodes.kubectl("logs raftns-0")).contains("raft.bootstrap=all", "event=joining");
        assertThat(history()).isEqualTo(history);
    }

    /** All pods get the setting, although a node without the backup would refuse it. */
    @Test
    void aRestoreWithoutBrokersKeepsTheItemsAndDropsTheBrokersWithTheirEvents() throws Exception {
        nodes.addValues("config: {raft.restoreBrokers: false}");
        nodes.install();
        backUpWithBroker();
        assertThat(nodes.ns("events")).contains(BROKER);
        nodes.changeValue("bootstrapUntil", PAST);
        nodes.follow("Upgrade", 1);
        nodes.loseAllVolumes();

        nodes.follow("Backup and restore", 2);

        nodes.assertHealthy(3);
        assertThat(nodes.ns("brokers")).doesNotContain(BROKER);
        assertThat(nodes.ns("events")).doesNotContain(BROKER);
    }

    @Test
    void runningPodsRefuseAnonymousWritesOnceTheirSecretGoesFromAuditToEnforce() throws Exception {
        SecretFiles.write(shell, "audit");
        nodes.follow("Secure it", 2);
        nodes.install();
        String anonymousWrite =
                "kubectl -n mq exec raftns-0 -- env -u NS_CREDENTIALS -u NS_TOKEN_FILE ns --timeout 30s kv put test $1 value";
        shell.run(anonymousWrite, "audited");

        shell.run("sed -i s/mode=audit/mode=enforce/ policy/access.properties");
        nodes.follow("Secure it", 3);
        // A change of a pod makes the kubelet update its files at once.
        nodes.kubectl("annotate pod --all policy=enforce");

        eventually("three enforcing nodes")
                .untilAsserted(() -> assertThat(nodes.ns("status").lines())
                        .filteredOn(line -> line.matches(".* enforce +\\w+ +enforcing.*"))
                        .hasSize(3));
        assertThat(shell.run("! " + anonymousWrite, "refused")).contains("an anonymous caller has the role reader");
        nodes.write();
        assertThat(nodes.ns("kv list test")).contains("audited").doesNotContain("refused");
    }

    private void resize(int replicas) throws IOException, InterruptedException {
        shell.run("sed -i \"s/^replicas:.*/replicas: $1/\" raftns.yaml", replicas);
        nodes.follow("Upgrade", 1);
        nodes.write();
        nodes.assertHealthy(replicas);
    }

    private String history() throws InterruptedException {
        return nodes.kubectl("exec raftns-0 -- grep ^historyId= data/identity.properties");
    }

    /** The broker is only a registration, whose connection stays open until the backup is written. */
    private void backUpWithBroker() throws IOException, InterruptedException {
        Map<String, String> fields = Map.of(
                "clusterName", "production",
                "brokerName", BROKER,
                "brokerId", "0",
                "brokerAddr", "127.0.0.1:10911",
                "haServerAddr", "127.0.0.1:10912",
                "compressed", "false");
        Files.write(shell.file("registration"), RawClient.frame(RequestCode.REGISTER_BROKER, fields));
        String brokers = nodes.kubectl("""
        exec -i raftns-0 -- bash -ec '
          exec 3<> /dev/tcp/127.0.0.1/9876
          cat >&3
          head -c 1 <&3 > /dev/null # waits for the reply
          ns --timeout 30s backup /tmp/cluster.backup
          ns --timeout 30s brokers' < registration
        """);
        assertThat(brokers).contains(BROKER);
        nodes.kubectl("cp raftns-0:/tmp/cluster.backup cluster.backup");
    }
}
