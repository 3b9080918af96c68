package io.github.raftns.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.network.RootAccess;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Builds and runs the Dockerfile with buildah, in a network namespace. The base image's JVM has no archive of its own
 * classes, so recording ours fails, which must not fail the build. {@code ContainersE2E} covers a recording that works.
 */
@Tag(Group.COMPAT)
@Timeout(400)
final class BuildahImageE2E {
    private static final Duration START = Duration.ofMinutes(2);

    @TempDir
    private Path scratch;

    private LabNetwork.Host host;

    @Test
    void theRecipeForOneContainerServesWithStocksCommandAnotherUserAndANoexecTemporaryDirectory() throws Exception {
        try (Lab lab = Lab.open("buildah");
                LabNetwork network = RootAccess.require("network namespaces", () -> LabNetwork.open(lab))) {
            host = network.host();
            build();
            String container = Command.run(buildah("from", "--quiet", "--pull-never", "localhost/raftns"))
                    .strip();
            Path tmp = Files.createDirectory(scratch.resolve("tmp"));
            Command.run("chmod", "1777", tmp.toString());

            ChildProcess node = lab.startCommand(
                    "node",
                    buildah(
                            "run",
                            "--isolation=chroot",
                            "--user=4711:0",
                            "--volume=" + tmp + ":/tmp:noexec",
                            "--env=JAVA_OPT=-Xmx128m -XX:PermSize=64m",
                            "--env=RAFTNS_RAFT_PEERS=1=docker-host.test:9876:19876",
                            "--env=RAFTNS_RAFT_BIND_ADDRESS=127.0.0.1",
                            container,
                            "--",
                            Dockerfile.read().entryPoint().get(0),
                            "sh",
                            "mqnamesrv"));
            node.awaitLine("the start", line -> line.contains("boot success"), START);

            assertThat(RawClient.ask(
                                    new HostPort(host.address(), 9876),
                                    RequestCode.PUT_KV,
                                    Map.of("namespace", "n", "key", "k", "value", "v"),
                                    START)
                            .code())
                    .isZero();
            assertThat(Command.run(
                            buildah("run", "--isolation=chroot", container, "--", "ns", "status", "--timeout=20s")))
                    .contains("LEADER");
            ProcessHandle jvm = ProcessHandle.of(node.pid())
                    .orElseThrow()
                    .descendants()
                    .filter(process -> process.info().command().orElse("").endsWith("/java"))
                    .findFirst()
                    .orElseThrow();
            assertThat(Files.readString(Path.of("/proc/" + jvm.pid() + "/maps")))
                    .contains("data/raftns-rocksdb", "data/libnetty_");
            jvm.destroy();
            node.awaitExit(START);
        }
    }

    private void build() throws InterruptedException {
        Path project = TestJvm.projectDirectory();
        String base = scratch.resolve("base").toString();
        Command.run(
                "bash",
                project + "/e2e/src/test/resources/base-image.sh",
                base,
                TestJvm.javaHome().toString());
        Command.run(buildah("bud", "--isolation=chroot", "--pull-never", "--tag=localhost/base", base));
        assertThat(Command.run(buildah(
                        "bud",
                        "--isolation=chroot",
                        "--pull-never",
                        "--tag=localhost/raftns",
                        "--build-arg=BASE=localhost/base",
                        project.toString())))
                .contains("no class archive was recorded");
    }

    /** In a process namespace of its own, all that buildah starts ends with it. */
    private List<String> buildah(String... arguments) {
        List<String> words = new ArrayList<>(host.wrapper());
        words.addAll(List.of("setpriv", "--pdeathsig=KILL", "unshare", "--pid", "--mount-proc", "--kill-child"));
        words.addAll(List.of(
                "buildah",
                "--storage-driver=vfs",
                "--root=" + scratch.resolve("images"),
                "--runroot=" + scratch.resolve("run")));
        words.addAll(List.of(arguments));
        return words;
    }
}
