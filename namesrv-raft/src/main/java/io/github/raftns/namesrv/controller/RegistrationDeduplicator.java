package io.github.raftns.namesrv.controller;

import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Term;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The last large registration of each broker that came to the leader's desk, whether it is decided or not, and those that
 * this node still has to read: other nodes that were told the same ask for it ({@link ControllerRequest.Offer}) instead of sending
 * it. One that came to nothing is forgotten, and so is all of a former term. Any thread.
 */
final class RegistrationDeduplicator {
    private static final int BROKERS_MAX = 4_096;

    /** One of them. */
    record Heard(BrokerIdentity broker, RegistrationHash wording, Term term, CompletionStage<Outcome> outcome) {}

    private record Expected(BrokerKey broker, RegistrationHash wording) {}

    private final Map<BrokerKey, Heard> latest = new LinkedHashMap<>(); // guarded by this; the oldest first
    private final Map<Expected, Integer> expected = new HashMap<>(); // guarded by this; how often each

    /** @return to be run once when it is decided, which ends this */
    Runnable expect(BrokerKey broker, RegistrationHash hash) {
        Expected registration = new Expected(broker, hash);
        synchronized (this) {
            expected.merge(registration, 1, Integer::sum);
        }
        return () -> {
            synchronized (this) {
                expected.computeIfPresent(registration, (same, count) -> count == 1 ? null : count - 1);
            }
        };
    }

    /** Whether this node was told it too, and has not decided it. */
    synchronized boolean isExpected(ControllerRequest.Offer offer) {
        return expected.containsKey(new Expected(offer.broker(), offer.hash()));
    }

    /** How many this node reads now, or is about to. */
    synchronized int expected() {
        return expected.size();
    }

    /** Whatever its broker said before is not its last word any more. */
    void heard(ControllerRequest.Register register, Term term, CompletionStage<Outcome> outcome) {
        BrokerIdentity broker = register.registration().broker();
        Heard heard = new Heard(broker, register.hash(), term, outcome);
        synchronized (this) {
            latest.remove(broker.key());
            if (register.hash() == null) {
                return;
            }
            expected.remove(new Expected(broker.key(), register.hash())); // it has been read
            latest.put(broker.key(), heard);
            if (latest.size() > BROKERS_MAX) {
                latest.remove(latest.keySet().iterator().next());
            }
        }
        outcome.whenComplete((word, fault) -> {
            if (fault != null || !word.isSuccess()) {
                forget(heard);
            }
        });
    }

    private synchronized void forget(Heard heard) {
        latest.remove(heard.broker().key(), heard);
    }

    synchronized Optional<Heard> find(ControllerRequest.Offer offer, Term term) {
        return Optional.ofNullable(latest.get(offer.broker()))
                .filter(heard -> heard.wording().equals(offer.hash()))
                .filter(heard -> heard.term().equals(term));
    }
}
