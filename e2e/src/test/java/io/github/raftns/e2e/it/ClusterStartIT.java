package io.github.raftns.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.process.Scripts;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the README's start command with real nodes. {@code ClusterScriptE2E} has the other commands of that script. */
@Timeout(600)
final class ClusterStartIT {
    private static final String CLUSTER = "local";

    @TempDir
    private Path scratch;

    @AfterEach
    void stopNodes() throws IOException, InterruptedException {
        assertThat(new Scripts(scratch).cluster(CLUSTER, "stop").code()).isZero();
    }

    @Test
    void theStartEndsWithALeaderAndTwoFollowers() throws IOException, InterruptedException {
        String port = Integer.toString(FreePorts.clusterBase(3));

        Scripts.Result started = new Scripts(scratch).cluster(CLUSTER, "start", "--port", port, "--wait", "100");

        assertThat(started.code()).as("%s", started).isZero();
        assertThat(started.out().lines().skip(2).limit(3).map(row -> row.split(" +", -1)[3]))
                .containsExactlyInAnyOrder("LEADER", "FOLLOWER", "FOLLOWER");
    }
}
