package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Page;
import io.github.raftns.lab.network.RootAccess;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Installs the release archive with the commands of docs/operations/install.md, and runs its unit under a real systemd.
 * All of that happens in namespaces of its own, which {@code systemd/host.sh} sets up.
 */
@Tag(Group.COMPAT)
@Timeout(400)
final class InstallPageE2E {
    private static final String SYSTEMCTL = "systemctl() { XDG_RUNTIME_DIR=/run command systemctl --user \"$@\"; }\n";
    private static final String CONFIGURATION = "/etc/raftns/node.properties";

    @AutoClose
    private final Lab lab = Lab.open("install-page");

    private final String cgroup = "raftns-test-" + UUID.randomUUID();
    private ChildProcess host;

    /** Leaves out the recording of classes, as one does who cannot write to the installation. */
    @BeforeEach
    void install() throws IOException, InterruptedException {
        RootAccess.require("systemd and sudo", () -> Command.run("bash", "-c", "type systemctl sudo"));
        host = lab.startCommand(
                "host",
                List.of(
                        "unshare",
                        "--net",
                        "--cgroup",
                        "--pid",
                        "--mount-proc",
                        "--kill-child",
                        "bash",
                        TestJvm.projectDirectory() + "/e2e/src/test/resources/systemd/host.sh",
                        cgroup,
                        TestJvm.javaHome().toString()));
        host.awaitLine("the host", "the host is set up"::equals, WAIT_LIMIT);
        await("systemd")
                .atMost(WAIT_LIMIT)
                .ignoreExceptionsInstanceOf(IllegalStateException.class)
                .until(() -> run("systemctl is-system-running").equals("running"));
        run("cp '" + TestJvm.projectDirectory() + "'/dist/target/raftns-*.tar.gz .\n"
                + commands("Install").replaceAll("(?m)^.*/(record-classes|mqnamesrv) .*$", ""));
    }

    @AfterEach
    void removeTheCgroup() throws InterruptedException {
        if (host != null) {
            host.kill();
            await("an empty cgroup")
                    .atMost(WAIT_LIMIT)
                    .ignoreExceptionsInstanceOf(IllegalStateException.class)
                    .untilAsserted(() -> Command.run("unshare", "--mount", "--cgroup", "bash", "-ec", """
                        mount -t cgroup2 cgroup2 /mnt
                        [ ! -e "/mnt/$0" ] || find "/mnt/$0" -type d -delete
                        """, cgroup));
        }
    }

    @Test
    void systemdRetriesAFailedStartButLeavesARemovedNodeStopped() throws Exception {
        // The sample has no cluster id yet.
        assertThatIllegalStateException().isThrownBy(() -> run(commands("systemd")));
        assertThat(property("ExecMainStatus")).isEqualTo("255");
        assertThat(property("SubState")).isEqualTo("auto-restart");

        configure("1=127.0.0.1:9876:19876,2=127.0.0.1:9877:19877");
        run("/opt/raftns/bin/mqnamesrv -c " + CONFIGURATION + " -Draft.nodeId=2 -DlistenPort=9877 -Draft.httpPort=29877"
                + " -Draft.dataDir=/var/lib/second > second.log 2>&1 &");
        run("systemctl restart raftns && /opt/raftns/bin/ns status --wait 120s");
        run("/opt/raftns/bin/ns member remove 1 --address 127.0.0.1:9877 --timeout 20s");

        String state = await("the node's exit")
                .atMost(WAIT_LIMIT)
                .until(() -> property("SubState"), List.of("failed", "dead", "auto-restart")::contains);
        assertThat(state).isEqualTo("failed");
        assertThat(property("ExecMainStatus")).isEqualTo("78");
    }

    @Test
    void theUnitStartsFromTheClassArchiveThatItsUserHasRecorded() throws Exception {
        configure("1=127.0.0.1:9876:19876");
        run(commands("systemd"));
        assertThat(mappedFiles()).doesNotContain("/var/cache/raftns/");

        run(commands("The class archive"));
        run("systemctl restart raftns");

        assertThat(mappedFiles()).containsPattern("/var/cache/raftns/\\d+/node\\.aot\n");
    }

    @Test
    void theTimersJobKeepsTheLastBackupsWhileTheNodeOfItsHostIsDown() throws Exception {
        configure("1=127.0.0.1:9876:19876");
        run("/opt/raftns/bin/mqnamesrv -c " + CONFIGURATION + " -Draft.peers=1=127.0.0.1:9877:19877 -DlistenPort=9877"
                + " -Draft.httpPort=29877 -Draft.dataDir=/var/lib/second > second.log 2>&1 &");
        run("/opt/raftns/bin/ns status --wait 120s --address 127.0.0.1:9877");

        run(String.join("\n", Page.BACKUPS.indentedLines("A daily backup"))
                .replaceFirst("NAMESRV_ADDR=[^']*", "NAMESRV_ADDR=127.0.0.1:9876,127.0.0.1:9877"));
        String first = run("ls /var/lib/raftns-backups");
        run("echo BACKUPS_KEPT=2 >> /etc/raftns/backup.env");
        run("systemctl start raftns-backup; systemctl start raftns-backup");

        assertThat(run("ls /var/lib/raftns-backups")).hasLineCount(2).doesNotContain(first);
        assertThat(run("stat -c '%U %a' /var/lib/raftns-backups /var/lib/raftns-backups/*")
                        .lines())
                .containsExactly("raftns 700", "raftns 600", "raftns 600");
        assertThat(run("systemctl show raftns-backup.timer --property=SubState,Unit,NextElapseUSecRealtime"))
                .contains("SubState=waiting", "Unit=raftns-backup.service", " 03:");
        assertThat(run("/opt/raftns/bin/mqnamesrv -c " + CONFIGURATION + " -p")).contains("raft.backupMaxAge=26h");
    }

    private static String commands(String heading) throws IOException {
        return String.join("\n", Page.INSTALL.indentedLines(heading));
    }

    private void configure(String peers) throws InterruptedException {
        run("sed -i 's/PUT-A-NEW-UUID-HERE/%s/; s/^raft.peers=.*/raft.peers=%s/' %s"
                .formatted(UUID.randomUUID(), peers, CONFIGURATION));
    }

    private String property(String name) throws InterruptedException {
        return run("systemctl show raftns --value --property=" + name);
    }

    private String mappedFiles() throws InterruptedException {
        return run("cat /proc/" + property("MainPID") + "/maps");
    }

    /** Runs commands on the host as root, in a directory that the node's user cannot enter, like root's home. */
    private String run(String commands) throws InterruptedException {
        return Command.run(
                        "nsenter",
                        "--target=" + host.pid(),
                        "--mount",
                        "--net",
                        "--pid=/proc/" + host.pid() + "/ns/pid_for_children",
                        "env",
                        "-i",
                        "PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
                        "HOME=/run/home",
                        "bash",
                        "-ec",
                        SYSTEMCTL + "mkdir -p -m 700 \"$HOME\"; cd\n" + commands)
                .strip();
    }
}
