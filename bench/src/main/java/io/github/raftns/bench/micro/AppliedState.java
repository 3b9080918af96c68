package io.github.raftns.bench.micro;

import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.machine.AppliedBatch;
import io.github.raftns.namesrv.state.machine.Batch;
import io.github.raftns.namesrv.state.machine.StateMachine;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.store.Reads;
import io.github.raftns.store.memory.MemoryStore;

/** Combines a state machine and a route view, without a Raft log or a disk. One thread. */
final class AppliedState {
    private static final Term TERM = new Term(1);

    private final MemoryStore store = new MemoryStore();
    private final StateMachine machine = new StateMachine(store);
    private final RouteViewHolder views = new RouteViewHolder();

    /** Applies one entry to the state, its digest and the store, and publishes the view. */
    void apply(Registration registration) {
        Batch batch = machine.begin();
        LogIndex index = new LogIndex(machine.applied().index().value() + 1);
        batch.apply(index, TERM, new RegisterBroker(registration, null, true, 0));
        AppliedBatch applied = batch.commit();
        views.publish(applied.applied(), applied.changes());
    }

    Reads rows() {
        return store;
    }

    RouteView view() {
        return views.view();
    }
}
