package io.github.raftns.namesrv.controller;

import io.github.raftns.namesrv.command.Base;
import io.github.raftns.namesrv.command.CloseSession;
import io.github.raftns.namesrv.command.Command;
import io.github.raftns.namesrv.command.DropTopics;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.command.SequencedWrite;
import io.github.raftns.namesrv.command.SessionRecord;
import io.github.raftns.namesrv.command.UnregisterBroker;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.WriteNumber;
import java.util.Optional;

/**
 * Commands whose fate no later entry can change, so that even a state that others have gone on from may tell it. They
 * come from every node a broker speaks with, and the first of them does it.
 *
 * <ul>
 *   <li>A goodbye to a registration that was here and is gone: an epoch never comes back.
 *   <li>A removal of topics judged at a revision that has passed: a revision never comes back.
 *   <li>A write in a session that has its result, or that can have none any more: results do not change, and neither a
 *       session nor its lowest sequence ever comes back.
 *   <li>The close of a session that was here and is gone.
 * </ul>
 */
public final class FinalOutcomes {
    private FinalOutcomes() {}

    /** Empty when the log must say. */
    public static Optional<Outcome> find(RouteView view, Command command) {
        if (command instanceof UnregisterBroker goodbye) {
            return goodbye(view, goodbye);
        }
        if (command instanceof SequencedWrite write) {
            return write(view, write.number());
        }
        if (command instanceof CloseSession close) {
            return isGone(view, close.session())
                    ? Optional.of(new Outcome.Unchanged(view.at().index()))
                    : Optional.empty();
        }
        return command instanceof DropTopics drop ? drop(view, drop) : Optional.empty();
    }

    private static Optional<Outcome> write(RouteView view, WriteNumber number) {
        SessionRecord session = view.session(number.session());
        if (session != null) {
            return session.resultOf(number);
        }
        return isGone(view, number.session()) ? Optional.of(SessionRecord.unknown(number.session())) : Optional.empty();
    }

    /** Not when this state has not come to its opening yet. */
    private static boolean isGone(RouteView view, SessionId session) {
        return session.index() <= view.at().index().value() && view.session(session) == null;
    }

    /** Judged only where this state has seen the registration that is meant. */
    private static Optional<Outcome> goodbye(RouteView view, UnregisterBroker goodbye) {
        if (goodbye.epoch().index() > view.at().index().value()) {
            return Optional.empty();
        }
        MemberRecord member =
                view.memberByAddress(goodbye.broker().name(), goodbye.broker().address());
        boolean stands = member != null && member.epoch().equals(goodbye.epoch());
        return stands
                ? Optional.empty()
                : Optional.of(new Outcome.Unchanged(view.at().index()));
    }

    private static Optional<Outcome> drop(RouteView view, DropTopics drop) {
        Base base = RegistrationDifference.base(view, drop.broker());
        boolean passed = drop.base().revision().compareTo(view.at().index()) <= 0
                && !drop.base().equals(base);
        return passed
                ? Optional.of(new Outcome.Refused(
                        Refusal.BASE_MOVED, drop.broker() + ": judged at " + drop.base() + ", now at " + base))
                : Optional.empty();
    }
}
