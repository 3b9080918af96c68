package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.proposal.RegistrationDifference;
import io.github.raftns.namesrv.replication.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.DropTopics;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the removal of the topics that a {@link TopicReconciler} has found to be surplus. Thread-safe. */
public final class TopicRemover {
    private static final Logger LOG = LoggerFactory.getLogger(TopicRemover.class);

    /** The most topics that one {@link DropTopics} log entry removes. That many of the longest names fit. */
    static final int DROP_MAX = 10_000;

    private final WriteSubmitter submitter;

    public TopicRemover(WriteSubmitter submitter) {
        this.submitter = submitter;
    }

    /**
     * Removes the topics and records that no former topics remain, unless the broker name has changed since the view.
     * The stage completes normally even if that is refused, since the broker's next table shows what is left to remove.
     */
    CompletionStage<Void> remove(RouteView view, PendingRegistration report, TopicSet surplus) {
        BrokerKey broker = report.broker().key();
        return surplus.isEmpty() && !view.group(broker.name()).row().hasFormerTopics()
                ? CompletableFuture.completedStage(null)
                : drop(report, RegistrationDifference.base(view, broker), surplus.names());
    }

    private CompletionStage<Void> drop(PendingRegistration report, Base base, List<TopicName> topics) {
        BrokerIdentity broker = report.broker();
        List<TopicName> first = topics.subList(0, Math.min(topics.size(), DROP_MAX));
        List<TopicName> rest = topics.subList(first.size(), topics.size());
        DropTopics command = new DropTopics(broker.key(), base, first, rest.isEmpty());
        return submitter
                .submit(
                        new LeaderRequest.Direct(command, report.arrival().requesterFor(broker)),
                        submitter.limits().adminTimeout())
                .thenCompose(outcome -> {
                    log(broker, first, topics.size(), outcome);
                    return outcome instanceof Outcome.Applied applied && !rest.isEmpty()
                            ? drop(report, new Base(base.epoch(), applied.index()), rest)
                            : CompletableFuture.completedStage(null);
                });
    }

    private static void log(BrokerIdentity broker, List<TopicName> sent, int all, Outcome outcome) {
        // The other nodes try the same, and only the first removal is applied.
        boolean lostRace = outcome instanceof Outcome.Refused refused && refused.reason() == Refusal.BASE_MOVED;
        if (outcome instanceof Outcome.Applied && !sent.isEmpty()) {
            LOG.info(
                    "event=topics-dropped broker={} topics={} of={} outcome={} first={}",
                    Printable.field(broker),
                    sent.size(),
                    all,
                    outcome,
                    Printable.quoted(sent.get(0).value()));
        } else if (!outcome.isSuccess() && !lostRace) {
            LOG.warn(
                    "event=topics-not-dropped broker={} topics={} outcome={}"
                            + " advice=\"it is tried again after the broker's next table\"",
                    Printable.field(broker),
                    all,
                    Printable.quoted(outcome.toString()));
        }
    }
}
