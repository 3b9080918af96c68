package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;

/**
 * Checks that a command takes effect only on the registration, in the term and on the state for which it was decided.
 */
final class StaleCommandInvariant implements Invariant {
    @Override
    public void committed(CommittedEntry entry) {
        if (!entry.outcome().isSuccess()) {
            return;
        }
        Command command = entry.command();
        RouteView before = entry.before();
        if (command instanceof ExpireBroker eviction) {
            eviction(entry, eviction.broker(), eviction.epoch(), eviction.term());
        } else if (command instanceof FenceBroker eviction) {
            eviction(entry, eviction.broker(), eviction.epoch(), eviction.term());
        } else if (command instanceof UnfenceBroker eviction) {
            eviction(entry, eviction.broker(), eviction.epoch(), eviction.term());
        } else if (command instanceof UnregisterBroker unregistration) {
            entry.unregistered()
                    .filter(replica -> unregistration.timestamp() == null
                            || unregistration.timestamp()
                                    < replica.dataVersion().timestamp())
                    .ifPresent(replica -> epoch(entry, replica, unregistration.epoch()));
        } else if (command instanceof RegisterBroker registration && registration.base() != null) {
            Base found = base(before, registration.registration().broker().key());
            if (!registration.base().equals(found)) {
                throw new Violation(
                        "a delta applies only to its base state",
                        command + " was judged at another state than " + found);
            }
        }
    }

    private static void eviction(CommittedEntry entry, BrokerKey broker, Epoch judged, Term term) {
        if (!term.equals(entry.term())) {
            throw new Violation(
                    "an eviction applies only in its term", entry.command() + " took effect in term " + entry.term());
        }
        epoch(entry, entry.before().replica(broker), judged);
    }

    private static void epoch(CommittedEntry entry, ReplicaRecord hit, Epoch judged) {
        if (!hit.epoch().equals(judged)) {
            throw new Violation("a command applies only to its epoch", entry.command() + " took effect on " + hit);
        }
    }

    /** Returns the base against which a command on this broker is checked in that state. */
    static Base base(RouteView view, BrokerKey broker) {
        GroupView group = view.group(broker.name());
        ReplicaRecord holder = view.replica(broker);
        return new Base(
                holder == null ? Epoch.NONE : holder.epoch(),
                group == null ? LogIndex.NONE : group.row().revision());
    }
}
