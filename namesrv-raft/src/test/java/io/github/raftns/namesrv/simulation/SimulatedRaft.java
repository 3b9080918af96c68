package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.replication.leadership.Leadership;
import io.github.raftns.namesrv.replication.leadership.ReadBarrier;
import io.github.raftns.namesrv.replication.leadership.ReadNotPossible;
import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CommandEntry;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.Term;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Simulates the replicated log. It does not implement Raft, but keeps the guarantees of SOFAJRaft and uses the freedom
 * that they leave.
 *
 * <ul>
 *   <li>A proposal with an expected term is refused in any other; one without may slip into a later term of the same
 *   node.
 *   <li>What a leader had not committed when it lost its leadership may survive it or not, in order; its proposers
 *   never learn which.
 *   <li>A deposed leader believes for a while that it leads, takes proposals, and cannot get a read index.
 *   <li>What was acknowledged is never lost; a node may have applied more than it kept, and applies it again after a
 *   restart.
 *   <li>A new leader is active once it has applied everything that was committed before it.
 * </ul>
 */
public final class SimulatedRaft {
    private static final long TICK = 50 * EventScheduler.MILLI;
    private static final long ELECTION = 1_000 * EventScheduler.MILLI;
    private static final long PROPOSAL_TIMEOUT = 5 * EventScheduler.SECOND;

    /** One entry of the log; the index is its place, from 1 on. */
    public record Entry(Term term, Command command, Origin origin) {
        /** Returns what a machine with these overrides applies. */
        CommandEntry read(NodeOverrides overrides, RouteView before) {
            return new CommandEntry(overrides.read(command, term, before), origin);
        }
    }

    private static final class Pending {
        private final long term;
        private final Command command;
        private final Origin origin;
        private final CompletableFuture<Outcome> reply;
        private final SimulatedNode proposer;

        Pending(long term, Command command, Origin origin, CompletableFuture<Outcome> reply, SimulatedNode proposer) {
            this.term = term;
            this.command = command;
            this.origin = origin;
            this.reply = reply;
            this.proposer = proposer;
        }
    }

    private final EventScheduler world;
    private final SimulatedNetwork links;
    private final List<SimulatedNode> nodes;
    private final BiConsumer<SimulatedNode, Command> proposed;
    private final Consumer<Entry> committed;
    private final List<Entry> entries = new ArrayList<>();
    private final List<Pending> pending = new ArrayList<>();
    private int leader = -1;
    private NodeTime leaderProcess;
    private long term;
    private long lastHealthy;
    private long slipMax = 4 * EventScheduler.MILLI;

    /**
     * @param proposed hears of each proposal when a node makes it
     * @param committed hears of each entry once it is committed
     */
    public SimulatedRaft(
            EventScheduler world,
            SimulatedNetwork links,
            List<SimulatedNode> nodes,
            BiConsumer<SimulatedNode, Command> proposed,
            Consumer<Entry> committed) {
        this.proposed = proposed;
        this.committed = committed;
        this.world = world;
        this.links = links;
        this.nodes = nodes;
    }

    public void start() {
        world.after(TICK, this::tick);
    }

    public List<Entry> entries() {
        return entries;
    }

    /** The node whose entries are committed, -1 when there is none. */
    public int leader() {
        return leader;
    }

    long term() {
        return term;
    }

    /** Whether proposals take long to get into the log. */
    boolean slips() {
        return slipMax > 100 * EventScheduler.MILLI;
    }

    /** Sets the longest delay between a proposal and its entry in the log. */
    public void slipUpTo(long nanos) {
        slipMax = nanos;
    }

    /** Another node takes over, if one can. */
    void transfer() {
        elect(candidate -> candidate.number() != leader, true);
    }

    /** Makes this leader lose its leadership and win it back, before its next proposals reach the log. */
    void leaveAndReturn(SimulatedNode node) {
        if (leader != node.number()) {
            return;
        }
        node.nextAppend(world.now() + 800 * EventScheduler.MILLI);
        world.after(50 * EventScheduler.MILLI, this::transfer);
        world.after(400 * EventScheduler.MILLI, () -> elect(candidate -> candidate == node, true));
    }

