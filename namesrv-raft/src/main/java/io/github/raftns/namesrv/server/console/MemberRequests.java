package io.github.raftns.namesrv.server.console;

import io.github.raftns.namesrv.server.http.Request;
import io.github.raftns.namesrv.server.http.RequestFailed;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.rpc.client.ConnectionCache;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.time.Futures;
import io.github.raftns.rpc.wire.NodeStatus;
import io.github.raftns.rpc.wire.StatusRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Sends the console's native requests to the remoting ports of the members, this node included. It keeps one connection
 * to each, until a request on it fails or the member closes it as idle. Any thread.
 */
public final class MemberRequests {
    /** The timeout applies to connecting, and again to the reply. A page waits this long for a leader that hangs. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final ConnectionCache connections;
    private final Member self;
    private final Supplier<Optional<Member>> leader;
    private final Supplier<List<Member>> members;
    private final SortedMap<String, String> fields;

    public MemberRequests(
            ConnectionCache connections,
            Member self,
            Supplier<Optional<Member>> leader,
            Supplier<List<Member>> members) {
        this(connections, self, leader, members, Collections.emptySortedMap());
    }

    private MemberRequests(
            ConnectionCache connections,
            Member self,
            Supplier<Optional<Member>> leader,
            Supplier<List<Member>> members,
            SortedMap<String, String> fields) {
        this.fields = fields;
        this.connections = connections;
        this.self = self;
        this.leader = leader;
        this.members = members;
    }

    /** Returns the requests for a reader of the console. Their replies name callers only if the reader may see them. */
    MemberRequests onBehalfOf(Request reader) {
        return reader.showsCallers()
                ? this
                : new MemberRequests(
                        connections, self, leader, members, new TreeMap<>(Map.of(ExtensionFields.HIDE_CALLERS, "1")));
    }

    /** Asks the leader, or this node if there is none or it fails. Fails with {@link RequestFailed} if both do. */
    CompletionStage<Answer> askLeader(int code, byte[] body) {
        OutgoingRequest request = OutgoingRequest.of(code, fields, EncodedBody.owning(body));
        Optional<Member> known = leader.get();
        if (known.isEmpty() || known.get().id().equals(self.id())) {
            return ask(self, known.isPresent(), request);
        }
        return ask(known.get(), true, request).exceptionallyCompose(failed -> ask(self, false, request));
    }

    /** Asks every member, and completes when each has answered or failed. */
    CompletionStage<Map<Member, CompletableFuture<Answer>>> askAll(int code, byte[] body) {
        return whenAll(askEach(code, body));
    }

    /** Asks every member, and returns only those that have answered or failed within the given time. */
    CompletionStage<Map<Member, CompletableFuture<Answer>>> askAll(int code, byte[] body, Duration time) {
        Map<Member, CompletableFuture<Answer>> asked = askEach(code, body);
        return whenAll(asked)
                .completeOnTimeout(asked, time.toMillis(), TimeUnit.MILLISECONDS)
                .thenApply(all -> {
                    Map<Member, CompletableFuture<Answer>> done = new LinkedHashMap<>(all);
                    done.values().removeIf(answer -> !answer.isDone());
                    return done;
                });
    }

    private Map<Member, CompletableFuture<Answer>> askEach(int code, byte[] body) {
        OutgoingRequest request = OutgoingRequest.of(code, fields, EncodedBody.owning(body));
        Map<Member, CompletableFuture<Answer>> asked = new LinkedHashMap<>();
        members.get().forEach(member -> asked.put(member, ask(member, false, request)));
        return asked;
    }

    private static CompletableFuture<Map<Member, CompletableFuture<Answer>>> whenAll(
            Map<Member, CompletableFuture<Answer>> asked) {
        return CompletableFuture.allOf(asked.values().toArray(CompletableFuture<?>[]::new))
                .handle((all, keptInItsFuture) -> asked);
    }

    /** Returns the statuses of the members that answer. */
    CompletionStage<List<NodeStatus>> statuses() {
        List<CompletableFuture<Optional<NodeStatus>>> asked =
                members.get().stream().map(this::status).toList();
        return CompletableFuture.allOf(asked.toArray(CompletableFuture<?>[]::new))
                .thenApply(all ->
                        asked.stream().flatMap(status -> status.join().stream()).toList());
    }

    /** Returns empty if the member does not answer, or if another node answers at its address. */
    private CompletableFuture<Optional<NodeStatus>> status(Member member) {
        EncodedBody withGroups = EncodedBody.owning(
                StatusRequest.newBuilder().setWithGroups(true).build().toByteArray());
        return ask(member, false, OutgoingRequest.of(RequestCode.NODE_STATUS, fields, withGroups))
                .thenApply(answer -> Optional.of(answer.parse(NodeStatus.parser()))
                        .filter(status -> status.getNodeId().equals(member.id().value())))
                .exceptionally(silent -> Optional.empty());
    }

    private CompletableFuture<Answer> ask(Member member, boolean isLeader, OutgoingRequest request) {
        return connections
                .call(member.remoting(), TIMEOUT, connection -> connection.send(request, TIMEOUT))
                .handle((reply, failure) -> {
                    if (failure == null && reply.isSuccess()) {
                        return new Answer(member, isLeader, reply.body());
                    }
                    if (failure == null && reply.code() == ResponseCode.REQUEST_CODE_NOT_SUPPORTED) {
                        throw RequestFailed.unavailable("node " + member.id() + " at " + member.remoting()
                                + " runs an older release, which does not know this request");
                    }
                    String why = failure == null
                            ? "answers with code " + reply.code() + ": " + reply.remark()
                            : "does not answer: " + Futures.cause(failure).getMessage();
                    throw RequestFailed.unavailable("node " + member.id() + " at " + member.remoting() + " " + why);
                });
    }
}
