package io.github.raftns.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Scripts;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.ApplicationBuild;
import io.github.raftns.testkit.Group;
import io.github.raftns.testkit.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks {@code examples/compose.yaml} as Compose reads it. No container runs. */
@Tag(Group.COMPAT)
final class ComposeExampleE2E {
    private static final Path PROJECT = TestJvm.projectDirectory();

    private static YamlNode services;

    @BeforeAll
    static void validate() throws InterruptedException {
        String resolved = Command.run("docker-compose", "--file", PROJECT + "/examples/compose.yaml", "config");
        services = YamlNode.parse(resolved).get(0).at("services");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aNodeAcceptsItsSettingsWithoutAWarning(int id, @TempDir Path scratch)
            throws IOException, InterruptedException {
        String name = "ns-" + id;
        Path hosts = Files.writeString(scratch.resolve("hosts"), "127.0.0.1 ns-1\n127.0.0.2 ns-2\n127.0.0.3 ns-3\n");
        ProcessBuilder node = Processes.builder(PROJECT + "/bin/mqnamesrv", "-p");
        Map<String, String> variables = node.environment();
        services.map(name, "environment").forEach((key, value) -> variables.put(key.toString(), value.toString()));
        variables.put("RAFTNS_NODE_CLASSPATH", TestJvm.classPath());
        variables.put("RAFTNS_DEFAULT_DATA_DIR", scratch.resolve("data").toString());
        variables.put(
                "RAFTNS_RAFT_CLUSTER_KEY",
                Files.createFile(scratch.resolve("cluster.pem")).toString());
        variables.put("RAFTNS_JAVA_OPTS", "-Djdk.net.hosts.file=" + hosts);

        Scripts.Result printed = new Scripts(scratch).run(node);

        assertThat(printed.err()).isEmpty();
        assertThat(printed.code()).isZero();
        assertThat(printed.out().lines())
                .contains(
                        "raft.nodeId=" + id,
                        "raft.bindAddress=" + name,
                        "listenPort=9876",
                        "raft.httpPort=" + services.items(name, "ports").get(0).text("target"));
        assertThat(Path.of(services.text(name, "build", "context"), "Dockerfile"))
                .exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"broker-a", "broker-b", "create-topic", "proxy", "dashboard", "orders"})
    void everyOtherServiceListsAllNodes(String name) {
        assertThat(services.text(name, "environment", "NAMESRV_ADDR")).isEqualTo("ns-1:9876;ns-2:9876;ns-3:9876");
    }

    @Test
    void theProxyLoadsTheAgentOfThisBuild() {
        YamlNode mount = services.items("proxy", "volumes").get(0);

        assertThat(Path.of(mount.text("source"))).isEqualTo(ApplicationBuild.agentJar());
        assertThat(services.text("proxy", "environment", "JAVA_OPT_EXT"))
                .contains("-javaagent:" + mount.text("target"));
    }

    @Test
    void portsArePublishedOnlyOnLoopback() {
        assertThat(services.map().keySet().stream()
                        .flatMap(name -> services.find(name.toString(), "ports").stream())
                        .flatMap(ports -> ports.items().stream())
                        .map(port -> port.text("host_ip")))
                .containsOnly("127.0.0.1");
    }
}
