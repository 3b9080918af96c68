package io.github.raftns.namesrv.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.transport.EventLoops;
import io.github.raftns.rpc.wire.RoutesChanged;
import io.github.raftns.rpc.wire.WatchRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a follower notifies its watchers without waiting for a Raft heartbeat. Raft alone would tell it of a
 * commit only with the next entry or heartbeat. Here neither comes, so notifications that waited would time out.
 */
@Timeout(120)
class PromptWatchIT {
    /** The timeouts of Raft messages follow from this. Without heartbeats, one that timed out is not sent again. */
    private static final Map<String, String> LONG_TIMEOUTS = Map.of("raft.electionTimeout", "5s");

    /** So many that the test would time out if each waited for the leader's quorum check, which comes every 2.5 s. */
    private static final int CHANGES = 100;

    @TempDir
    Path directory;

    @Test
    void watchersOfAFollowerDoNotWaitForAHeartbeat() throws Exception {
        EventLoops loops = EventLoops.start("prompt-test", 1);
        try (Cluster cluster = Cluster.start(directory, LONG_TIMEOUTS);
                SystemTime time = new SystemTime("prompt-test-timer");
                RpcClient client = new RpcClient(loops, time, ClientLimits.defaults())) {
            int follower = cluster.stopHeartbeats();
            int leader = cluster.leader();
            AtomicLong notifiedIndex = watch(client, cluster.member(follower).remoting());

            for (int change = 0; change < CHANGES; change++) {
                long before = cluster.applied(leader);
                assertThat(cluster.broker("b-" + change)
                                .withTopics("Watched")
                                .register(leader)
                                .code())
                        .isZero();

                Cluster.await(Cluster.WAIT_LIMIT)
                        .alias("the notification of change " + change)
                        .until(() -> notifiedIndex.get() > before);
            }
        } finally {
            loops.close();
        }
    }

    /** Starts a watch. The result follows the log index of the latest notification that named a changed topic. */
    private static AtomicLong watch(RpcClient client, HostPort node) throws Exception {
        RpcConnection connection = client.connect(node, Cluster.WAIT_LIMIT).get();
        AtomicLong notifiedIndex = new AtomicLong();
        CompletableFuture<Void> started = new CompletableFuture<>();
        connection.answerBy(RequestCode.ROUTES_CHANGED, request -> {
            try {
                RoutesChanged notification =
                        RoutesChanged.parseFrom(request.body().buffer());
                if (notification.getChangesCount() > 0) {
                    notifiedIndex.set(notification.getIndex());
                }
            } catch (IOException unreadable) {
                return CompletableFuture.failedFuture(unreadable);
            }
            started.complete(null);
            return CompletableFuture.completedFuture(Response.ok());
        });
        EncodedBody watch = EncodedBody.owning(WatchRequest.newBuilder()
                .setWatch(1)
                .addTopics("Watched")
                .build()
                .toByteArray());
        connection
                .send(OutgoingRequest.of(RequestCode.WATCH, new TreeMap<>(), watch), Cluster.WAIT_LIMIT)
                .get();
        started.get();
        return notifiedIndex;
    }
}
