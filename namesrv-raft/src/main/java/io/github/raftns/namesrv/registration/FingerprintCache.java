package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.request.HandlerLimits;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.LogIndex;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Caches the fingerprints of registrations that are known to change nothing. A broker's periodic repeat is parsed and
 * diffed once, and from then on recognised by its fingerprint alone.
 *
 * <p>An entry is valid for exactly one revision of the broker name, since the diff read only that name's rows. At any
 * other revision it is a miss, and an outdated entry is dropped. Each broker has up to {@link #PER_BROKER_MAX} entries,
 * one per chunk of a split table, and there is a total limit too. The least recently used are evicted first.
 *
 * <p>Thread-safe: event loops read without a lock, and workers add. A lost race costs a parse, never a wrong answer.
 */
public final class FingerprintCache {
    /** One for each chunk of the largest split registration that is recognised. */
    static final int PER_BROKER_MAX = HandlerLimits.CHUNKS_MAX;

    private final int totalMax;
    private final ConcurrentMap<BrokerKey, Broker> brokers = new ConcurrentHashMap<>();
    private final AtomicInteger total = new AtomicInteger();
    private final AtomicLong uses = new AtomicLong();

    /** @param totalMax the limit on fingerprints for all brokers together */
    public FingerprintCache(int totalMax) {
        if (totalMax < PER_BROKER_MAX) {
            throw new IllegalArgumentException(
                    "the cache must hold at least " + PER_BROKER_MAX + " fingerprints, not " + totalMax);
        }
        this.totalMax = totalMax;
    }

    boolean isUnchanged(BrokerKey key, LogIndex revision, RegistrationFingerprint fingerprint) {
        Broker broker = brokers.get(key);
        if (broker == null) {
            return false;
        }
        if (!broker.revision.equals(revision)) {
            if (broker.revision.compareTo(revision) < 0) {
                drop(key, broker);
            }
            return false;
        }
        return broker.touch(fingerprint, uses.incrementAndGet());
    }

    /** @param revision the revision that was diffed against; ignored if a newer one is already cached */
    void remember(BrokerKey key, LogIndex revision, RegistrationFingerprint fingerprint) {
        brokers.compute(key, (same, known) -> {
            if (known != null && known.revision.compareTo(revision) > 0) {
                return known;
            }
            Broker broker = known;
            if (known == null || !known.revision.equals(revision)) {
                total.addAndGet(known == null ? 0 : -known.fingerprints.size());
                broker = new Broker(revision);
            }
            total.addAndGet(broker.add(fingerprint, uses.incrementAndGet()));
            return broker;
        });
        while (total.get() > totalMax && dropLeastRecentlyUsedBut(key)) {
            // one broker at a time
        }
    }

    /** Returns the number of cached fingerprints. */
    int size() {
        return total.get();
    }

    private boolean dropLeastRecentlyUsedBut(BrokerKey kept) {
        return brokers.entrySet().stream()
                .filter(entry -> !entry.getKey().equals(kept))
                .min(Comparator.comparingLong(entry -> entry.getValue().lastUse))
                .map(oldest -> {
                    drop(oldest.getKey(), oldest.getValue());
                    return true;
                })
                .orElse(false);
    }

    private void drop(BrokerKey key, Broker broker) {
        brokers.computeIfPresent(key, (same, known) -> {
            if (known != broker) {
                return known;
            }
            total.addAndGet(-known.fingerprints.size());
            return null;
        });
    }

    /**
     * Holds one broker's fingerprints. They are added and dropped only inside the outer map's atomic operation for that
     * broker, and are read and touched outside it.
     */
    private static final class Broker {
        private final LogIndex revision;
        private final ConcurrentMap<RegistrationFingerprint, Long> fingerprints =
                new ConcurrentHashMap<>(); // to last use
        private volatile long lastUse;

        Broker(LogIndex revision) {
            this.revision = revision;
        }

        /** Adds a fingerprint, and returns by how many the count has grown. */
        int add(RegistrationFingerprint fingerprint, long use) {
            int before = fingerprints.size();
            fingerprints.put(fingerprint, use);
            lastUse = use;
            while (fingerprints.size() > PER_BROKER_MAX) {
                fingerprints.remove(Collections.min(fingerprints.entrySet(), Map.Entry.comparingByValue())
                        .getKey());
            }
            return fingerprints.size() - before;
        }

        /** Records a use of the fingerprint, or returns false if it is not cached. */
        boolean touch(RegistrationFingerprint fingerprint, long use) {
            if (fingerprints.replace(fingerprint, use) == null) {
                return false;
            }
            lastUse = use;
            return true;
        }
    }
}
