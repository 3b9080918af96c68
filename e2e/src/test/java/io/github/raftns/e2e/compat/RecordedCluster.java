package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Freshness;
import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.namesrv.testing.ZippedDirectory;
import java.io.IOException;
import java.util.Map;

/** Runs three nodes on the data directories that a release recorded. The README in {@code format-1} lists their state. */
final class RecordedCluster {
    private static final int ITEMS = 27;

    private RecordedCluster() {}

    /**
     * Returns the nodes stopped, and set to start with this class path.
     *
     * @param recording the folder among the test resources of the node's module
     */
    static RaftnsCluster prepare(Lab lab, String recording, String clusterId, String classPath)
            throws IOException, InterruptedException {
        Map<String, String> settings = Map.of("raft.clusterId", clusterId);
        RaftnsCluster cluster = RaftnsCluster.startRelease(lab, 3, new ReadyzLeaderLookup(), settings, classPath);
        for (RaftnsNode node : cluster.nodes()) {
            Lifecycle.wipe(node);
            ZippedDirectory.unpack(recording + "/cluster-node-" + node.id(), node.dataDirectory());
        }
        return cluster;
    }

    static void assertServed(RaftnsCluster cluster) throws IOException {
        for (RaftnsNode node : cluster.nodes()) {
            try (NameServerClient client =
                    NameServerClient.connect(node.address().toString())) {
                assertThat(client.with(Freshness.linearizable()).kv("golden").value())
                        .hasSize(ITEMS)
                        .containsEntry("changed", "after")
                        .containsEntry("tail-4", "value-4");
            }
            assertThat(RawClient.route(node.address(), "Shared", WAIT_LIMIT).body())
                    .contains("127.9.0.1:9896", "127.9.0.2:9896", "127.9.0.3:9896", "127.9.0.4:9896")
                    .contains("\"brokerName\":\"broker-b\",\"perm\":4");
        }
    }
}
