package io.github.raftns.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Page;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.rpc.tls.NamedFile;
import io.github.raftns.rpc.tls.PrivateFiles;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.testkit.Group;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Installs and upgrades the chart against a real API server and StatefulSet controller. */
@Tag(Group.COMPAT)
@Timeout(400)
final class ChartUpgradeE2E {
    @AutoClose
    private final Lab lab = Lab.open("chart-upgrade");

    private final Chart chart = Chart.forNewCluster()
            .set("serviceAccountName=nodes,persistence.size=1.5Gi,config.raft.tls.mode=enforcing")
            .set("security.raftTlsSecret=raft,security.raftTrustBundle.secret=ca,security.tlsSecret=tls")
            .set("security.trustBundle.configMap=bundle,security.trustBundle.key=all.pem")
            .set("backup.enabled=true,backup.claim=backups");

    private ControlPlane kubernetes;

    @BeforeEach
    void install() throws Exception {
        kubernetes = new ControlPlane(lab);
        kubernetes.kubectl("create", "serviceaccount", "nodes");
        upgrade("image.tag=a");
        awaitTags("a a a");
    }

    /** No pod runs here, so the page's commands stop before they wait for one. */
    @Test
    void theJobThatFetchesABackupMountsTheClaimAndTakesNoBackup() throws Exception {
        String commands = Page.KUBERNETES.block("A daily backup", 2).split("&&", 2)[0];

        Command.run("env", "KUBECONFIG=" + kubernetes.kubeconfig(), kubernetes.cacheVariable(), "bash", "-c", commands);

        assertThat(kubernetes.kubectl("get", "job/fetch", "--output=jsonpath={.spec.template.spec}"))
                .contains("\"command\":[\"sleep\",", "\"claimName\":\"backups\"");
    }

    @Test
    void anUpgradeNeedsAllPodsOrNoneAndStopsAtOneThatStaysUnready() throws Exception {
        kubernetes.report(1, true);
        kubernetes.report(2, true);
        assertThatThrownBy(() -> upgrade("image.tag=b"))
                .hasMessageContainingAll("Not ready: raftns-0.", "upgradeWithUnreadyPods");

        kubernetes.report(0, true);
        upgrade("image.tag=b");
        awaitTags("a a b");
        assertThatThrownBy(() -> upgrade("image.tag=c")).hasMessageContaining("Not ready: raftns-2.");
        upgrade("image.tag=c,upgradeWithUnreadyPods=true");
        awaitTags("a a c");
        kubernetes.report(2, true);
        awaitTags("a c c");

        // A restore upgrades pods that all wait, and then deletes them.
        kubernetes.report(0, false);
        kubernetes.report(2, false);
        upgrade("image.tag=d");
        awaitTags("a c d");
        kubernetes.kubectl("delete", "pod", "raftns-0");
        awaitTags("d c d");

        kubernetes.report(0, true);
        upgrade("image.tag=e,updateStrategy=OnDelete");
        awaitTags("d c d");
        kubernetes.kubectl("delete", "pod", "raftns-1");
        awaitTags("d e d");
    }

    @Test
    void anUpgradeKeepsTheClusterIdTheKeyTheVolumesAndTheVoters() throws Exception {
        String key = clusterKey();
        Path file = lab.directory("key").resolve("cluster.pem");
        PrivateFiles.create(file, key);
        assertThat(ServerTls.ofClusterKey(new NamedFile("the cluster key", file))
                        .lookAgain())
                .isEqualTo(ServerTls.Look.RENEWED);

        assertThat(kubernetes.kubectl("get", "pod", "raftns-0", "--output=jsonpath={.spec.serviceAccountName}"))
                .isEqualTo("nodes");
        assertThatThrownBy(() -> upgrade("clusterId=11111111-2222-3333-4444-555555555555"))
                .hasMessageContaining("but the running cluster has " + Chart.CLUSTER_ID);
        assertThatThrownBy(() -> upgrade("persistence.size=8Gi")).hasMessageContaining("edit its claim");

        kubernetes.report(0, true);
        kubernetes.report(2, true);
        assertThatThrownBy(() -> upgrade("replicas=1"))
                .hasMessageContainingAll(
                        "If you have just removed it", "kubectl -n mq exec raftns-0 -- ns member remove raftns-2");
        kubernetes.report(2, false);
        upgrade("image.tag=a,replicas=1,clusterId=" + Chart.CLUSTER_ID.toUpperCase(Locale.ROOT));
        awaitTags("a");
        assertThat(clusterKey()).isEqualTo(key);
    }

    private String clusterKey() throws InterruptedException {
        return kubernetes.kubectl(
                "get", "secret", "raftns-cluster-key", "--template={{index .data \"cluster.pem\" | base64decode}}");
    }

    private void upgrade(String values) throws InterruptedException {
        chart.set(values).applyTo(kubernetes);
    }

    /** Waits until the controller has acted on the latest upgrade, and the pods have these image tags. */
    private void awaitTags(String tags) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> {
                    assertThat(kubernetes.kubectl(
                                    "get",
                                    "statefulset",
                                    "raftns",
                                    "--output=jsonpath={.metadata.generation} {.status.observedGeneration}"))
                            .matches("(\\d+) \\1");
                    assertThat(kubernetes
                                    .kubectl("get", "pods", "--output=jsonpath={.items[*].spec.containers[0].image}")
                                    .replaceAll("\\S+:", ""))
                            .isEqualTo(tags);
                });
    }
}
