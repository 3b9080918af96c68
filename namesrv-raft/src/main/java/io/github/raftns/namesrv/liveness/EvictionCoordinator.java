package io.github.raftns.namesrv.liveness;

import io.github.raftns.namesrv.command.Command;
import io.github.raftns.namesrv.command.ExpireBroker;
import io.github.raftns.namesrv.command.FenceBroker;
import io.github.raftns.namesrv.command.FenceCause;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.leadership.LivenessQuery;
import io.github.raftns.namesrv.leadership.LivenessQueryHandler;
import io.github.raftns.namesrv.leadership.LivenessReply;
import io.github.raftns.namesrv.leadership.Member;
import io.github.raftns.namesrv.metrics.Transition;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Term;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verdicts on their way, one a broker.
 *
 * <pre>
 * due --> every member is asked -----> still holds? --> read index: this --> still holds? --> proposed with the term --> outcome
 *         (design D13)                 no: dropped      node still leads     no: dropped      that it was reached in
 * </pre>
 *
 * <p>It removes nothing itself: the machine judges epoch, term and data version again, since a registration may come into
 * the log just before the verdict, and the lease goes when the broker has left the view. A verdict
 * without word of its fate is reached anew by the next tick, if it still holds then.
 *
 * <p>Owner of the leases only; whatever completes elsewhere comes back to it.
 */
final class EvictionCoordinator {
    private static final Logger LOG = LoggerFactory.getLogger(EvictionCoordinator.class);

    /** Members dial each broker in question: after the loss of a site they must not dial thousands at once. */
    private static final int IN_FLIGHT_MAX = 256;

    /** What the docket asks of the office that it serves. */
    interface Listener {
        /**
         * Takes in what was heard since, a testimony's included.
         *
         * @param askedNanos when the member was asked: its answer is no older
         */
        void onReply(Member from, LivenessReply reply, long askedNanos);

        /** Whether the case would be brought again now, with all that is known by now. */
        boolean isStillDue(PendingEviction pending);

        /** The verdict stands: its broker has been removed. */
        void onRemoved(PendingEviction decided);

        /** Nobody can say whether the verdict has come true; the state will show it. */
        void onOutcomeUnknown(PendingEviction pending);

        /** Which path of a silent broker's it is that does not answer. */
        FenceCause fenceCause(PendingEviction pending);

        /** How long the case must wait before it may be decided; zero or less: not at all. */
        Duration remainingDelay(PendingEviction pending);
    }

    private final Term term;
    private final LivenessService.Ports ports;
    private final LivenessQueryHandler queryHandler;
    private final Duration queryTimeout;
    private final Executor owner;
    private final LeadershipConfirmations confirmations;
    private final Listener listener;
    private final Map<BrokerKey, PendingEviction> inFlight = new HashMap<>();
    private boolean closed;

    EvictionCoordinator(
            Term term,
            LivenessService.Ports ports,
            LivenessQueryHandler queryHandler,
            Duration hearing,
            Executor owner,
            LeadershipConfirmations confirmations,
            Listener bench) {
        this.term = term;
        this.ports = ports;
        this.queryHandler = queryHandler;
        this.queryTimeout = hearing;
        this.owner = owner;
        this.confirmations = confirmations;
        this.listener = bench;
    }

    boolean has(BrokerKey broker) {
        return inFlight.containsKey(broker);
    }

    /** The broker's verdict, if one may be in the log. */
    Optional<PendingEviction> proposed(BrokerKey broker) {
        return Optional.ofNullable(inFlight.get(broker)).filter(PendingEviction::isProposed);
    }

    Optional<EvictionCause> cause(BrokerKey broker) {
        return Optional.ofNullable(inFlight.get(broker)).map(PendingEviction::cause);
    }

    /** How many more may be brought now. */
    int capacity() {
        return IN_FLIGHT_MAX - inFlight.size();
    }

