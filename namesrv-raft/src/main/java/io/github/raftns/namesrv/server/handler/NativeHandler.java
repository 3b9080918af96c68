package io.github.raftns.namesrv.server.handler;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.github.raftns.namesrv.replication.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.request.ClusterAdministration;
import io.github.raftns.namesrv.request.FailoverRequests;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.access.Privilege;
import io.github.raftns.namesrv.request.admission.AdmissionControl;
import io.github.raftns.namesrv.request.admission.Permit;
import io.github.raftns.namesrv.state.command.CloseSession;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.command.OpenSession;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.NativeRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.RequestText;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.WriteNumber;
import io.github.raftns.rpc.wire.BucketRequest;
import io.github.raftns.rpc.wire.CompareReply;
import io.github.raftns.rpc.wire.DigestRequest;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.RecountRequest;
import io.github.raftns.rpc.wire.SessionClose;
import io.github.raftns.rpc.wire.SessionOpened;
import io.github.raftns.rpc.wire.StatusRequest;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Handles the native requests for node status, state verification, sessions, watches, explanations, events, drains and
 * cluster commands, which only the raftns client sends. Reads are served locally. Marking the state, and opening or
 * closing a session, go through the Raft log. Status and digests are answered on the event loop, listings and recounts
 * on a worker.
 */
final class NativeHandler {
    private final ClusterAdministration admin;
    private final LeadershipWatch leadership;
    private final WriteSubmitter submitter;
    private final AdmissionControl admission;
    private final Duration sessionIdle;
    private final SessionShares sessionShares;
    private final NativeReplies replies;
    private final WorkerReplies workerReplies;
    private final WatchHandler watches;
    private final InspectionHandler inspection;
    private final DrainHandler drains;
    private final OuterAddressHandler outerAddresses;
    private final FailoverRequests failover;

    /** @param sessionIdle how long a session may stay unused before it can be evicted */
    NativeHandler(
            ClusterAdministration admin,
            LeadershipWatch leadership,
            WriteSubmitter submitter,
            AdmissionControl admission,
            Duration sessionIdle,
            SessionShares sessionShares,
            NativeReplies replies,
            WorkerReplies workerReplies,
            WatchHandler watches,
            InspectionHandler inspection,
            DrainHandler drains,
            OuterAddressHandler outerAddresses,
            FailoverRequests failover) {
        this.admin = admin;
        this.leadership = leadership;
        this.submitter = submitter;
        this.admission = admission;
        this.sessionIdle = sessionIdle;
        this.sessionShares = sessionShares;
        this.replies = replies;
        this.workerReplies = workerReplies;
        this.watches = watches;
        this.inspection = inspection;
        this.drains = drains;
        this.outerAddresses = outerAddresses;
        this.failover = failover;
    }

    void handle(RequestContext context, NativeRequest request) {
        if (request.code() == RequestCode.WATCH) {
            watch(context, request);
            return;
        }
        if (request.code() == RequestCode.NODE_STATUS) {
            status(context, request);
            return;
        }
        Optional<Permit> permit = isRecount(request.code()) ? admission.recount() : admission.nativeRequest();
        if (permit.isEmpty()) {
            context.reply(OutcomeReply.overloaded());
            return;
        }
        try {
            dispatch(context, request, permit.get());
        } catch (InvalidProtocolBufferException unreadable) {
            permit.get().close();
            context.reply(unreadable(request, unreadable));
        }
    }

    /**
     * Answers without a permit, because an overloaded node must still report its status. Only a request for the lost
     * brokers takes a permit and a worker, since those are read from the store.
     */
    private void status(RequestContext context, NativeRequest request) {
        try {
            StatusRequest asked = StatusRequest.parseFrom(request.body().buffer());
            if (asked.getOnlyLosses()) {
                admission
                        .nativeRequest()
                        .ifPresentOrElse(
                                permit -> onWorker(context, permit, () -> replies.losses(context.view())),
                                () -> context.reply(OutcomeReply.overloaded()));
            } else {
                context.reply(
                        ok(replies.status(context.view(), context.access().showsCallers(), asked.getWithGroups())));
            }
        } catch (InvalidProtocolBufferException unreadable) {
            context.reply(unreadable(request, unreadable));
        }
    }

    /**
     * Starts a watch without a native request's permit: when a node fails, its watchers all arrive at once, and the
     * watch manager has its own limit.
     */
    private void watch(RequestContext context, NativeRequest request) {
        try {
            watches.begin(context, request);
        } catch (InvalidProtocolBufferException unreadable) {
            context.reply(unreadable(request, unreadable));
        }
    }

    private static Response unreadable(NativeRequest request, InvalidProtocolBufferException why) {
        return Response.error(
                ResponseCode.SYSTEM_ERROR,
                "the body of " + RequestText.of(request.code()) + " is not readable: " + why.getMessage());
    }

    private static boolean isRecount(int code) {
        return code == RequestCode.RECOUNT || code == RequestCode.RECOUNT_BUCKET;
    }

