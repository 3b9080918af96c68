package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Term;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Proposes {@link UnfenceBroker} for fenced brokers that turn out to be alive. At most one proposal is in flight for a
 * broker, and later callers share its outcome. Proposals are tracked here and not in {@link TrackedBroker}, because a
 * proposal may start before the leader tracks the registration, or end after it has stopped doing so.
 *
 * <p>Liveness thread only.
 */
final class Unfencer {
    private final Term term;
    private final LivenessService.Ports ports;
    private final TrackedBrokers brokers;
    private final TransitionLog transitions;
    private final Executor owner;
    private final BiConsumer<TrackedBroker, BrokerDirectory.Registered> update;
    private final Map<BrokerKey, List<Consumer<Outcome>>> inFlight = new HashMap<>();

    /** @param update receives the current version of a tracked registration whenever this class has read it */
    Unfencer(
            Term term,
            LivenessService.Ports ports,
            TrackedBrokers brokers,
            TransitionLog transitions,
            Executor owner,
            BiConsumer<TrackedBroker, BrokerDirectory.Registered> update) {
        this.term = term;
        this.ports = ports;
        this.brokers = brokers;
        this.transitions = transitions;
        this.owner = owner;
        this.update = update;
    }

    boolean isInFlight(BrokerKey broker) {
        return inFlight.containsKey(broker);
    }

    /** Unfences a broker, unless its fence has been lifted since the last tick. */
    void unfence(TrackedBroker state) {
        refresh(state).filter(BrokerDirectory.Registered::fenced).ifPresent(fenced -> unfence(fenced, outcome -> {}));
    }

    /** @param next receives the outcome of the proposal */
    void unfence(BrokerDirectory.Registered registered, Consumer<Outcome> next) {
        List<Consumer<Outcome>> waiting = inFlight.get(registered.broker());
        if (waiting != null) {
            waiting.add(next);
            return;
        }
        inFlight.put(registered.broker(), new ArrayList<>(List.of(next)));
        Origin origin = Origin.decidedBy(ports.self(), ports.wallClock().millis(), "it answers again");
        GuardedCall.make(
                () -> ports.proposer()
                        .propose(new UnfenceBroker(registered.broker(), registered.epoch(), term), origin, term),
                new Outcome.Unknown("a fault while proposing"),
                owner,
                outcome -> onOutcome(registered, outcome));
    }

    private void onOutcome(BrokerDirectory.Registered registered, Outcome outcome) {
        if (outcome.isSuccess()) {
            TrackedBroker state = brokers.get(registered.broker(), registered.epoch());
            if (state != null) {
                state.attempts().onUnfenceApplied();
                refresh(state);
            }
        } else {
            transitions.unfenceFailed(registered, outcome);
        }
        inFlight.remove(registered.broker()).forEach(next -> next.accept(outcome));
    }

    /** Updates the state from the current view. Returns the registration, or empty if it has gone. */
    private Optional<BrokerDirectory.Registered> refresh(TrackedBroker state) {
        Optional<BrokerDirectory.Registered> current = ports.directory()
                .find(state.broker())
                .filter(found -> found.epoch().equals(state.registered().epoch()));
        current.ifPresent(found -> update.accept(state, found));
        return current;
    }
}
