package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import java.util.List;

/**
 * Gives a command the context of the log entry that is being applied: its index and term, the rows it sees, and the
 * list that collects its changes. Owned by the apply thread for the length of one command.
 *
 * @param changes of the whole batch, to which this entry's are added
 * @param groups collects what this entry does to each broker name
 */
record Entry(LogIndex index, Term term, RowOverlay rows, List<RouteChange> changes, List<GroupChange> groups) {
    GroupEdit edit(BrokerName name) {
        return new GroupEdit(rows, name);
    }

    void close(GroupEdit edit) {
        edit.close(index, changes);
        groups.add(edit.change());
    }

    /**
     * Writes a row that belongs to no broker name.
     *
     * @return whether the row changed
     */
    boolean write(RouteChange change) {
        RowChange.Row row = RowChange.row(change);
        boolean changed = row.value() == null ? rows.remove(row.key()) : rows.put(row.key(), row.value());
        if (changed) {
            changes.add(change);
        }
        return changed;
    }

    Outcome applied(long count) {
        return new Outcome.Applied(index, count);
    }

    static Outcome refused(Refusal reason, String detail) {
        return new Outcome.Refused(reason, detail);
    }
}
