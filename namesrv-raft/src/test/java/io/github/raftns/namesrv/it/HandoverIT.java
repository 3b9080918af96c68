package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks whom a stopping leader hands its leadership to. */
@Timeout(240)
class HandoverIT {
    /** In an idle cluster a dead follower has as many entries as the live ones. */
    @Test
    void aStoppingLeaderOfFiveHandsOverToALiveFollowerWhicheverOneIsDead(@TempDir Path directory) {
        try (Cluster cluster = Cluster.start(directory, 5, Map.of())) {
            Operator operator = new Operator(cluster);
            int leader = cluster.leader();
            for (int dead : cluster.others(leader)) {
                operator.run("leader", "transfer", Integer.toString(leader));
                cluster.stabilise();
                cluster.kill(dead);

                cluster.stopWithoutElection(leader);
                assertThat(cluster.leader()).isNotIn(leader, dead);

                cluster.start(dead);
                cluster.start(leader);
                cluster.stabilise();
            }
            cluster.verify();
        }
    }
}
