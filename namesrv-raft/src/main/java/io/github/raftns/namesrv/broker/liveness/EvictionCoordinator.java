package io.github.raftns.namesrv.broker.liveness;

import static io.github.raftns.namesrv.replication.leadership.LivenessMessages.brokerOf;
import static io.github.raftns.namesrv.replication.leadership.LivenessMessages.epochOf;

import io.github.raftns.namesrv.metrics.Transition;
import io.github.raftns.namesrv.replication.leadership.LivenessQueryHandler;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Term;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Takes a due removal or fence through its checks and into the Raft log, at most one for each broker at a time.
 *
 * <pre>
 * due --> query every --> still due? --> read index: does this --> still due? --> propose with --> outcome
 *         member          no: drop       node still lead?          no: drop       this term
 * </pre>
 *
 * <p>It removes nothing itself. The state machine checks epoch, term and data version again, since a registration may
 * enter the log just ahead of the eviction, and the lease goes when the broker has left the route view. An eviction
 * that was dropped, or whose outcome is unknown, starts again at the next tick if it is still due.
 *
 * <p>Liveness thread only; results from other threads come back to it as tasks.
 */
final class EvictionCoordinator {
    /** Members probe each queried broker, and after the loss of a site they must not probe thousands at once. */
    private static final int IN_FLIGHT_MAX = 256;

    /** If the read index takes longer than this, the members' replies are too old to evict a broker by. */
    private static final Duration CONFIRMATION_MAX = Duration.ofSeconds(2);

    /** Keeps the state of the brokers in step with their evictions. */
    interface Listener {
        /**
         * Applies a member's reply, and all heartbeats received so far.
         *
         * @param askedNanos when the query was sent; the reply is no older
         */
        void onReply(Member from, LivenessReply reply, long askedNanos);

        /** Returns what is due, given the replies and everything else that was received by now. */
        Due due(PendingEviction pending);
    }

    private final Term term;
    private final LivenessService.Ports ports;
    private final LivenessQueryHandler queryHandler;
    private final Duration queryTimeout;
    private final Executor owner;
    private final LeadershipConfirmations confirmations;
    private final TransitionLog transitions;
    private final Listener listener;
    private final Map<BrokerKey, PendingEviction> inFlight = new HashMap<>();
    private boolean closed;

    EvictionCoordinator(
            Term term,
            LivenessService.Ports ports,
            LivenessQueryHandler queryHandler,
            Duration queryTimeout,
            Executor owner,
            LeadershipConfirmations confirmations,
            TransitionLog transitions,
            Listener listener) {
        this.term = term;
        this.ports = ports;
        this.queryHandler = queryHandler;
        this.queryTimeout = queryTimeout;
        this.owner = owner;
        this.confirmations = confirmations;
        this.transitions = transitions;
        this.listener = listener;
    }

    boolean has(BrokerKey broker) {
        return inFlight.containsKey(broker);
    }

    /** The broker's eviction, if it has been proposed and so may be in the log. */
    Optional<PendingEviction> proposed(BrokerKey broker) {
        return Optional.ofNullable(inFlight.get(broker)).filter(PendingEviction::isProposed);
    }

    Optional<EvictionCause> cause(BrokerKey broker) {
        return Optional.ofNullable(inFlight.get(broker)).map(PendingEviction::cause);
    }

    /** Runs a task once the broker has no eviction in flight, which may be now. */
    void afterPending(BrokerKey broker, Runnable task) {
        if (has(broker)) {
            inFlight.get(broker).whenFinished(() -> afterPending(broker, task));
        } else {
            task.run();
        }
    }

    /** How many more evictions may start now. */
    int capacity() {
        return IN_FLIGHT_MAX - inFlight.size();
    }

    /** Starts evictions, at most {@link #capacity} of them, for brokers that have none in flight. */
    void start(List<PendingEviction> due) {
        if (due.isEmpty()) {
            return;
        }
        due.forEach(each -> inFlight.put(each.broker(), each));
        LivenessQuery query =
                queryAbout(due.stream().map(PendingEviction::suspect).toList());
        List<Member> members = ports.members().get();
        QueryRound round = new QueryRound(due, members.size());
        for (Member member : members) {
            GuardedCall.make(
                    () -> ask(member, query),
                    Optional.<LivenessReply>empty(),
                    owner,
                    reply -> round.onReply(member, reply));
        }
    }

    LivenessQuery queryAbout(List<LivenessQuery.Suspect> suspects) {
        return LivenessQuery.newBuilder()
                .setFrom(ports.self().value())
                .setTerm(term.number())
                .addAllSuspects(suspects)
                .build();
    }

    /** The leader queries itself too: it may have channels that it has not probed yet. */
    CompletionStage<Optional<LivenessReply>> ask(Member member, LivenessQuery query) {
        return member.id().equals(ports.self())
                ? queryHandler.handleQuery(query).thenApply(Optional::of)
                : ports.forwarder().ask(member, query, queryTimeout);
    }

