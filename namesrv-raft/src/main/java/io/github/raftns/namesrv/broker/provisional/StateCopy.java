package io.github.raftns.namesrv.broker.provisional;

import io.github.raftns.namesrv.state.command.BrokerProcess;
import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.machine.AppliedBatch;
import io.github.raftns.namesrv.state.machine.Batch;
import io.github.raftns.namesrv.state.machine.FirstState;
import io.github.raftns.namesrv.state.machine.StateMachine;
import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.store.Reads;
import io.github.raftns.store.memory.MemoryStore;
import java.util.List;

/**
 * Runs the state machine on a copy of the committed state in memory. It has two views of it: one with all brokers, and
 * one in which the silent ones are fenced. One thread changes it, and any may read the views.
 *
 * <p>The views keep the index at which the copy was made. Replies carry that index, and a client that had seen a higher
 * index than any log has would consider every node stale.
 */
final class StateCopy {
    /** The committed view keeps its cached routes meanwhile, and those may take a quarter of the heap. */
    private static final long CACHED_BYTES_MAX = Runtime.getRuntime().maxMemory() / 32;

    private final RouteViewHolder all = new RouteViewHolder(CACHED_BYTES_MAX);
    private final RouteViewHolder heard = new RouteViewHolder(CACHED_BYTES_MAX);
    private final StateMachine machine;
    private final AppliedPoint copiedAt;

    StateCopy(Reads committed) {
        MemoryStore store = new MemoryStore();
        FirstState rows = new FirstState(store);
        rows.putAll(committed);
        machine = rows.machine();
        copiedAt = machine.applied();
        all.reset(machine.applied(), sink -> StateRows.forEach(store, sink));
        heard.reset(machine.applied(), all.view()::forEachRow);
    }

    LogIndex copiedAt() {
        return copiedAt.index();
    }

    RouteView view() {
        return all.view();
    }

    RouteView withoutSilent() {
        return heard.view();
    }

    /** Trusts the broker, since all grace periods have ended by now and this node may have missed an election. */
    Outcome register(Registration registration, long nowMillis) {
        FailoverGroup group = view().failoverGroup(registration.broker().name());
        if (group.masterAddress().isPresent() && !group.isHeld()) {
            apply(new ChangeFailoverGroup(
                    group.held("this node has no leader", nowMillis).nextRevision(),
                    EventKind.REPLICAS_CHANGED,
                    machine.applied().term()));
        }
        return apply(new RegisterBroker(
                view().withoutIgnoredTopics(registration), null, true, nowMillis, BrokerProcess.SAME, copiedAt()));
    }

    void remove(ReplicaRecord registered) {
        apply(new UnregisterBroker(registered.identity(), registered.epoch()));
    }

    /** Hides a broker from {@link #withoutSilent}, or shows it again. */
    void setSilent(ReplicaRecord registered, boolean silent, long nowMillis) {
        ReplicaRecord.Fence fence =
                new ReplicaRecord.Fence(machine.applied().index(), nowMillis, FenceCause.SEEMS_GONE);
        ReplicaRecord shown = silent ? registered.withFence(fence) : registered;
        if (shown.isFencedAsGone() != heard.view().replica(registered.key()).isFencedAsGone()) {
            heard.publish(copiedAt, List.of(new RouteChange.ReplicaPut(shown)));
        }
    }

    private Outcome apply(Command command) {
        AppliedPoint before = machine.applied();
        Batch batch = machine.begin();
        Outcome outcome = batch.apply(new LogIndex(before.index().value() + 1), before.term(), command);
        AppliedBatch applied = batch.commit();
        all.publish(copiedAt, applied.changes());
        heard.publish(copiedAt, applied.changes());
        return outcome;
    }
}
