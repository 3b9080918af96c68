package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Page;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.namesrv.it.StateOnDisk;
import io.github.raftns.testkit.FreePorts;
import io.github.raftns.testkit.Group;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs recipes of docs/operations/recovery.md and backups.md on a cluster of {@code bin/cluster}. */
@Tag(Group.COMPAT)
@Timeout(400)
final class RecoveryPageE2E {
    /** Leads the page's commands to the test's own directory and ports. */
    private static final String SCRIPTS = """
        project=$1
        bin/cluster() { "$project/bin/cluster" "$@" --dir "$PWD/data/cluster" --wait 120; }
        bin/ns() { "$project/bin/ns" "$@" --timeout 20s; }
        """;

    private final int port = FreePorts.clusterBase(3);

    @TempDir
    private Path scratch;

    @AfterEach
    void stop() throws InterruptedException {
        run("bin/cluster stop");
    }

    @Test
    void allNodesGetTheStateOfTheChosenOneAlthoughAWrongOneLed() throws Exception {
        run("bin/cluster start --port " + port + "; bin/ns kv put test key right");
        run("bin/ns verify --deep; bin/cluster stop");
        alter(2, "wrong");
        alter(3, "other");
        run("bin/cluster start; bin/ns leader transfer 2");
        assertThat(run("! bin/ns verify --deep")).contains("kv/test/key", "RUNNING", "ROWS", "VIEW");

        run(Page.RECOVERY.block("Replace the state of the others", 1));

        await("equal nodes")
                .atMost(WAIT_LIMIT)
                .pollInSameThread()
                .until(() -> run("bin/ns verify --deep || true").contains("equal on 3 nodes"));
        assertThat(run("bin/ns kv get test key")).isEqualTo("right");
        // The recipe's first command must also succeed if the right node leads already.
        run("bin/ns leader transfer 1; bin/ns leader transfer 1");
    }

    @Test
    void aBackupIsRestoredThoughTheNodesMayFoundNoClusterAndAfterwardsTheyStillMayNot() throws Exception {
        String job = "bin/ns backup --keep 1 data/backups --token-file data/cluster/cluster.pem";
        run("bin/cluster start --port " + port + "; bin/ns kv put test key saved");
        run("for node in data/cluster/node-*; do echo raft.bootstrap=never >> $node/node.properties; done");
        run(job + "; cp data/backups/* data/cluster.backup; bin/ns kv put test key lost");

        run(Page.BACKUPS.block("Restore a backup", 1) + "test -e data/after-restore.backup");

        assertThat(run("bin/ns kv get test key")).isEqualTo("saved");
        assertThat(run("grep -h -e raft.bootstrap -e raft.restoreFrom data/cluster/node-*/node.properties")
                        .lines())
                .containsExactly("raft.bootstrap=never", "raft.bootstrap=never", "raft.bootstrap=never");
        assertThat(run(job)).doesNotContain("deleted");
        assertThat(run(job)).containsOnlyOnce("deleted");
    }

    private void alter(int node, String value) throws Exception {
        StateOnDisk state = new StateOnDisk(scratch.resolve("data/cluster/node-" + node + "/data"));
        state.replaceText("kv/test/key", "right", value);
        state.recountDigest();
    }

    private String run(String commands) throws InterruptedException {
        return Command.run(
                        "env",
                        "--chdir=" + scratch,
                        "RAFTNS_BUILD=never",
                        "RAFTNS_HEAP=128m",
                        "RAFTNS_JAVA_OPTS=-XX:TieredStopAtLevel=1",
                        "JAVA_HOME=" + TestJvm.javaHome(),
                        "NAMESRV_ADDR=127.0.0.1:" + port,
                        "bash",
                        "-ec",
                        SCRIPTS + commands,
                        "bash",
                        TestJvm.projectDirectory().toString())
                .strip();
    }
}
