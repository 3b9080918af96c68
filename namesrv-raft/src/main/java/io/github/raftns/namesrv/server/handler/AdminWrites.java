package io.github.raftns.namesrv.server.handler;

import io.github.raftns.namesrv.broker.proposal.FinalOutcomes;
import io.github.raftns.namesrv.replication.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.request.OutcomeReply;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.admission.AdmissionControl;
import io.github.raftns.namesrv.request.admission.Permit;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.command.Write;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.WriteNumber;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits administrative writes to the leader, and replies once this node has applied them. {@code mqadmin} sends the
 * same command to every node in turn. The leader logs it only once ({@code AdminCommandProcessor}), and each node
 * builds its reply from the resulting state, so all replies agree.
 *
 * <p>If the outcome is unknown, the reply is {@code SYSTEM_BUSY} with a remark that says so. The sender may retry,
 * because all these commands are idempotent. The node itself retries only what {@code RetryPolicy} allows, since a
 * repeat could undo a write that came in between.
 *
 * <p>A write in a native client's session always gets its own log entry, even if it changes nothing, and its retries
 * get none. If this node already knows the result, it replies at once, with or without a leader. Any thread.
 */
final class AdminWrites {
    private static final Logger LOG = LoggerFactory.getLogger(AdminWrites.class);

    private final LeadershipWatch leadership;
    private final WriteSubmitter submitter;
    private final AdmissionControl admission;

    AdminWrites(LeadershipWatch leadership, WriteSubmitter submitter, AdmissionControl admission) {
        this.leadership = leadership;
        this.submitter = submitter;
        this.admission = admission;
    }

    /**
     * Submits a write, within the session that the request names, if any.
     *
     * @param success builds the reply to a successful write from a view that includes it
     */
    void write(RequestContext context, Write write, BiFunction<RouteView, Outcome, Response> success) {
        Optional<WriteNumber> number = context.writeNumber();
        if (number.isEmpty()) {
            submit(context, write, success);
            return;
        }
        SequencedWrite sequenced = new SequencedWrite(number.get(), write);
        Optional<Outcome> known = FinalOutcomes.find(context.view(), sequenced);
        if (known.isPresent()) {
            context.reply(answer(context, known.get(), success, OutcomeReply::nativeFailure));
        } else if (leadership.current().hasLeader()) {
            submit(context, sequenced, success, OutcomeReply::nativeFailure);
        } else {
            // A native client looks for the leader itself, and may know a node that can reach it.
            context.reply(OutcomeReply.nativeFailure(new Outcome.NotLeader("")));
        }
    }

    /**
     * Submits a command outside any session.
     *
     * @param success builds the reply to a successful command from a view that includes it
     */
    void submit(RequestContext context, Command command, BiFunction<RouteView, Outcome, Response> success) {
        submit(context, command, success, OutcomeReply::failure);
    }

    private void submit(
            RequestContext context,
            Command command,
            BiFunction<RouteView, Outcome, Response> success,
            Function<Outcome, Response> failure) {
        Optional<Permit> permit = admission.control(context.retainedBytes());
        if (permit.isEmpty()) {
            context.reply(OutcomeReply.overloaded());
            return;
        }
        context.releaseView();
        submitter
                .submit(
                        new LeaderRequest.Direct(command, context.requester()),
                        submitter.limits().adminTimeout())
                .thenAccept(outcome -> {
                    context.refreshView();
                    context.reply(answer(context, outcome, success, failure));
                })
                .whenComplete((done, fault) -> {
                    permit.get().close();
                    if (fault != null) {
                        LOG.error("event=administration-failed command={}", Printable.field(command), fault);
                        context.reply(failure.apply(new Outcome.Unknown("fault: " + fault)));
                    }
                });
    }

    private static Response answer(
            RequestContext context,
            Outcome outcome,
            BiFunction<RouteView, Outcome, Response> success,
            Function<Outcome, Response> failure) {
        return outcome.isSuccess() ? success.apply(context.view(), outcome) : failure.apply(outcome);
    }
}
