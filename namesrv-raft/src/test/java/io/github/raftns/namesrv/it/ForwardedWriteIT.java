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
 * A change sent to a follower is answered once that follower shows it. Raft itself tells a follower that its last entry
 * is committed with the next entry or heartbeat, which here is half a second away.
 */
@Timeout(120)
class ForwardedWriteIT {

    private static final int VERSION = 479;
    private static final int WRITES = 21;

    @TempDir
    Path directory;

    @Test
    void aSingleChangeThroughAFollowerDoesNotWaitForAHeartbeat() throws IOException {
        try (Cluster cluster = Cluster.start(directory, Map.of())) {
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
