package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.RequestCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A change sent to a follower is answered once that follower shows it. Raft itself tells a follower that its last entry
 * is committed with the next entry or heartbeat, which here is half a second away.
 */
@Timeout(120)
class ForwardedWriteIT {
    private static final Map<String, String> SLOW_HEARTBEATS = Map.of("raft.electionTimeout", "5s");
    private static final int VERSION = 479;
    private static final int WRITES = 21;
    /** Two more hops and a read index; waiting for heartbeats makes a hundred of it. */
    private static final int TIMES = 30;

    @TempDir
    Path directory;

    @Test
    void aSingleChangeThroughAFollowerDoesNotWaitForAHeartbeat() throws IOException {
        try (Cluster cluster = Cluster.start(directory, SLOW_HEARTBEATS)) {
            long atLeader = medianNanos(cluster, cluster.leader());
            long atFollower = medianNanos(cluster, cluster.followers().get(0));

            assertThat(atFollower)
                    .as("median of %d changes in ns; through the leader %d", WRITES, atLeader)
                    .isLessThan(TIMES * atLeader);
        }
    }

    private static long medianNanos(Cluster cluster, int node) throws IOException {
        long[] took = new long[WRITES];
        try (StockConnection connection =
                new StockConnection(cluster.member(node).remoting())) {
            for (int write = 0; write < WRITES; write++) {
                TreeMap<String, String> fields =
                        new TreeMap<>(Map.of("namespace", "NS", "key", "k" + node, "value", "v" + write));
                long begun = System.nanoTime();
                assertThat(connection
                                .ask(RequestCode.PUT_KV, VERSION, fields, new byte[0])
                                .code())
                        .isZero();
                took[write] = System.nanoTime() - begun;
            }
        }
        Arrays.sort(took);
        return took[WRITES / 2];
    }
}
