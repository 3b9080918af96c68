package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a leader transfers its leadership before it stops. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StopIT {
    @AutoClose
    private Cluster cluster;

    @BeforeAll
    void start(@TempDir Path directory) {
        cluster = Cluster.start(directory, Map.of());
    }

    @Test
    void theLeadershipHasMovedWhenTheLeaderIsGone() {
        int old = cluster.leader();
        long term = cluster.readiness(old).term();

        cluster.stop(old);

        // at this moment, and not after the followers have waited for a silent leader
        assertThat(cluster.others(old))
                .anySatisfy(node -> assertThat(cluster.readiness(node).term()).isGreaterThan(term));
        assertThat(cluster.leaderOtherThan(old)).isIn(cluster.others(old));
        cluster.start(old);
        cluster.stabilise();
        cluster.healAndVerify();
    }
}
