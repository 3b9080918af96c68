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
 * runs on the lifecycle's thread, with a survey that began after the command arrived.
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
    Optional<Founding> execute(Call call, Survey survey, Optional<RaftRuntime> runtime) {
        if (call.request().hasRecover()) {
            return recover(call, survey);
        }
        if (forwardToLeader(call, survey)) {
            return Optional.empty();
        }
        if (call.request().hasListMembers()) {
            answer(call, AdminReplies.now(AdminResult.DONE, ""), survey);
        } else if (survey.self().leads()) {
            answer(call, new MemberCommands(runtime.orElseThrow(), survey, call.request()).execute(), survey);
        } else {
            answer(call, AdminReplies.now(AdminResult.UNAVAILABLE, "the cluster has no leader now"), survey);
        }
        return Optional.empty();
    }

    /** Passes the call on if it is one for the leader and another node leads. Any thread may call this. */
    boolean forwardToLeader(Call call, Survey survey) {
        Optional<NodeReport> leader = survey.ownLeader()
                .or(() -> survey.leaders().stream().findFirst())
                .filter(found -> !found.equals(survey.self())
                        && call.mayForward()
                        && !call.request().hasRecover());
        leader.ifPresent(found -> forward(call, found, survey));
        return leader.isPresent();
    }

    private Optional<Founding> recover(Call call, Survey survey) {
        RecoveryPlanner planner = new RecoveryPlanner(survey, settings.listed());
        RecoveryPlanner.Result result = planner.plan(call.request().getRecover());
        if (!(result instanceof RecoveryPlanner.Confirmed confirmed)) {
            answer(call, CompletableFuture.completedFuture(((RecoveryPlanner.FinalReply) result).reply()), survey);
        } else if (confirmed.source().equals(survey.self())) {
            Optional<String> notSaved = saveState.get();
            if (notSaved.isPresent()) {
                String why =
                        "node " + survey.self().id() + " has the newest state, but cannot save it: " + notSaved.get()
                                + ". Repair its disk and repeat the command, or stop it and name it with --lost";
                answer(call, AdminReplies.now(AdminResult.REFUSED, why), survey);
                return Optional.empty();
            }
            AdminReply begun =
                    AdminReplies.of(
                                    AdminResult.PENDING,
                                    "recovering from node " + survey.self().id())
                            .toBuilder()
                            .setPlan(confirmed.plan())
                            .build();
            answer(call, CompletableFuture.completedFuture(begun), survey);
            return Optional.of(planner.founding(confirmed.history(), ids.get()));
        } else if (call.mayForward()) {
            forward(call, confirmed.source(), survey);
        } else {
            answer(
                    call,
                    AdminReplies.now(AdminResult.UNAVAILABLE, "the nodes disagree on who has the newest log"),
                    survey);
        }
        return Optional.empty();
    }

    private void forward(Call call, NodeReport target, Survey survey) {
        AdminReply silent = AdminReplies.of(AdminResult.UNAVAILABLE, "node " + target.id() + " did not answer");
        AdminRequest withoutToken = call.request().toBuilder().clearToken().build();
        answer(
                call,
                calls.administer(target.node().raft(), withoutToken).thenApply(reply -> reply.orElse(silent)),
                survey);
    }

    private void answer(Call call, CompletionStage<AdminReply> result, Survey survey) {
        ClusterSummary summary = AdminReplies.summary(survey, settings.listed());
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