    /** Returns whether the leader's process is still the elected one, and reaches a majority. */
    boolean isHealthy() {
        return leader >= 0 && isInPerson() && hasMajority(nodes.get(leader));
    }

    /** Returns whether the leader has not restarted since its election. */
    private boolean isInPerson() {
        return nodes.get(leader).time() == leaderProcess;
    }

    private boolean hasMajority(SimulatedNode candidate) {
        if (!candidate.isRunning()) {
            return false;
        }
        int reachable = 0;
        for (SimulatedNode other : nodes) {
            if (other == candidate || (other.isRunning() && links.areOpen(other.number(), candidate.number()))) {
                reachable++;
            }
        }
        return reachable * 2 > nodes.size();
    }

    /** Returns whether this node runs, and reaches a majority whose logs can take an entry now. */
    private boolean canCommit(SimulatedNode from) {
        long writing = nodes.stream()
                .filter(other -> !other.isStuck()
                        && other.isRunning()
                        && (other == from || links.areOpen(other.number(), from.number())))
                .count();
        return from.isRunning() && writing * 2 > nodes.size();
    }

    /** Returns the leader if it could commit an eviction now, and otherwise null. */
    public SimulatedNode judge() {
        if (leader < 0) {
            return null;
        }
        SimulatedNode node = nodes.get(leader);
        boolean able = node.isRunning()
                && node.belief().isLeader()
                && canCommit(node)
                && hasMajority(node)
                && slipMax < EventScheduler.SECOND;
        return able ? node : null;
    }

    private void log(long inTerm, Command command, Origin origin) {
        Entry entry = new Entry(new Term(inTerm), command, origin);
        entries.add(entry);
        committed.accept(entry);
    }

    private void tick() {
        world.after(TICK, this::tick);
        if (isHealthy()) {
            lastHealthy = world.now();
            commit();
            spread();
            handOverWhenStuck();
        } else if (nodes.size() == 1 && leader >= 0 && isInPerson()) {
            lastHealthy = world.now(); // a single node is paused, and no other can take over
        } else if (world.now() - lastHealthy > ELECTION + world.between(0, ELECTION)) {
            deposeUnreachable();
            elect(candidate -> true, false);
        }
        stopWhoeverLeadsAlone();
        nodes.forEach(node -> node.time().run(node::applyCommitted));
    }

    /** A leader without a majority gives up by itself, some time later. */
    private void stopWhoeverLeadsAlone() {
        for (SimulatedNode node : nodes) {
            if (node.isRunning() && node.belief().isLeader() && !hasMajority(node)) {
                node.aloneFor(TICK);
                if (node.alone() > ELECTION) {
                    if (leader == node.number()) {
                        deposeUnreachable();
                    }
                    tell(
                            node,
                            Leadership.RaftRole.FOLLOWER,
                            node.belief().term().number(),
                            Optional.empty());
                }
            } else {
                node.aloneFor(0);
            }
            if (node.isRunning() && !node.belief().isLeader() && !hears(node)) {
                node.unheardFor(TICK);
                if (node.unheard() > ELECTION * 3 / 2) {
                    tell(node, Leadership.RaftRole.FOLLOWER, term, Optional.empty());
                }
            } else {
                node.unheardFor(0);
            }
        }
    }

    private boolean hears(SimulatedNode node) {
        return leader >= 0 && isHealthy() && (node.number() == leader || links.areOpen(leader, node.number()));
    }

    private void deposeUnreachable() {
        if (leader >= 0) {
            world.tell("nobody leads any more; it was n" + leader + " in term " + term);
            scatter();
            leader = -1;
        }
    }

    /** A leader that cannot write hands over. */
    private void handOverWhenStuck() {
        if (nodes.get(leader).isStuck() && nodes.get(leader).stuckFor(world.now()) > 2 * EventScheduler.SECOND) {
            elect(candidate -> !candidate.isStuck() && candidate.number() != leader, true);
        }
    }

