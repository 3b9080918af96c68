package io.github.raftns.namesrv.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.namesrv.testing.ClusterKeys;
import io.github.raftns.testkit.FreePorts;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag(Group.SLOW)
class CdsTrainingRunIT {
    @Test
    @Timeout(90)
    void aBrokerComesToBothNodesAndNothingIsLeftRunning(@TempDir Path directory) throws Exception {
        List<Integer> ports = FreePorts.take(6);

        CdsTrainingRun.run(configurations(directory, ports));

        for (int port : ports) {
            PortCheck.probe("port", "127.0.0.1", port); // throws when somebody listens
        }
        for (int node = 1; node <= 2; node++) {
            assertThat(directory.resolve("data-" + node)).isNotEmptyDirectory();
        }
    }

    @Test
    @Timeout(30) // less than a node that never serves is waited for
    void aPortThatIsTakenEndsItAtOnce(@TempDir Path directory) throws Exception {
        List<Integer> ports = FreePorts.take(6);
        try (ServerSocket taken = new ServerSocket(ports.get(1), 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> CdsTrainingRun.run(configurations(directory, ports)))
                    .hasStackTraceContaining(Integer.toString(taken.getLocalPort()));
        }
    }

    private static List<Path> configurations(Path directory, List<Integer> ports) throws IOException {
        ClusterKeys.writeInto(directory);
        List<Path> files = new ArrayList<>();
        for (int node = 1; node <= 2; node++) {
            files.add(Files.writeString(directory.resolve(node + ".properties"), """
                    bindAddress=127.0.0.1
                    listenPort=%d
                    raft.clusterId=00000000-0000-0000-0000-000000000001
                    raft.nodeId=%d
                    raft.peers=1=127.0.0.1:%d:%d,2=127.0.0.1:%d:%d
                    raft.profile=fast
                    raft.dataDir=%s
                    raft.httpPort=%d
                    """.formatted(
                            ports.get(node - 1),
                            node,
                            ports.get(0),
                            ports.get(2),
                            ports.get(1),
                            ports.get(3),
                            directory.resolve("data-" + node),
                            ports.get(3 + node))));
        }
        return files;
    }
}
