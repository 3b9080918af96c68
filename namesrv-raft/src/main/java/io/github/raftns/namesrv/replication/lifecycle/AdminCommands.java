package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.rpc.wire.AdminResult;
import io.github.raftns.rpc.wire.ClusterSummary;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Routes each command of the operator to the node that can carry it out: the leader, or the source of a recovery. It
 * runs on the lifecycle's thread, with the reports of a round that began after the command arrived.
 */
final class AdminCommands {
    private final LifecycleSettings settings;
    private final PeerCalls calls;
    private final Supplier<UUID> ids;
    private final Supplier<Optional<String>> saveState;

    /** Holds one command and the future for its reply. */
    record Call(AdminRequest request, boolean mayForward, CompletableFuture<AdminReply> reply) {}

    /** @param saveState saves a state that is only in memory, and returns why that failed */
    AdminCommands(
            LifecycleSettings settings, PeerCalls calls, Supplier<UUID> ids, Supplier<Optional<String>> saveState) {
        this.settings = settings;
        this.calls = calls;
        this.ids = ids;
        this.saveState = saveState;
    }

    /** Answers the call, now or later, and returns the history that this node must found for it. */
    Optional<Founding> execute(Call call, MemberReports reports, Optional<RaftRuntime> runtime) {
        if (call.request().hasRecover()) {
            return recover(call, reports);
        }
        if (forwardToLeader(call, reports)) {
            return Optional.empty();
        }
        if (call.request().hasListMembers()) {
            answer(call, AdminReplies.now(AdminResult.DONE, ""), reports);
        } else if (reports.self().leads()) {
            answer(call, new MemberCommands(runtime.orElseThrow(), reports, call.request()).execute(), reports);
        } else {
            answer(call, AdminReplies.now(AdminResult.UNAVAILABLE, "the cluster has no leader now"), reports);
        }
        return Optional.empty();
    }

    /** Passes the call on if it is one for the leader and another node leads. Any thread may call this. */
    boolean forwardToLeader(Call call, MemberReports reports) {
        Optional<NodeReport> leader = reports.ownLeader()
                .or(() -> reports.leaders().stream().findFirst())
                .filter(found -> !found.equals(reports.self())
                        && call.mayForward()
                        && !call.request().hasRecover());
        leader.ifPresent(found -> forward(call, found, reports));
        return leader.isPresent();
    }

    private Optional<Founding> recover(Call call, MemberReports reports) {
        RecoveryPlanner planner = new RecoveryPlanner(reports, settings.listed());
        RecoveryPlanner.Result result = planner.plan(call.request().getRecover());
        if (!(result instanceof RecoveryPlanner.Confirmed confirmed)) {
            answer(call, CompletableFuture.completedFuture(((RecoveryPlanner.FinalReply) result).reply()), reports);
        } else if (confirmed.source().equals(reports.self())) {
            Optional<String> notSaved = saveState.get();
            if (notSaved.isPresent()) {
                String why =
                        "node " + reports.self().id() + " has the newest state, but cannot save it: " + notSaved.get()
                                + ". Repair its disk and repeat the command, or stop it and name it with --lost";
                answer(call, AdminReplies.now(AdminResult.REFUSED, why), reports);
                return Optional.empty();
            }
            AdminReply begun =
                    AdminReplies.of(
                                    AdminResult.PENDING,
                                    "recovering from node " + reports.self().id())
                            .toBuilder()
                            .setPlan(confirmed.plan())
                            .build();
            answer(call, CompletableFuture.completedFuture(begun), reports);
            return Optional.of(planner.founding(confirmed.history(), ids.get()));
        } else if (call.mayForward()) {
            forward(call, confirmed.source(), reports);
        } else {
            answer(
                    call,
                    AdminReplies.now(AdminResult.UNAVAILABLE, "the nodes disagree on who has the newest log"),
                    reports);
        }
        return Optional.empty();
    }

    private void forward(Call call, NodeReport target, MemberReports reports) {
        AdminReply silent = AdminReplies.of(AdminResult.UNAVAILABLE, "node " + target.id() + " did not answer");
        AdminRequest withoutToken = call.request().toBuilder().clearToken().build();
        answer(
                call,
                calls.administer(target.node().raft(), withoutToken).thenApply(reply -> reply.orElse(silent)),
                reports);
    }

    private void answer(Call call, CompletionStage<AdminReply> result, MemberReports reports) {
        ClusterSummary summary = AdminReplies.summary(reports, settings.listed());
        result.whenComplete((reply, failure) -> {
            if (failure != null) {
                call.reply().completeExceptionally(failure);
            } else {
                call.reply()
                        .complete(
                                reply.hasCluster()
                                        ? reply
                                        : reply.toBuilder().setCluster(summary).build());
            }
        });
    }
}