    /** Called when the term ends. Nothing more is proposed, and the tasks that wait for an eviction are run. */
    void close() {
        closed = true;
        List<PendingEviction> left = List.copyOf(inFlight.values());
        inFlight.clear();
        left.forEach(each -> each.waiting().forEach(Runnable::run));
    }

    private void finish(Collection<PendingEviction> dropped) {
        for (PendingEviction each : dropped) {
            inFlight.remove(each.broker(), each);
            each.waiting().forEach(Runnable::run);
        }
    }

    /** Returns the evictions that are still due, and drops the others. */
    private Map<PendingEviction, Due.Eviction> stillDue(List<PendingEviction> pending) {
        Map<PendingEviction, Due.Eviction> due = new LinkedHashMap<>();
        for (PendingEviction each : pending) {
            if (listener.due(each) instanceof Due.Eviction eviction) {
                due.put(each, eviction);
            }
        }
        finish(pending.stream().filter(each -> !due.containsKey(each)).toList());
        return due;
    }

    /** Called when all members have replied or timed out. Waits until the last of the evictions may be proposed. */
    private void afterQuery(List<PendingEviction> replied) {
        if (closed) {
            return;
        }
        Map<PendingEviction, Due.Eviction> due = stillDue(replied);
        List<PendingEviction> pending = List.copyOf(due.keySet());
        Duration wait = due.values().stream()
                .map(Due.Eviction::delay)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
        if (wait.isZero() || wait.isNegative()) {
            confirmLeadership(pending);
        } else {
            ports.timers().after(wait, () -> owner.execute(() -> confirmLeadership(pending)));
        }
    }

    private void confirmLeadership(List<PendingEviction> pending) {
        if (closed || pending.isEmpty()) {
            return;
        }
        long begunNanos = ports.clock().nanoTime();
        confirmations.await(leads -> confirmed(pending, leads, begunNanos));
    }

    private void confirmed(List<PendingEviction> pending, boolean leads, long begunNanos) {
        if (closed) {
            return;
        }
        if (leads && ports.clock().nanoTime() - begunNanos <= CONFIRMATION_MAX.toNanos()) {
            stillDue(pending).forEach(this::propose);
        } else {
            finish(pending); // this node may be deposed, or the replies are too old; the next tick tries again
        }
    }

    private void propose(PendingEviction pending, Due.Eviction due) {
        pending.onProposed();
        Command command = command(pending.registered(), due.next());
        Origin origin = Origin.decidedBy(
                ports.self(), ports.wallClock().millis(), due.cause().reason());
        GuardedCall.make(
                () -> ports.proposer().propose(command, origin, term),
                new Outcome.Unknown("a fault while proposing"),
                owner,
                outcome -> decided(pending, outcome));
    }

    private Command command(BrokerDirectory.Registered registered, LivenessState next) {
        return next != LivenessState.REMOVED
                ? new FenceBroker(
                        registered.broker(),
                        registered.epoch(),
                        term,
                        next == LivenessState.FENCED_GONE ? FenceCause.SEEMS_GONE : FenceCause.MERELY_SILENT,
                        ports.wallClock().millis(),
                        registered.version())
                : new ExpireBroker(registered.broker(), registered.epoch(), term, registered.version());
    }

    private void decided(PendingEviction pending, Outcome outcome) {
        Transition transition;
        if (outcome.isSuccess()) {
            transition = pending.cause().transition();
        } else if (outcome instanceof Outcome.Refused) {
            transition = Transition.VERDICT_REFUSED;
        } else {
            transition = Transition.VERDICT_UNDECIDED;
        }
        transitions.evictionFinished(pending, transition, outcome);
        if (transition == Transition.VERDICT_UNDECIDED) {
            pending.attempts().onOutcomeUnknown(pending.cause());
        } else if (outcome.isSuccess() && !pending.cause().isFence()) {
            pending.attempts().onRemoved();
        }
        finish(List.of(pending));
    }

    /** Collects the replies of all members to one query. */
    private final class QueryRound {
        private final List<PendingEviction> pending;
        private final long askedNanos = ports.clock().nanoTime();
        private int awaited;

        QueryRound(List<PendingEviction> pending, int members) {
            this.pending = pending;
            this.awaited = members;
        }

        void onReply(Member member, Optional<LivenessReply> reply) {
            if (closed) {
                return;
            }
            reply.ifPresent(given -> listener.onReply(member, given, askedNanos));
            Map<BrokerKey, LivenessReply.Observation> observations = new HashMap<>();
            reply.ifPresent(given -> given.getObservationsList()
                    .forEach(each -> observations.put(brokerOf(each.getRegistration()), each)));
            for (PendingEviction each : pending) {
                LivenessReply.Observation observation = observations.get(each.broker());
                if (observation != null
                        && epochOf(observation.getRegistration())
                                .equals(each.registered().epoch())) {
                    each.add(observation);
                } else {
                    each.onReplyMissing(member.id());
                }
            }
            awaited--;
            if (awaited == 0) {
                afterQuery(pending);
            }
        }
    }
}
