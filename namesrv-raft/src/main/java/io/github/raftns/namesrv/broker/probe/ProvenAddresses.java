package io.github.raftns.namesrv.broker.probe;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerKey;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Knows which addresses have answered this node's probes. Only there does a failed probe mean anything, since a
 * firewall fails it too. A registered broker's proof is stored across restarts. The address of a failover group's
 * replica stays proven in memory whether or not the replica is registered. Thread-safe; the lock is held only for work
 * in memory.
 */
public final class ProvenAddresses {
    private final ReachabilityStore store;
    private final Map<BrokerKey, ReachableAddress> registrations = new HashMap<>(); // guarded by this
    private final Set<BrokerAddress> answeredSinceStart = new HashSet<>(); // guarded by this
    private Set<BrokerAddress> replicas = Set.of(); // guarded by this

    public ProvenAddresses(ReachabilityStore store) {
        this.store = store;
        store.read().forEach(proof -> registrations.put(proof.broker(), proof));
    }

    public synchronized Optional<ReachableAddress> of(BrokerKey broker) {
        return Optional.ofNullable(registrations.get(broker));
    }

    /** A stored proof does not count here, because the network may have changed while this node was down. */
    public synchronized boolean hasAnsweredSinceStart(BrokerAddress address) {
        return answeredSinceStart.contains(address);
    }

    /** Returns whether the address has answered since this node's start, or has a stored proof. */
    public synchronized boolean hasEverAnswered(BrokerAddress address) {
        return hasAnsweredSinceStart(address)
                || registrations.values().stream()
                        .anyMatch(proof -> proof.address().equals(address));
    }

    public synchronized void answered(BrokerAddress address) {
        answeredSinceStart.add(address);
    }

    /** Records the answer of a registered broker, and returns whether the proof is new. */
    public synchronized boolean prove(ReachableAddress proof) {
        answered(proof.address());
        boolean isNew = !proof.equals(registrations.put(proof.broker(), proof));
        if (isNew) {
            store.keep(registrations.values());
        }
        return isNew;
    }

    /** Drops the proof of a live broker whose address no longer answers, and returns whether it had one. */
    public synchronized boolean withdraw(BrokerKey broker) {
        ReachableAddress proof = registrations.remove(broker);
        if (proof != null) {
            answeredSinceStart.remove(proof.address());
            store.keep(registrations.values());
        }
        return proof != null;
    }

    public synchronized void keepRegistrations(Predicate<ReachableAddress> isCurrent) {
        if (registrations.values().removeIf(isCurrent.negate())) {
            store.keep(registrations.values());
            forgetUnused();
        }
    }

    public synchronized void keepReplicas(Set<BrokerAddress> current) {
        replicas = Set.copyOf(current);
        forgetUnused();
    }

    private void forgetUnused() {
        Set<BrokerAddress> used = new HashSet<>(replicas);
        registrations.values().forEach(proof -> used.add(proof.address()));
        answeredSinceStart.retainAll(used);
    }
}
