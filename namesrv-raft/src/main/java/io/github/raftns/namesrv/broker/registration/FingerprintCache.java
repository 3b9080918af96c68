package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.LogIndex;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Caches the fingerprints of registrations that are known to change nothing. A broker's periodic repeat is parsed and
 * diffed once, and from then on recognised by its fingerprint alone.
 *
 * <p>An entry is valid for exactly one revision of the broker name, since the diff read only that name's rows. At any
 * other revision it is a miss, and an outdated entry is dropped. Each broker has up to {@link #PER_BROKER_MAX} entries,
 * one per chunk of a split table, and there is a total limit too. The least recently used are evicted first.
 * Thread-safe.
 */
public final class FingerprintCache {
    /** One for each chunk of the largest split registration that is recognised. */
    static final int PER_BROKER_MAX = HandlerLimits.CHUNKS_MAX;

    /** @param fingerprints the least recently used first */
    private record Broker(LogIndex revision, Set<RegistrationFingerprint> fingerprints) {}

    private final int totalMax;
    private final Map<BrokerKey, Broker> brokers = new LinkedHashMap<>(16, 0.75f, true); // in the order of use
    private int total;

    /** @param totalMax the limit on fingerprints for all brokers together */
    public FingerprintCache(int totalMax) {
        if (totalMax < PER_BROKER_MAX) {
            throw new IllegalArgumentException(
                    "the cache must hold at least " + PER_BROKER_MAX + " fingerprints, not " + totalMax);
        }
        this.totalMax = totalMax;
    }

    synchronized boolean isUnchanged(BrokerKey key, LogIndex revision, RegistrationFingerprint fingerprint) {
        dropIfOlder(key, revision);
        Broker broker = brokers.get(key);
        boolean cached = broker != null
                && broker.revision().equals(revision)
                && broker.fingerprints().remove(fingerprint);
        if (cached) {
            broker.fingerprints().add(fingerprint); // as the most recently used
        }
        return cached;
    }

    /** @param revision the revision that was diffed against; ignored if a newer one is already cached */
    synchronized void remember(BrokerKey key, LogIndex revision, RegistrationFingerprint fingerprint) {
        if (isUnchanged(key, revision, fingerprint)) {
            return;
        }
        Broker broker = brokers.computeIfAbsent(key, first -> new Broker(revision, new LinkedHashSet<>()));
        if (!broker.revision().equals(revision)) {
            return;
        }
        Set<RegistrationFingerprint> fingerprints = broker.fingerprints();
        if (fingerprints.size() == PER_BROKER_MAX) {
            fingerprints.remove(fingerprints.iterator().next());
        } else {
            total++;
        }
        fingerprints.add(fingerprint);
        while (total > totalMax) {
            drop(brokers.keySet().iterator().next());
        }
    }

    /** Returns the number of cached fingerprints. */
    synchronized int size() {
        return total;
    }

    private void dropIfOlder(BrokerKey key, LogIndex revision) {
        Broker broker = brokers.get(key);
        if (broker != null && broker.revision().compareTo(revision) < 0) {
            drop(key);
        }
    }

    private void drop(BrokerKey key) {
        total -= brokers.remove(key).fingerprints().size();
    }
}
