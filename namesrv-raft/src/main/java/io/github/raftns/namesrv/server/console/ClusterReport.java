package io.github.raftns.namesrv.server.console;

import io.github.raftns.namesrv.server.http.Request;
import io.github.raftns.namesrv.server.http.RequestFailed;
import io.github.raftns.namesrv.server.http.Response;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.ClusterSummary;
import io.github.raftns.rpc.wire.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Answers {@code /api/cluster} with the members and their statuses. Listing the members takes a place in the queue of
 * the operator's commands, so readers with the same rights share one answer, and a new one is begun at most once a
 * second.
 */
final class ClusterReport {
    private static final Duration SHARED_FOR = Duration.ofSeconds(1);

    private final Console.Node node;
    private CompletableFuture<Response> latest; // null before the first request
    private long begunNanos;

    record Page(ClusterSummary cluster, List<NodeStatus> statuses) {}

    ClusterReport(Console.Node node) {
        this.node = node;
    }

    CompletionStage<Response> get(Request request) {
        long now = node.clock().nanoTime();
        if (latest == null || (latest.isDone() && now - begunNanos >= SHARED_FOR.toNanos())) {
            CompletionStage<List<NodeStatus>> statuses = node.runtime()
                    .get()
                    .map(runtime -> runtime.members().onBehalfOf(request).statuses())
                    .orElseGet(() -> CompletableFuture.completedFuture(List.of()));
            latest = node.listMembers()
                    .get()
                    .thenCombineAsync(statuses, ClusterReport::response, request.executor())
                    .toCompletableFuture();
            begunNanos = now;
        }
        return latest;
    }

    private static Response response(AdminReply members, List<NodeStatus> statuses) {
        if (!members.hasCluster()) {
            throw RequestFailed.unavailable(members.getMessage());
        }
        return Response.json(new Page(members.getCluster(), statuses));
    }
}