    private void dispatch(RequestContext context, NativeRequest request, Permit permit)
            throws InvalidProtocolBufferException {
        switch (request.code()) {
            case RequestCode.DIGEST_AT -> {
                DigestRequest asked = DigestRequest.parseFrom(request.body().buffer());
                inline(context, permit, replies.digestAt(asked.getIndex()));
            }
            case RequestCode.BROKER_TABLE -> onWorker(context, permit, () -> replies.brokers(context.view()));
            case RequestCode.RECOUNT -> {
                RecountRequest asked = RecountRequest.parseFrom(request.body().buffer());
                onWorker(context, permit, () -> replies.recount(asked.getIndex()));
            }
            case RequestCode.RECOUNT_BUCKET -> {
                BucketRequest asked = BucketRequest.parseFrom(request.body().buffer());
                onWorker(context, permit, () -> replies.bucket(asked.getIndex(), asked.getBucket()));
            }
            case RequestCode.KV_NAMESPACES -> onWorker(context, permit, () -> replies.kvNamespaces(context.view()));
            case RequestCode.EXPLAIN_TOPIC -> inspection.explain(context, permit, request);
            case RequestCode.LIST_EVENTS -> inspection.listEvents(context, permit, request);
            case RequestCode.LIST_CLIENTS -> inspection.listClients(context, permit, request);
            case RequestCode.LIST_FAILED_LOOKUPS -> inspection.listFailedLookups(context, permit, request);
            case RequestCode.DRAIN_BROKER -> {
                permit.close(); // the write takes a permit of its own
                drains.handle(context, request);
            }
            case RequestCode.REPLACE_OUTER_ADDRESS -> {
                permit.close(); // the write takes a permit of its own
                outerAddresses.handle(context, request);
            }
            case RequestCode.ADMINISTER_CLUSTER -> administer(context, permit, request);
            case RequestCode.OPERATE_FAILOVER, RequestCode.ADMINISTER_FAILOVER -> failover(context, permit, request);
            case RequestCode.END_WATCH -> watches.end(context, permit, request);
            case RequestCode.COMPARE_STATE -> submit(context, permit, new CompareState(), NativeHandler::compareReply);
            case RequestCode.OPEN_SESSION -> openSession(context, permit);
            case RequestCode.CLOSE_SESSION -> {
                SessionId session = NativeFields.read(
                        SessionClose.parseFrom(request.body().buffer()).getSession(), SessionId::new);
                submit(context, permit, new CloseSession(session), outcome -> Response.ok());
            }
            default -> {
                permit.close();
                context.reply(FrameworkReplies.notSupported(request.code()));
            }
        }
    }

    /** Access control has checked only the request code, so this refuses a body whose kind needs another privilege. */
    private void failover(RequestContext context, Permit permit, NativeRequest request)
            throws InvalidProtocolBufferException {
        FailoverRequest asked = FailoverRequest.parseFrom(request.body().buffer());
        if (Privilege.of(asked.getKind()) != Privilege.of(request.code())) {
            throw new InvalidProtocolBufferException(
                    "it has the kind " + asked.getKind() + ", which needs another code");
        }
        context.releaseView();
        failover.handle(asked, context.requester()).thenAccept(reply -> inline(context, permit, reply));
    }

    private void openSession(RequestContext context, Permit permit) {
        String host = context.peer().host();
        Optional<Outcome> refusal = sessionShares.refusal(host);
        if (refusal.isPresent()) {
            permit.close();
            context.reply(OutcomeReply.nativeFailure(refusal.get()));
            return;
        }
        submit(context, permit, new OpenSession(), outcome -> {
            sessionShares.opened(host, new SessionId(index(outcome)));
            return sessionReply(outcome);
        });
    }

    private void administer(RequestContext context, Permit permit, NativeRequest request) {
        context.releaseView();
        admin.handle(
                        request.body().buffer(),
                        new ClusterAdministration.RequestOrigin(
                                context.access(),
                                context.peer().host(),
                                context.peer().remoteAddress()))
                .thenAccept(reply -> {
                    permit.close();
                    context.reply(Response.ok(EncodedBody.owning(reply)));
                });
    }

    private static void inline(RequestContext context, Permit permit, MessageLite reply) {
        permit.close();
        context.reply(ok(reply));
    }

    private void onWorker(RequestContext context, Permit permit, Supplier<MessageLite> work) {
        workerReplies.answer(
                context, permit, () -> EncodedBody.owning(work.get().toByteArray()));
    }

    /** Submits a command to the log. Without a leader it fails at once, since native clients find one themselves. */
    private void submit(RequestContext context, Permit permit, Command command, Function<Outcome, Response> success) {
        if (!leadership.current().hasLeader()) {
            permit.close();
            context.reply(OutcomeReply.nativeFailure(new Outcome.NotLeader("")));
            return;
        }
        context.releaseView();
        submitter
                .submit(new LeaderRequest.Direct(command), submitter.limits().nativeTimeout())
                .whenComplete((outcome, fault) -> {
                    permit.close();
                    context.reply(outcome.isSuccess() ? success.apply(outcome) : OutcomeReply.nativeFailure(outcome));
                });
    }

    private static Response compareReply(Outcome outcome) {
        return ok(CompareReply.newBuilder().setIndex(index(outcome)).build());
    }

    private Response sessionReply(Outcome outcome) {
        return ok(SessionOpened.newBuilder()
                .setSession(index(outcome))
                .setWindow(WriteNumber.WINDOW)
                .setIdleMillis(sessionIdle.toMillis())
                .build());
    }

    /** Returns the index of the command's log entry. These commands always create one. */
    private static long index(Outcome outcome) {
        return ((Outcome.Applied) outcome).index().value();
    }

    private static Response ok(MessageLite reply) {
        return Response.ok(EncodedBody.owning(reply.toByteArray()));
    }
}
