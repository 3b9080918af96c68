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
 * Remembers the hash of each broker's last large registration on the leader, so that other nodes need not forward the
 * same table. They send the hash first ({@link ControllerRequest.Offer}) and the body only if it is unknown here.
 *
 * <p>It knows the registrations that reached the controller, finished or not, and those that this node has yet to
 * parse. A failed registration is forgotten, and those of an earlier term are ignored. Thread-safe.
 */
final class RegistrationDeduplicator {
    private static final int BROKERS_MAX = 4_096;

    /** A registration that has reached the controller. */
    record Received(BrokerIdentity broker, RegistrationHash hash, Term term, CompletionStage<Outcome> outcome) {}

    private record Expected(BrokerKey broker, RegistrationHash hash) {}

    private final Map<BrokerKey, Received> latest = new LinkedHashMap<>(); // guarded by this; the oldest first
    private final Map<Expected, Integer> expected = new HashMap<>(); // guarded by this; with a count of copies

    /**
     * Announces a registration that this node is about to parse.
     *
     * @return to be run once when the registration has its outcome
     */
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

    /** Whether this node received the same registration and has not passed it to the controller yet. */
    synchronized boolean isExpected(ControllerRequest.Offer offer) {
        return expected.containsKey(new Expected(offer.broker(), offer.hash()));
    }

    /** Returns how many registrations this node is parsing or about to parse. */
    synchronized int expected() {
        return expected.size();
    }

    /** Records a registration. It replaces the broker's previous one, even if it has no hash itself. */
    void record(ControllerRequest.Register register, Term term, CompletionStage<Outcome> outcome) {
        BrokerIdentity broker = register.registration().broker();
        Received received = new Received(broker, register.hash(), term, outcome);
        synchronized (this) {
            latest.remove(broker.key());
            if (register.hash() == null) {
                return;
            }
            expected.remove(new Expected(broker.key(), register.hash())); // it has been parsed
            latest.put(broker.key(), received);
            if (latest.size() > BROKERS_MAX) {
                latest.remove(latest.keySet().iterator().next());
            }
        }
        outcome.whenComplete((result, fault) -> {
            if (fault != null || !result.isSuccess()) {
                forget(received);
            }
        });
    }

    private synchronized void forget(Received received) {
        latest.remove(received.broker().key(), received);
    }

    synchronized Optional<Received> find(ControllerRequest.Offer offer, Term term) {
        return Optional.ofNullable(latest.get(offer.broker()))
                .filter(received -> received.hash().equals(offer.hash()))
                .filter(received -> received.term().equals(term));
    }
}
