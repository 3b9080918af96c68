package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.CloseSession;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.DropTopics;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.SessionRecord;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.WriteNumber;
import java.util.Optional;

/**
 * Finds the outcome of a command when no later log entry can change it, so that even a stale view may answer. Such
 * commands arrive through every node that a broker or client talks to, and only the first needs a log entry.
 *
 * <ul>
 *   <li>An unregister of a registration that existed and is gone: an epoch is never reused. If it must leave an
 *       {@code UnregisterRecord}, an unregister must also have been recorded since that registration began.
 *   <li>A removal of topics that was computed at an older revision: revisions only grow.
 *   <li>A session write that has a result or can no longer get one: results never change, a closed session never
 *       returns, and its lowest sequence only grows.
 *   <li>The close of a session that existed and is gone.
 * </ul>
 */
public final class FinalOutcomes {
    private FinalOutcomes() {}

    /** Returns empty when the command must go through the log. */
    public static Optional<Outcome> find(RouteView view, Command command) {
        return switch (command) {
            case UnregisterBroker unregister -> unregister(view, unregister);
            case SequencedWrite write -> write(view, write.number());
            case CloseSession close
            when isGone(view, close.session()) ->
                Optional.of(new Outcome.Unchanged(view.at().index()));
            case DropTopics drop -> drop(view, drop);
            default -> Optional.empty();
        };
    }

    private static Optional<Outcome> write(RouteView view, WriteNumber number) {
        SessionRecord session = view.session(number.session());
        if (session != null) {
            return session.resultOf(number);
        }
        return isGone(view, number.session()) ? Optional.of(SessionRecord.unknown(number.session())) : Optional.empty();
    }

    /** A session whose opening entry this view has not reached is not gone. */
    private static boolean isGone(RouteView view, SessionId session) {
        return session.index() <= view.at().index().value() && view.session(session) == null;
    }

    /** Answers only if this view has reached the entry that created the registration. */
    private static Optional<Outcome> unregister(RouteView view, UnregisterBroker unregister) {
        if (unregister.epoch().beganAfter(view.at().index()) || needsRecord(view, unregister)) {
            return Optional.empty();
        }
        ReplicaRecord replica = view.replicaByAddress(
                unregister.broker().name(), unregister.broker().address());
        boolean stillRegistered = replica != null && replica.epoch().equals(unregister.epoch());
        return stillRegistered
                ? Optional.empty()
                : Optional.of(new Outcome.Unchanged(view.at().index()));
    }

    private static boolean needsRecord(RouteView view, UnregisterBroker unregister) {
        return unregister.recorded()
                && (unregister.timestamp() != null
                        || unregister.epoch().equals(Epoch.NONE)
                        || view.lastUnregister(unregister.broker()).value()
                                < unregister.epoch().index());
    }

    private static Optional<Outcome> drop(RouteView view, DropTopics drop) {
        Base base = RegistrationDifference.base(view, drop.broker());
        boolean outdated = drop.base().revision().compareTo(view.at().index()) <= 0
                && !drop.base().equals(base);
        return outdated
                ? Optional.of(new Outcome.Refused(
                        Refusal.BASE_MOVED, drop.broker() + ": judged at " + drop.base() + ", now at " + base))
                : Optional.empty();
    }
}