    private void elect(Predicate<SimulatedNode> wanted, boolean transfer) {
        List<SimulatedNode> able = nodes.stream()
                .filter(wanted)
                .filter(node -> hasMajority(node) && !node.isStuck())
                .toList();
        if (able.isEmpty()) {
            return;
        }
        if (transfer && leader >= 0 && !isHealthy()) {
            return;
        }
        SimulatedNode next = able.get(world.random().nextInt(able.size()));
        int former = leader;
        scatter();
        term += 1 + world.random().nextInt(2);
        leader = next.number();
        leaderProcess = next.time();
        lastHealthy = world.now();
        log(term, new CompareState(), Origin.NONE); // begins a term
        world.tell("n" + leader + " leads in term " + term);
        long mine = term;
        if (former >= 0 && former != leader) {
            deposed(nodes.get(former), mine);
        }
        world.after(world.between(5, 150) * EventScheduler.MILLI, () -> becomeLeader(next, mine));
    }

    /** Tells a deposed leader of the new term after a delay, once the new leader can reach it. */
    private void deposed(SimulatedNode former, long newTerm) {
        world.after(world.between(0, 400) * EventScheduler.MILLI, () -> {
            if (term != newTerm || !former.belief().isLeader()) {
                return;
            }
            if (leader >= 0 && links.isOpen(leader, former.number()) && former.isRunning()) {
                tell(former, Leadership.RaftRole.FOLLOWER, newTerm, Optional.of(member(leader)));
            } else {
                deposed(former, newTerm);
            }
        });
    }

    private void becomeLeader(SimulatedNode next, long mine) {
        if (term != mine || leader != next.number() || !isInPerson()) {
            return;
        }
        next.time().run(() -> {
            next.knowsCommitted(entries.size());
            next.applyCommitted();
            if (term == mine && leader == next.number() && next.applied() == entries.size()) {
                tell(next, Leadership.RaftRole.LEADER, mine, Optional.of(member(leader)));
            } else {
                world.after(20 * EventScheduler.MILLI, () -> becomeLeader(next, mine));
            }
        });
    }

    /** What is not committed goes with its leader, or survives it in order. */
    private void scatter() {
        int survivors = pending.isEmpty() ? 0 : world.random().nextInt(pending.size() + 1);
        for (int i = 0; i < pending.size(); i++) {
            Pending each = pending.get(i);
            if (i < survivors) {
                log(each.term, each.command, each.origin);
            }
            each.proposer
                    .time()
                    .after(
                            Duration.ofMillis(world.between(0, 1_500)),
                            () -> each.reply.complete(new Outcome.Unknown("the leadership ended")));
        }
        pending.clear();
    }

    private void commit() {
        SimulatedNode node = nodes.get(leader);
        if (pending.isEmpty() || !canCommit(node)) {
            return;
        }
        List<Pending> ready = List.copyOf(pending);
        pending.clear();
        for (Pending each : ready) {
            log(each.term, each.command, each.origin);
            int index = entries.size();
            node.whenApplied(index, outcome -> each.reply.complete(outcome));
        }
        node.knowsCommitted(entries.size());
        node.time().run(node::applyCommitted);
    }

    /** Heartbeats: followers learn who leads and how far it has committed. */
    private void spread() {
        long mine = term;
        int from = leader;
        int committed = entries.size();
        for (SimulatedNode node : nodes) {
            if (node.number() != from) {
                links.send(
                        from,
                        node.number(),
                        () -> node.time().run(() -> {
                            if (term != mine) {
                                return;
                            }
                            node.knowsCommitted(committed);
                            node.applyCommitted();
                            if (!node.belief().isLeader()
                                    || node.belief().term().number() < mine) {
                                tell(node, Leadership.RaftRole.FOLLOWER, mine, Optional.of(member(from)));
                            }
                        }));
            }
        }
    }

