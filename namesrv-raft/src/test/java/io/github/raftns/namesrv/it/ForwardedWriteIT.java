package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.RequestCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a write through a follower does not wait for a Raft heartbeat. The follower replies once it has applied
 * the write, and Raft alone would tell it of the commit only with the next entry or heartbeat. Here no heartbeat comes,
 * so writes that waited would time out.
 */
@Timeout(120)
class ForwardedWriteIT {
    /** The timeouts of Raft messages follow from this. Without heartbeats, one that timed out is not sent again. */
    private static final Map<String, String> LONG_TIMEOUTS = Map.of("raft.electionTimeout", "5s");

    private static final int VERSION = 479;

    /** So many that the test would time out if each waited for the leader's quorum check, which comes every 2.5 s. */
    private static final int WRITES = 100;

    @TempDir
    Path directory;

    @Test
    void aSingleChangeThroughAFollowerDoesNotWaitForAHeartbeat() throws IOException {
        try (Cluster cluster = Cluster.start(directory, LONG_TIMEOUTS)) {
            int follower = cluster.stopHeartbeats();
            try (StockConnection connection =
                    new StockConnection(cluster.member(follower).remoting())) {
                for (int write = 0; write < WRITES; write++) {
                    String value = "v" + write;
                    TreeMap<String, String> item = new TreeMap<>(Map.of("namespace", "NS", "key", "k", "value", value));
                    IncomingResponse put = connection.ask(RequestCode.PUT_KV, VERSION, item, new byte[0]);

                    assertThat(put.code())
                            .as("write %d: %s", write, put.remark())
                            .isZero();
                    assertThat(connection
                                    .ask(RequestCode.GET_KV, VERSION, item, new byte[0])
                                    .extFields())
                            .containsEntry("value", value);
                }
            }
        }
    }
}
