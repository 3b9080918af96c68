package io.github.raftns.namesrv.server.console;

import com.google.protobuf.Parser;
import io.github.raftns.namesrv.server.http.RequestFailed;
import io.github.raftns.namesrv.server.http.Response;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.rpc.inspect.AvoidedBrokers;
import io.github.raftns.rpc.inspect.ClientLists;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.time.Futures;
import io.github.raftns.rpc.wire.ClientList;
import io.github.raftns.rpc.wire.ClientQuery;
import io.github.raftns.rpc.wire.MissingNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Answers {@code /api/clients} with the clients of all members, and names the members that give no list. */
final class ClusterClients {
    /** The wait is short, because a member that hangs must not hold up the pages that explain an outage. */
    private static final Duration BROKER_LISTS_WAIT = Duration.ofMillis(300);

    private ClusterClients() {}

    static CompletionStage<Response> get(MemberRequests members, ClientQuery query, Executor executor) {
        return members.askAll(RequestCode.LIST_CLIENTS, query.toByteArray())
                .thenApplyAsync(answers -> response(answers, query.getLimit()), executor);
    }

    /** Returns the lists that {@link AvoidedBrokers} needs, of the members that give one. */
    static CompletionStage<Collection<ClientList>> brokerLists(MemberRequests members, Executor executor) {
        return members.askAll(RequestCode.LIST_CLIENTS, AvoidedBrokers.QUERY.toByteArray(), BROKER_LISTS_WAIT)
                .thenApplyAsync(
                        answers -> lists(answers, ClientList.parser(), new ArrayList<>())
                                .values(),
                        executor);
    }

    private static Response response(Map<Member, CompletableFuture<Answer>> answers, int limit) {
        List<MissingNode> missing = new ArrayList<>();
        Map<String, ClientList> lists = lists(answers, ClientList.parser(), missing);
        return Response.json(ClientLists.merge(lists, missing, limit));
    }

    /** @param missing receives the members that return no list */
    static <T> Map<String, T> lists(
            Map<Member, CompletableFuture<Answer>> answers, Parser<T> parser, List<MissingNode> missing) {
        Map<String, T> lists = new LinkedHashMap<>();
        answers.forEach((member, answer) -> {
            try {
                lists.put(member.id().value(), answer.join().parse(parser));
            } catch (CompletionException | RequestFailed failure) {
                missing.add(MissingNode.newBuilder()
                        .setNodeId(member.id().value())
                        .setAddress(member.remoting().toString())
                        .setProblem(Futures.cause(failure).getMessage())
                        .build());
            }
        });
        return lists;
    }
}
