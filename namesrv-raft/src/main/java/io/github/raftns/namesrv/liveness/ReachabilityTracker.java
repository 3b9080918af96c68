package io.github.raftns.namesrv.liveness;

import io.github.raftns.namesrv.probe.ProbeResult;
import io.github.raftns.namesrv.probe.Prober;
import io.github.raftns.rpc.model.BrokerKey;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * On which path brokers have answered this node (design D11, D12). Each registration's own address is dialled when it is
 * first seen here; one that does not answer yet, since its broker just starts or a switch is being set up, again and
 * again. Where a dial has failed the broker is asked on its channels to this node, until it answers once; what is known of
 * channels is not kept, for they end with the process.
 *
 * <p>A proof ends when the way does: an address that is silent while its broker is heard says nothing about the broker,
 * and would have it removed at the next restart of all nodes.
 *
 * <p>Owner of the leases only; results of dials come back to it.
 */
final class ReachabilityTracker {
    private static final Logger LOG = LoggerFactory.getLogger(ReachabilityTracker.class);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    /** How long after a dial without an answer the next one comes; the last of them for ever. */
    private static final List<Duration> BACKOFF =
            List.of(Duration.ofSeconds(3), Duration.ofSeconds(10), Duration.ofSeconds(60), Duration.ofMinutes(5));

    /** How old a proof may be before it is tried again. */
    private static final Duration RECHECK_AFTER = Duration.ofMinutes(10);

    /** A broker heard so lately should answer now. */
    private static final Duration RECENT_CONTACT = Duration.ofSeconds(2);

    /** How long a lost way casts doubt on those to other brokers: twice the time between registrations. */
    private static final Duration RECENT_LOSS = Duration.ofSeconds(60);

    /** A restarted node has all brokers to dial. */
    private static final int DIALS_MAX = 32;

    private final Prober prober;
    private final BrokerChannels channels;
    private final ReachabilityStore store;
    private final Executor owner;
    private final Map<BrokerKey, Proof> proven = new HashMap<>();
    private final Map<BrokerKey, BrokerDirectory.Registered> answeringOnChannels = new HashMap<>();
    private final Map<BrokerKey, Attempt> attempts = new TreeMap<>();
    private Map<BrokerKey, BrokerDirectory.Registered> brokers = Map.of();
    private int dialling;

    /** What was kept is tried again when its broker is heard first: much may have changed since. */
    ReachabilityTracker(
            Prober prober, BrokerChannels channels, ReachabilityStore keeper, Executor owner, long nowNanos) {
        this.prober = prober;
        this.channels = channels;
        this.store = keeper;
        this.owner = owner;
        for (ReachableAddress path : keeper.read()) {
            proven.put(path.broker(), new Proof(path, nowNanos - RECHECK_AFTER.toNanos()));
        }
    }

    /** Forgets who has gone, and has everybody else dialled who is not proven under this registration. */
    void follow(Map<BrokerKey, BrokerDirectory.Registered> now, long nowNanos) {
        brokers = now;
        boolean changed = proven.values().removeIf(proof -> !isOf(proof.path, brokers.get(proof.path.broker())));
        attempts.keySet().retainAll(brokers.keySet());
        answeringOnChannels
                .values()
                .removeIf(answering -> !brokers.containsKey(answering.broker())
                        || !isSame(answering, brokers.get(answering.broker())));
        brokers.forEach((key, registered) -> {
            if (!proven.containsKey(key)) {
                Attempt known = attempts.get(key);
                if (known == null || !isSame(known.registered, registered)) {
                    attempts.put(key, new Attempt(registered, nowNanos));
                }
            }
        });
        if (changed) {
            save();
        }
    }

    /**
     * A broker was heard. If that is a moment ago, an address that leads to it answers now; one that does not, twice in a
     * row, is proven no more.
     *
     * @param silent whether its address has left questions unanswered until then
     */
    void onContact(LastContact contact, boolean silent, long nowNanos) {
        BrokerDirectory.Registered registered = brokers.get(contact.broker());
        if (registered == null
                || !registered.epoch().equals(contact.epoch())
                || !isProven(registered)
                || attempts.containsKey(contact.broker())
                || contact.ageMillis(nowNanos) > RECENT_CONTACT.toMillis()) {
            return;
        }
        Proof proof = proven.get(contact.broker());
        if (silent || proof.contradicted || nowNanos - proof.checkedNanos >= RECHECK_AFTER.toNanos()) {
            proof.checkedNanos = nowNanos;
            attempts.put(contact.broker(), new Attempt(registered, nowNanos));
        }
    }

    /** Dials whoever is due, the longest first. */
    void tick(long nowNanos) {
        List<Attempt> due = attempts.values().stream()
                .filter(attempt -> attempt.isDue(nowNanos))
                .sorted(Comparator.comparingLong(attempt -> attempt.dueNanos - nowNanos))
                .toList();
        for (Attempt attempt : due) {
            if (dialling == DIALS_MAX) {
                return;
            }
            dial(attempt, nowNanos);
        }
    }