    /** Brings cases, no more than there is room for; none of these brokers has one. */
    void start(List<PendingEviction> due) {
        if (due.isEmpty()) {
            return;
        }
        due.forEach(each -> inFlight.put(each.broker(), each));
        List<LivenessQuery.Suspect> suspects = due.stream()
                .map(each -> new LivenessQuery.Suspect(
                        each.broker(), each.registered().epoch(), each.cause().needsProbe()))
                .toList();
        LivenessQuery query = new LivenessQuery(ports.self(), term, suspects);
        List<Member> members = ports.members().get();
        QueryRound held = new QueryRound(due, members.size());
        for (Member member : members) {
            GuardedCall.make(
                    () -> ask(member, query),
                    Optional.<LivenessReply>empty(),
                    owner,
                    testimony -> held.onReply(member, testimony));
        }
    }

    /** This node is a witness like the others: it may have channels that nobody has asked on yet. */
    private CompletionStage<Optional<LivenessReply>> ask(Member member, LivenessQuery query) {
        return member.id().equals(ports.self())
                ? queryHandler.handleQuery(query).thenApply(Optional::of)
                : ports.forwarder().ask(member, query, queryTimeout);
    }

    /** The office ends: nothing is proposed any more, and whoever waits for a verdict's fate goes on. */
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

    /** Those that hold; the others are dropped. */
    private List<PendingEviction> stillDue(List<PendingEviction> pending) {
        Map<Boolean, List<PendingEviction>> parts =
                pending.stream().collect(Collectors.partitioningBy(listener::isStillDue));
        finish(parts.get(false));
        return parts.get(true);
    }

    /** When the last of them may be decided. */
    private void afterQuery(List<PendingEviction> heard) {
        if (closed) {
            return;
        }
        List<PendingEviction> pending = stillDue(heard);
        Duration wait = pending.stream()
                .map(listener::remainingDelay)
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
        confirmations.await(leads -> confirmed(pending, leads));
    }

    private void confirmed(List<PendingEviction> pending, boolean leads) {
        if (closed) {
            return;
        }
        if (leads) {
            stillDue(pending).forEach(this::propose);
        } else {
            finish(pending); // a node that may have been replaced judges nobody; the next tick tries again
        }
    }

    private void propose(PendingEviction pending) {
        pending.markProposed();
        Command verdict = command(pending);
        GuardedCall.make(
                () -> ports.proposer().propose(verdict, term),
                new Outcome.Unknown("a fault while proposing"),
                owner,
                outcome -> decided(pending, outcome));
    }

    private Command command(PendingEviction pending) {
        BrokerDirectory.Registered judged = pending.registered();
        return pending.cause() == EvictionCause.SILENT
                ? new FenceBroker(
                        judged.broker(),
                        judged.epoch(),
                        term,
                        listener.fenceCause(pending),
                        ports.wallClock().millis(),
                        judged.version())
                : new ExpireBroker(judged.broker(), judged.epoch(), term, judged.version());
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
        ports.metrics().transition(transition);
        if (transition == Transition.VERDICT_UNDECIDED) {
            listener.onOutcomeUnknown(pending);
        } else if (outcome.isSuccess() && pending.cause() != EvictionCause.SILENT) {
            listener.onRemoved(pending);
        }
        LOG.info(
                "event={} broker={} address={} epoch={} term={} cause={} result={} outcome={}",
                pending.cause() == EvictionCause.SILENT ? "fence" : "expiry",
                pending.broker(),
                pending.registered().address(),
                pending.registered().epoch(),
                term,
                pending.cause(),
                transition,
                outcome);
        finish(List.of(pending));
    }

    /** One round of questions to every member. */
    private final class QueryRound {
        private final List<PendingEviction> pending;
        private final long askedNanos = ports.clock().nanoTime();
        private int awaited;

        QueryRound(List<PendingEviction> pending, int members) {
            this.pending = pending;
            this.awaited = members;
        }

        void onReply(Member member, Optional<LivenessReply> testimony) {
            if (closed) {
                return;
            }
            testimony.ifPresent(given -> listener.onReply(member, given, askedNanos));
            Map<BrokerKey, LivenessReply.Observation> statements = new HashMap<>();
            testimony.ifPresent(given -> given.observations().forEach(each -> statements.put(each.broker(), each)));
            for (PendingEviction each : pending) {
                LivenessReply.Observation statement = statements.get(each.broker());
                if (statement != null
                        && statement.epoch().equals(each.registered().epoch())) {
                    each.add(statement);
                } else {
                    each.markReplyMissing();
                }
            }
            awaited--;
            if (awaited == 0) {
                afterQuery(pending);
            }
        }
    }
}
