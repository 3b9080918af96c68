package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.state.command.Arrival;
import io.github.raftns.namesrv.state.command.BrokerProcess;
import io.github.raftns.namesrv.state.command.MemberRecord;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Registration;

/**
 * Decides whether a registration comes from a new process of its broker, as far as the state and the registration show
 * it. A new process starts afresh: it gets a new epoch, and a new master ends the wipe, the deletions and the topics of
 * its predecessor. Stateless.
 */
final class NewProcessRule {
    /** What the state and the registration show. */
    enum Result {
        SAME,
        NEW,
        /** There is a sign of a restart. It is one unless an older connection of the broker still answers. */
        SUSPECTED,
        /** There is no sign here, but liveness may have seen the broker's address stop answering. */
        POSSIBLE
    }

    private NewProcessRule() {}

    static Result of(RouteView view, Registration registration, Arrival arrival) {
        MemberRecord holder = view.member(registration.broker().key());
        if (holder == null || !holder.identity().equals(registration.broker())) {
            return ofNewHolder(view, registration, arrival);
        }
        DataVersion stored = holder.dataVersion();
        DataVersion reported = registration.table().version();
        if (arrival.nativeBroker()) {
            // The raftns client stamps all tables of one registration with the time at which that began.
            boolean later = !stored.equals(DataVersion.INITIAL) && reported.timestamp() > stored.timestamp();
            return later ? Result.NEW : Result.SAME;
        }
        if (!arrival.newConnection()) {
            return Result.SAME;
        }
        return stored.isNewerThan(reported) ? Result.SUSPECTED : Result.POSSIBLE;
    }

    /** The broker gets a new epoch in any case, so it matters only for a master whose predecessor left something. */
    private static Result ofNewHolder(RouteView view, Registration registration, Arrival arrival) {
        BrokerIdentity broker = registration.broker();
        GroupView group = view.group(broker.name());
        if (group == null || !broker.id().isMaster()) {
            return Result.SAME;
        }
        if (!group.isWiped()
                && group.tombstoneCount() == 0
                && !group.row().hasFormerTopics()
                && !lacksTopics(view, registration)) {
            return Result.SAME;
        }
        boolean takesOver = group.members().containsKey(broker.id()) || group.memberByAddress(broker.address()) != null;
        if (takesOver || group.row().masterUnregistered()) {
            return Result.NEW;
        }
        return arrival.newConnection() ? Result.SUSPECTED : Result.SAME; // the master has expired
    }

    /** Returns what the log entry of a new process says. */
    static BrokerProcess newProcess(RouteView view, Registration registration) {
        return registration.broker().id().isMaster() && lacksTopics(view, registration)
                ? BrokerProcess.NEW_LACKING_TOPICS
                : BrokerProcess.NEW;
    }

    private static boolean lacksTopics(RouteView view, Registration registration) {
        return !view.hasOnly(registration.broker().name(), registration.table());
    }
}
