package io.github.raftns.namesrv.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.node.NodeCore;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.codec.CommandCodec;
import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CommandEntry;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.machine.AppliedBatch;
import io.github.raftns.namesrv.state.machine.Batch;
import io.github.raftns.namesrv.state.machine.FirstState;
import io.github.raftns.namesrv.state.machine.StateMachine;
import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.namesrv.state.machine.StoredEvents;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.EventHistory;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.store.Reads;
import io.github.raftns.store.StoreSnapshot;
import io.github.raftns.store.memory.MemoryStore;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

/**
 * Fakes the replicated log with a list, in front of the real state machine and view. A proposal is applied at once, or
 * when the test releases it. For one thread.
 */
public final class InMemoryLog implements Proposer {
    private record Proposal(CommandEntry entry, CompletableFuture<Outcome> word) {}

    private final MemoryStore store = new MemoryStore();
    private final StateMachine machine;
    private final RouteViewHolder views = new RouteViewHolder();
    private final List<Command> entries = new ArrayList<>();
    private final Deque<Proposal> waiting = new ArrayDeque<>();
    private final Deque<Outcome> answersInstead = new ArrayDeque<>();
    private final Deque<Command> goingFirst = new ArrayDeque<>();
    private final Deque<Command> goingAfter = new ArrayDeque<>();
    private Term term = new Term(1);
    private final List<Follower> followers = new ArrayList<>();
    private BiConsumer<AppliedPoint, List<RouteChange>> publisher = views::publish;
    private boolean paused;

    /** Starts before the first entry, at the feature level of a new cluster. */
    public InMemoryLog() {
        new FirstState(store).finish(LogIndex.NONE, AppliedPoint.START.term(), Membership.NONE);
        machine = new StateMachine(store);
        views.reset(machine.applied(), consumer -> StateRows.forEach(store, consumer));
    }

    public RouteViewHolder views() {
        return views;
    }

    /** All entries so far. */
    public List<Command> entries() {
        return List.copyOf(entries);
    }

    public Term term() {
        return term;
    }

    public void nextTerm() {
        term = new Term(term.number() + 1);
    }

    /** Receives every entry's changes once the view shows them. */
    @FunctionalInterface
    public interface Follower {
        void applied(RouteView before, List<RouteChange> changes, RouteView after);
    }

    public void follow(Follower follower) {
        followers.add(follower);
    }

    /** Leaves it to a node that was built on {@link #views} to publish the entries there. */
    void publishThrough(NodeCore node) {
        publisher = node::applied;
    }

    /** Applies an entry at once, ahead of all waiting proposals. */
    public Outcome append(Command command) {
        return append(new CommandEntry(command, Origin.NONE));
    }

    public Outcome append(CommandEntry entry) {
        // The command holds the whole row, so the codec must keep every field.
        if (entry.command() instanceof ChangeFailoverGroup) {
            assertThat(CommandCodec.decode(ByteBuffer.wrap(CommandCodec.encode(entry.command())))
                            .command())
                    .isEqualTo(entry.command());
        }
        LogIndex index = new LogIndex(machine.applied().index().value() + 1);
        Batch batch = machine.begin();
        Outcome outcome = batch.apply(index, term, entry);
        AppliedBatch applied = batch.commit();
        RouteView before = views.view();
        publisher.accept(applied.applied(), applied.changes());
        followers.forEach(follower -> follower.applied(before, applied.changes(), views.view()));
        entries.add(entry.command());
        return outcome;
    }

    /** From now on proposals wait. */
    public void pause() {
        paused = true;
    }

    /** Returns how many proposals are waiting. */
    public int waiting() {
        return waiting.size();
    }

    /** Applies what waits, and ends the pause. */
    public void resume() {
        paused = false;
        for (Proposal next = waiting.poll(); next != null; next = waiting.poll()) {
            next.word().complete(commit(next.entry()));
        }
    }

    /** The next proposal is not applied but answered with this. */
    public void answerNextWith(Outcome outcome) {
        answersInstead.add(outcome);
    }

    /** Adds an entry that is applied just before the next proposal. Each further call adds one for a later proposal. */
    public void goesBeforeNext(Command command) {
        goingFirst.add(command);
    }

    /** Adds an entry that is applied right after the next proposal, before that proposal's outcome is reported. */
    public void goesAfterNext(Command command) {
        goingAfter.add(command);
    }

    private Outcome commit(CommandEntry entry) {
        Outcome outcome = append(entry);
        if (!goingAfter.isEmpty()) {
            append(goingAfter.poll());
        }
        return outcome;
    }

    @Override
    public CompletionStage<Outcome> propose(Command command, Origin origin) {
        if (!answersInstead.isEmpty()) {
            return CompletableFuture.completedStage(answersInstead.poll());
        }
        if (!goingFirst.isEmpty()) {
            append(goingFirst.poll());
        }
        Proposal proposal = new Proposal(new CommandEntry(command, origin), new CompletableFuture<>());
        if (paused) {
            waiting.add(proposal);
        } else {
            proposal.word().complete(commit(proposal.entry()));
        }
        return proposal.word();
    }

    @Override
    public CompletionStage<Outcome> propose(Command command, Origin origin, Term expectedTerm) {
        return expectedTerm.equals(term)
                ? propose(command, origin)
                : CompletableFuture.completedStage(new Outcome.NotLeader(""));
    }

    public EventHistory events() {
        return new StoredEvents(store.snapshot());
    }

    public StoreSnapshot snapshot() {
        return store.snapshot();
    }

    public Reads reads() {
        return store;
    }

    /** Every row by its key, both as text, save the applied point: what two logs are compared by. */
    public SortedMap<String, String> rows() {
        SortedMap<String, String> rows = new TreeMap<>();
        StateRows.forEach(store, change -> rows.put(StateRows.keyText(change), change.toString()));
        return rows;
    }
}
