package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class StrictReadinessIT {
    @Test
    void aRestartedNodeWithoutALeaderServesButHoldsUpARollout(@TempDir Path directory) {
        try (Cluster cluster = Cluster.start(directory, 2, Map.of("raft.maxStaleness", "2s"))) {
            Cluster.await(Cluster.WAIT_LIMIT)
                    .until(() -> Files.exists(cluster.dataDirectory(1).resolve("leader-contact")));
            cluster.numbers().forEach(cluster::kill);

            cluster.start(1);
            cluster.awaitReady(1);
            assertThat(cluster.httpStatus(1, "/readyz")).isEqualTo(200);
            assertThat(cluster.httpStatus(1, "/readyz?strict")).isEqualTo(503);
            assertThat(cluster.page(1, "/readyz?strict")).contains("has not caught up with a leader since its start");

            cluster.start(2);
            Cluster.await(Cluster.WAIT_LIMIT).until(() -> cluster.httpStatus(1, "/readyz?strict") == 200);
        }
    }
}
