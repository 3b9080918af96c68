package io.github.raftns.e2e.containers;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Page;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.FormerRelease;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Upgrades installations in the ways that change how their nodes reach each other. */
@NeedsContainers
final class RollingChangesE2E {
    @AutoClose
    private Shell shell;

    private Installation nodes;

    @BeforeEach
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void prepare() throws Exception {
        shell = new Shell("rolling-changes");
        nodes = new Installation(shell);
        nodes.prepare();
    }

    @Test
    void anOpenInstallationOfTheFormerChartIsUpgradedWithoutANewStepAndClosedByFinalizing() throws Exception {
        installFormerChart();

        runWithQuorum(Page.KUBERNETES.block("Upgrade", 1));
        assertThat(shell.run("! kubectl -n mq exec raftns-0 -- ns status")).contains("any host can join");

        nodes.ns("upgrade finalize");
        nodes.ns("status --wait");
        nodes.assertHealthy(3);
    }

    /** The certificate of the Raft port names no Service. */
    @Test
    void anInstallationOfTheFormerChartKeepsItsQuorumThroughAnUpgradeAndItsRollback() throws Exception {
        SecretFiles.write(shell, "enforce");
        nodes.kubectl("create secret generic raft-tls --from-file=raft-tls");
        nodes.addValues("security: {raftTlsSecret: raft-tls}\nconfig: {raft.tls.mode: enforcing}");
        installFormerChart();

        runWithQuorum(Page.KUBERNETES.block("Upgrade", 1));

        assertThat(nodes.ns("upgrade status"))
                .doesNotContain(FormerRelease.latest().version());
        nodes.write();

        runWithQuorum("helm rollback raftns -n mq --wait");

        assertThat(nodes.ns("upgrade status")).contains(FormerRelease.latest().version());
        nodes.assertHealthy(3);
    }

    @Test
    void oneUpgradeSecuresARunningCluster() throws Exception {
        nodes.install();
        SecretFiles.write(shell, "audit");
        nodes.follow("Secure it", 2);

        runWithQuorum(Page.KUBERNETES.block("Upgrade", 1));

        assertThat(nodes.ns("status --wait").lines())
                .filteredOn(line -> line.matches(".* audit +\\w+ +enforcing.*"))
                .hasSize(3);
        nodes.assertHealthy(3);
    }

    private void installFormerChart() throws Exception {
        Path former = FormerRelease.latest().treeWithArchive();
        String image = Images.REGISTRY + "/raftns:" + FormerRelease.latest().version();
        shell.run("docker build --quiet --build-arg BASE=eclipse-temurin:25-jre-noble --tag $1 \"$2\"", image, former);
        Images.loadIntoCluster(shell, image);
        shell.run("helm install raftns \"$1/deploy/helm/raftns\" -n mq -f raftns.yaml --wait", former);
        nodes.write();
    }

    /** A pod is ready only while it is a member in contact with a leader, so two ready pods are a quorum. */
    private void runWithQuorum(String rollout) throws InterruptedException {
        ChildProcess watch = shell.lab()
                .startCommand(
                        "ready-pods",
                        List.of("kubectl", "--namespace=mq", "get", "statefulset/raftns", "--watch", "--no-headers"));
        shell.run(rollout);
        watch.kill();
        assertThat(watch.output().lines())
                .allMatch(line -> line.matches("raftns +[23]/3 .*"))
                .anyMatch(line -> line.contains("2/3"));
    }
}