    private void tell(SimulatedNode node, Leadership.RaftRole role, long inTerm, Optional<Member> who) {
        node.publish(new Leadership(role, new Term(inTerm), who));
    }

    private Member member(int number) {
        return nodes.get(number).member();
    }

    /** Returns the proposer of one node. */
    public Proposer proposer(SimulatedNode node) {
        return new Proposer() {
            @Override
            public CompletionStage<Outcome> propose(Command command, Origin origin) {
                return SimulatedRaft.this.propose(node, command, origin, -1);
            }

            @Override
            public CompletionStage<Outcome> propose(Command command, Origin origin, Term expectedTerm) {
                return SimulatedRaft.this.propose(node, command, origin, expectedTerm.number());
            }
        };
    }

    private CompletionStage<Outcome> propose(SimulatedNode node, Command command, Origin origin, long expected) {
        proposed.accept(node, command);
        CompletableFuture<Outcome> reply = new CompletableFuture<>();
        if (!node.belief().isLeader()) {
            reply.complete(new Outcome.NotLeader(""));
            return reply;
        }
        NodeTime time = node.time();
        time.after(
                Duration.ofNanos(PROPOSAL_TIMEOUT),
                () -> reply.complete(new Outcome.Unknown("no reply from the log in time")));
        // one after the other, as they came
        long at = node.nextAppend(world.now() + world.between(0, slipMax));
        time.after(Duration.ofNanos(at - world.now()), () -> append(node, command, origin, expected, reply));
        return reply;
    }

    private void append(
            SimulatedNode node, Command command, Origin origin, long expected, CompletableFuture<Outcome> reply) {
        boolean leads = leader == node.number() && isInPerson() && node.isRunning();
        if (leads && expected >= 0 && expected != term) {
            reply.complete(new Outcome.NotLeader(""));
        } else if (leads) {
            pending.add(new Pending(term, command, origin, reply, node));
            world.after(world.between(1, 5) * EventScheduler.MILLI, () -> {
                if (leader == node.number() && isHealthy()) {
                    commit();
                }
            });
        } else if (node.belief().isLeader()) {
            // A deposed leader appends only to its own log, which a later leader overwrites. The outcome is unknown.
            node.time()
                    .after(
                            Duration.ofMillis(world.between(100, 2_000)),
                            () -> reply.complete(new Outcome.Unknown("deposed")));
        } else {
            reply.complete(new Outcome.NotLeader(""));
        }
    }

    ReadBarrier barrier(SimulatedNode node) {
        return (policy, timeout) -> {
            CompletableFuture<Void> passed = new CompletableFuture<>();
            node.time().after(timeout, () -> passed.completeExceptionally(new ReadNotPossible("not in time")));
            if (policy instanceof ReadPolicy.AtLeast atLeast) {
                node.whenShown(atLeast.index(), () -> passed.complete(null));
            } else if (policy instanceof ReadPolicy.Linearizable) {
                readIndex(node, passed);
            } else {
                passed.complete(null);
            }
            return passed;
        };
    }

    /** Asks the leader for a read index. It answers once a majority has confirmed that it still leads. */
    private void readIndex(SimulatedNode node, CompletableFuture<Void> passed) {
        boolean asksItself = node.belief().isLeader();
        int asked = asksItself ? node.number() : leader;
        long mine = asksItself ? node.belief().term().number() : term;
        if (asked < 0) {
            return;
        }
        links.send(
                node.number(),
                asked,
                () -> nodes.get(asked)
                        .time()
                        .run(() -> world.after(links.delay() * 2, () -> {
                            if (leader == asked && term == mine && isHealthy()) {
                                int index = entries.size();
                                links.send(
                                        asked,
                                        node.number(),
                                        () -> node.time().run(() -> {
                                            node.knowsCommitted(index);
                                            node.whenShown(index, () -> passed.complete(null));
                                            node.applyCommitted();
                                        }));
                            }
                        })));
    }
}