    /** The path that has answered; the address where both have. */
    ProbePath path(BrokerDirectory.Registered registered) {
        if (isProven(registered)) {
            return ProbePath.ADDRESS;
        }
        BrokerDirectory.Registered answering = answeringOnChannels.get(registered.broker());
        return answering != null && isSame(answering, registered) ? ProbePath.CHANNEL : ProbePath.NONE;
    }

    /** Whether its own address has answered. */
    boolean isProven(BrokerDirectory.Registered registered) {
        Proof proof = proven.get(registered.broker());
        return proof != null && isOf(proof.path, registered);
    }

    /**
     * Whether it lives and lost its proof a moment ago. Where many do, the way is at fault, and whoever has not been heard
     * since lost it as well.
     */
    boolean hasLostItsPath(BrokerDirectory.Registered registered, long nowNanos) {
        Attempt attempt = attempts.get(registered.broker());
        return attempt != null
                && isSame(attempt.registered, registered)
                && attempt.lost
                && nowNanos - attempt.beganNanos < RECENT_LOSS.toNanos();
    }

    /** The broker's address answered. */
    void prove(BrokerDirectory.Registered registered, long nowNanos) {
        attempts.remove(registered.broker());
        if (isProven(registered)) {
            proven.get(registered.broker()).contradicted = false;
        } else {
            ReachableAddress path = new ReachableAddress(registered.broker(), registered.epoch(), registered.address());
            proven.put(registered.broker(), new Proof(path, nowNanos));
            save();
        }
    }

    /** Whether a dial is under way. */
    boolean isDialling() {
        return dialling > 0;
    }

    private void dial(Attempt attempt, long nowNanos) {
        dialling++;
        attempt.pending = true;
        GuardedCall.make(
                () -> prober.ask(attempt.registered.address(), PROBE_TIMEOUT),
                ProbeResult.UNREACHABLE,
                owner,
                result -> {
                    dialling--;
                    ended(attempt, result, nowNanos);
                });
    }

    private void ended(Attempt attempt, ProbeResult result, long dialledNanos) {
        attempt.pending = false;
        if (attempts.get(attempt.registered.broker()) != attempt) {
            return; // gone meanwhile, or proven by a probe
        }
        if (result == ProbeResult.INCONCLUSIVE) {
            attempt.dueNanos = dialledNanos + 1; // behind all that were due with it
        } else if (result == ProbeResult.ANSWERED) {
            prove(attempt.registered, attempt.dueNanos);
        } else if (isProven(attempt.registered) && !proven.get(attempt.registered.broker()).contradicted) {
            attempts.remove(attempt.registered.broker());
            proven.get(attempt.registered.broker()).contradicted = true; // the broker may have died just after its word
        } else {
            attempt.lost |= withdraw(attempt.registered);
            attempt.failed();
            if (path(attempt.registered) == ProbePath.NONE) {
                probeOnChannels(attempt);
            }
        }
    }

    private boolean withdraw(BrokerDirectory.Registered registered) {
        boolean hadOne = proven.remove(registered.broker()) != null;
        if (hadOne) {
            LOG.warn(
                    "event=path-lost broker={} address={} epoch={} reason=heard-but-does-not-answer-there",
                    registered.broker(),
                    registered.address(),
                    registered.epoch());
            save();
        }
        return hadOne;
    }

    private void probeOnChannels(Attempt attempt) {
        BrokerDirectory.Registered asked = attempt.registered;
        GuardedCall.make(
                () -> channels.ask(asked.broker(), asked.epoch(), PROBE_TIMEOUT),
                ChannelProbe.Result.UNKNOWN,
                owner,
                word -> {
                    if (word == ChannelProbe.Result.ANSWERED && attempts.get(asked.broker()) == attempt) {
                        answeringOnChannels.put(asked.broker(), asked);
                    }
                });
    }

    private void save() {
        store.keep(proven.values().stream().map(proof -> proof.path).toList());
    }

    private static boolean isOf(ReachableAddress path, BrokerDirectory.Registered registered) {
        return registered != null
                && path.epoch().equals(registered.epoch())
                && path.address().equals(registered.address());
    }

    private static boolean isSame(BrokerDirectory.Registered one, BrokerDirectory.Registered other) {
        return one.epoch().equals(other.epoch()) && one.address().equals(other.address());
    }

    /** An address that has answered this node. */
    private static final class Proof {
        private final ReachableAddress path;
        private long checkedNanos;
        private boolean contradicted; // the last time its broker was heard

        Proof(ReachableAddress path, long checkedNanos) {
            this.path = path;
            this.checkedNanos = checkedNanos;
        }
    }

    /** One registration that is not proven yet, or is tried again. */
    private static final class Attempt {
        private final BrokerDirectory.Registered registered;
        private final long beganNanos;
        private long dueNanos;
        private int failures;
        private boolean pending;
        private boolean lost; // a proof

        Attempt(BrokerDirectory.Registered registered, long nowNanos) {
            this.registered = registered;
            this.beganNanos = nowNanos;
            this.dueNanos = nowNanos;
        }

        boolean isDue(long nowNanos) {
            return !pending && nowNanos - dueNanos >= 0;
        }

        void failed() {
            dueNanos += BACKOFF.get(Math.min(failures, BACKOFF.size() - 1)).toNanos();
            failures++;
        }
    }
}
