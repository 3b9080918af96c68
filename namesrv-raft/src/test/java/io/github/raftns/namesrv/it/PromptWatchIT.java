package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.rpc.wire.WatchRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Watchers of a follower hear of a change about as soon as those of the leader. Raft itself tells a follower that its
 * last entry is committed with the next entry or heartbeat, which here is half a second away.
 */
@Timeout(120)
class PromptWatchIT {
    private static final Map<String, String> SLOW_HEARTBEATS = Map.of("raft.electionTimeout", "5s");
    private static final int CHANGES = 21;
    /** Waiting for heartbeats makes a hundred of it. */
    private static final int TIMES = 20;

    @TempDir
    Path directory;

    @Test
    void watchersOfAFollowerDoNotWaitForAHeartbeat() throws Exception {
        EventLoops loops = EventLoops.start("prompt-test", 1);
        try (Cluster cluster = Cluster.start(directory, SLOW_HEARTBEATS);
                SystemTime time = new SystemTime("prompt-test-timer");
                RpcClient client = new RpcClient(loops, time, ClientLimits.defaults())) {
            int leader = cluster.leader();
            long atLeader = medianNanos(cluster, client, leader, leader);
            long atFollower =
                    medianNanos(cluster, client, leader, cluster.followers().get(0));

            assertThat(atFollower)
                    .as("median of %d changes in ns; at the leader %d", CHANGES, atLeader)
                    .isLessThan(TIMES * atLeader);
        } finally {
            loops.close();
        }
    }

    /** From a registration with the leader until a watcher of the node hears of it. */
    private static long medianNanos(Cluster cluster, RpcClient client, int leader, int watched) throws Exception {
        RpcConnection connection = client.connect(cluster.member(watched).remoting(), Cluster.PATIENCE)
                .get();
        BlockingQueue<Long> heard = new LinkedBlockingQueue<>();
        connection.answerBy(RequestCode.ROUTES_CHANGED, request -> {
            heard.add(cluster.nanoTime());
            return CompletableFuture.completedFuture(Response.ok());
        });
        EncodedBody watch = EncodedBody.owning(WatchRequest.newBuilder()
                .setWatch(1)
                .addTopics("Watched")
                .build()
                .toByteArray());
        connection
                .send(OutgoingRequest.of(RequestCode.WATCH, new TreeMap<>(), watch), Cluster.PATIENCE)
                .get();
        heard.take();
        long[] took = new long[CHANGES];
        for (int change = 0; change < CHANGES; change++) {
            heard.clear(); // beats
            long begun = cluster.nanoTime();
            register(cluster, leader, change, watched);
            took[change] = heard.take() - begun;
        }
        connection.close();
        Arrays.sort(took);
        return took[CHANGES / 2];
    }

    /** One more broker has the topic. */
    private static void register(Cluster cluster, int node, int change, int watched) throws IOException {
        Broker broker = cluster.broker("b-" + watched + "-" + change).holds("Watched");
        assertThat(broker.register(node).code()).isZero();
    }
}
