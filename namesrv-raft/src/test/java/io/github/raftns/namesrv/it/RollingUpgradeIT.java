package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.Membership;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Upgrades a cluster node by node to a feature level that exists only in this test. */
@Timeout(180)
class RollingUpgradeIT {
    private static final int OLD = Membership.NEWEST_FEATURE_LEVEL;
    private static final int NEW = OLD + 1;

    @Test
    void theLevelRisesOnlyWhenAllSupportItAndThenShutsOlderReleasesOut(@TempDir Path directory) throws IOException {
        try (Cluster cluster = Cluster.start(directory, Map.of())) {
            Operator operator = new Operator(cluster);
            Items items = new Items(cluster, "upgrade");
            restart(cluster, 1, NEW);
            restart(cluster, 2, NEW);
            items.put(1, "mixed");
            assertThat(operator.run("upgrade", "status")).contains("upgrade the other members first");
            assertThat(operator.fail("upgrade", "finalize")).contains("the members [3]");

            restart(cluster, 3, NEW);
            assertThat(operator.run("upgrade", "status")).contains("finalizing is due");
            items.put(3, "all-new");
            restart(cluster, 3, OLD);
            items.assertAllOn(3);
            assertThat(operator.members().getFeatureLevel()).isEqualTo(OLD);

            restart(cluster, 3, NEW);
            operator.run("upgrade", "finalize");
            assertThat(operator.members().getFeatureLevel()).isEqualTo(NEW);
            items.put(2, "finalized");
            items.healAndVerify();

            cluster.stop(3);
            cluster.start(3, OLD);
            assertThat(cluster.awaitRefusal(3)).contains("feature level " + NEW, "upgrade this node");
            cluster.start(3, NEW);
            items.healAndVerify();
            assertThat(cluster.disk(3).setAside()).isEmpty();
        }
    }

    private static void restart(Cluster cluster, int node, int featureLevel) {
        cluster.stop(node);
        cluster.start(node, featureLevel);
        cluster.stabilise();
    }
}
