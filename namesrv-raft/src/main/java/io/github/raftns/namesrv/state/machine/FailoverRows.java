package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.PurgeRows;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.store.Reads;
import io.github.raftns.store.WriteBatch;
import java.util.List;

/** Applies changes to the rows of failover groups, and refuses any that would break their safety. Stateless. */
final class FailoverRows {
    private FailoverRows() {}

    static Outcome change(Entry entry, ChangeFailoverGroup command) {
        FailoverGroup next = command.next();
        if (!command.term().equals(entry.term())) {
            return Entry.refused(Refusal.WRONG_TERM, next.name() + ": decided in term " + command.term());
        }
        FailoverGroup stored = read(entry, next.name());
        if (next.revision() != stored.revision() + 1) {
            return Entry.refused(Refusal.BASE_MOVED, next.name() + " is at revision " + stored.revision());
        }
        if (next.nextId() < stored.nextId() || !mayFollow(stored.roles(), next.roles())) {
            return Entry.refused(
                    Refusal.STALE_EPOCH,
                    next.name() + ": an epoch or the next id would fall, or an epoch would get a second master");
        }
        entry.write(new RouteChange.FailoverGroupPut(next));
        return entry.applied(1);
    }

    static Outcome purge(Entry entry, PurgeRows command) {
        FailoverGroup stored = read(entry, command.broker());
        if (stored.revision() != command.revision() || stored.exists()) {
            return Entry.refused(Refusal.BASE_MOVED, command.broker() + " has changed or has replicas");
        }
        entry.write(new RouteChange.FailoverGroupRemoved(command.broker()));
        return entry.applied(0);
    }

    private static FailoverGroup read(Entry entry, BrokerName name) {
        byte[] key = RowKeys.failoverGroup(name);
        byte[] value = entry.rows().get(key);
        return value == null ? FailoverGroup.absent(name) : RowValues.failoverGroup(key, value);
    }

    private static boolean mayFollow(FailoverGroup.Roles stored, FailoverGroup.Roles next) {
        boolean otherMaster = next.master() != stored.master()
                && next.master() != FailoverGroup.NO_MASTER
                && stored.master() != FailoverGroup.NO_MASTER;
        return next.inSyncEpoch() >= stored.inSyncEpoch()
                && (otherMaster
                        ? next.masterEpoch() > stored.masterEpoch()
                        : next.masterEpoch() >= stored.masterEpoch());
    }

    static Event.Change event(ChangeFailoverGroup command) {
        FailoverGroup group = command.next();
        Event.Replicas replicas = new Event.Replicas(
                Long.toString(group.roles().master()),
                group.masterAddress().map(BrokerAddress::value).orElse(""),
                Integer.toString(group.roles().masterEpoch()),
                group.roles().inSync().toString(),
                group.replicas().keySet().toString());
        return new Event.Change(
                command.event(), List.of(group.name()), null, null, Event.Topics.NONE, replicas.asNames());
    }

    /**
     * Marks all failover groups as held in the first state of a new history. Their brokers also lose their data
     * versions, so that an adoption relies only on what they register in the new history.
     */
    static void holdAll(Reads state, WriteBatch batch) {
        state.scan(RowKeys.table(RowKind.FAILOVER_GROUP), (key, value) -> {
            FailoverGroup group = RowValues.failoverGroup(key, value);
            batch.put(key, RowValues.ofFailoverGroup(group.held("the cluster was restored or recovered", 0)));
            state.scan(RowKeys.rowsOf(RowKind.REPLICA, group.name()), (replicaKey, replica) -> {
                batch.put(
                        replicaKey,
                        RowValues.of(RowValues.replica(replicaKey, replica).withoutDataVersion()));
                return true;
            });
            return true;
        });
    }
}
