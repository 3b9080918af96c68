package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CommandEntry;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Applies consecutive log entries and writes their effects to the store atomically. Each entry sees what earlier
 * entries of the batch wrote. The store receives all of them, with the applied index, or nothing. A batch that threw
 * cannot be used again and has written nothing; nor has one that is never committed. Owned by the apply thread.
 */
public final class Batch {
    private static final long TOPIC_BYTES_MAX = 8 << 20;

    private final StateMachine machine;
    private final AppliedPoint start;
    private final RowOverlay rows;
    private final List<RouteChange> changes = new ArrayList<>();
    private final SortedMap<LogIndex, StateDigest> digests = new TreeMap<>();
    private final List<Event> events = new ArrayList<>();
    private AppliedPoint applied;
    private long topicBytes;
    private Phase phase = Phase.OPEN;

    Batch(StateMachine machine, RowOverlay rows, AppliedPoint start) {
        this.machine = machine;
        this.rows = rows;
        this.start = start;
        this.applied = start;
    }

    /** Applies the next entry, which has no origin and so records no event. */
    public Outcome apply(LogIndex index, Term term, Command command) {
        return apply(index, term, new CommandEntry(command, Origin.NONE));
    }

    /**
     * Applies the next entry.
     *
     * @throws StateFault when the entry is not after the last one, or a row is not readable
     */
    public Outcome apply(LogIndex index, Term term, CommandEntry content) {
        require(Phase.OPEN);
        if (index.compareTo(applied.index()) <= 0 || term.compareTo(applied.term()) < 0) {
            throw new StateFault("entry " + index + " of term " + term + " cannot follow entry " + applied.index()
                    + " of term " + applied.term());
        }
        phase = Phase.APPLYING; // stays so when this throws
        Entry entry = new Entry(index, term, rows, changes, new ArrayList<>());
        int earlierChanges = changes.size();
        Outcome outcome = CommandApplier.apply(entry, content.command());
        List<RouteChange> own = changes.subList(earlierChanges, changes.size());
        for (RouteChange change : own) {
            if (change instanceof RouteChange.TopicsReplaced topics) {
                topicBytes += topics.packed().bytes();
            }
        }
        if (!content.origin().equals(Origin.NONE)) {
            EventRules.of(content.command(), entry.groups(), own)
                    .forEach(change -> events.add(record(entry, content.origin(), change)));
        }
        applied = new AppliedPoint(index, term, rows.digest());
        digests.put(index, rows.digest());
        phase = Phase.OPEN;
        return outcome;
    }

    private static Event record(Entry entry, Origin origin, Event.Change change) {
        if (!change.kind().isDeparture()
                || MembershipRows.read(entry.rows()).featureLevel() < Membership.LOST_TOPICS_FEATURE_LEVEL) {
            return EventRows.append(entry, origin, change);
        }
        GroupChange group = entry.groups().getFirst();
        ClusterName cluster = group.replicasBefore().get(change.replica().id()).cluster();
        Event departure = EventRows.append(entry, origin, change.departedFrom(cluster));
        DepartedTopicRows.add(entry.rows(), departure, group);
        return departure;
    }

    /**
     * Returns whether the batch should be committed before another entry is applied. It keeps all packed buckets that it
     * has written in memory, and even a small entry, such as a deletion, can write one for each broker name.
     */
    public boolean isFull() {
        return topicBytes >= TOPIC_BYTES_MAX;
    }

    /**
     * Writes the rows and the applied index in one store batch. Without entries it writes nothing.
     *
     * @throws io.github.raftns.store.StoreFault when it could not be written
     * @throws StateFault when another batch was committed since this one began
     */
    public AppliedBatch commit() {
        require(Phase.OPEN);
        phase = Phase.DONE;
        if (!digests.isEmpty()) {
            machine.commit(start, rows, applied);
        }
        return new AppliedBatch(applied, changes, digests, events);
    }

    private void require(Phase expected) {
        if (phase != expected) {
            throw new StateFault("the batch from " + start.index() + " on is " + phase + ", not " + expected);
        }
    }

    private enum Phase {
        OPEN,
        /** An entry is being applied, or {@link #apply} has thrown half-way. */
        APPLYING,
        DONE
    }
}
