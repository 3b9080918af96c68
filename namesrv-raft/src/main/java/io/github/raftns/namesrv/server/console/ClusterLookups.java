package io.github.raftns.namesrv.server.console;

import io.github.raftns.namesrv.server.http.Response;
import io.github.raftns.rpc.inspect.FailedLookupLists;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.wire.FailedLookupList;
import io.github.raftns.rpc.wire.FailedLookupQuery;
import io.github.raftns.rpc.wire.MissingNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Answers {@code /api/lookups} with the failed lookups of all members, and names the members that give no list. */
final class ClusterLookups {
    private ClusterLookups() {}

    static CompletionStage<Response> get(MemberRequests members, String search, int limit, Executor executor) {
        FailedLookupQuery query = FailedLookupQuery.newBuilder()
                .setSearch(search)
                .setSuggestions(limit)
                .build();
        return members.askAll(RequestCode.LIST_FAILED_LOOKUPS, query.toByteArray())
                .thenApplyAsync(
                        answers -> {
                            List<MissingNode> missing = new ArrayList<>();
                            Map<String, FailedLookupList> lists =
                                    ClusterClients.lists(answers, FailedLookupList.parser(), missing);
                            return Response.json(FailedLookupLists.merge(lists, missing, limit));
                        },
                        executor);
    }
}
