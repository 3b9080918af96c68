package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.broker.probe.ProvenAddresses;
import io.github.raftns.namesrv.broker.probe.ReachableAddress;
import io.github.raftns.namesrv.broker.probe.SharedProber;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Printable;
import io.github.raftns.rpc.model.StockTiming;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks on which path each broker answers this node's probes, so that a firewall is not mistaken for a dead broker. An
 * address that has answered is called proven.
 *
 * <p>Each registration's address is probed when this node first sees it, and again with backoff while it does not
 * answer, since the broker or the network may still be starting. The answer shows whether the broker logs probes; if it
 * does, this class does not probe it again while it is healthy. An address that several brokers have registered is
 * neither probed nor proven. If the address is unusable, the broker is probed on the channels where it logs no probes,
 * until it answers once. Proven addresses are stored; channels are not, as they end with the process.
 *
 * <p>An address that stops answering while its broker sends heartbeats is no longer proven. Otherwise the broker would
 * be removed at the next restart of all nodes.
 *
 * <p>Liveness thread only, except for {@link #interpret}; probe results come back to it as tasks.
 *
 * <p>A stock broker logs an error for every probe on its channel. At its address it logs an error under
 * {@code aclEnable} unless the node signs its probes, and a warning under enforced TLS unless the node uses TLS.
 */
final class ReachabilityTracker {
    private static final Logger LOG = LoggerFactory.getLogger(ReachabilityTracker.class);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

    /** The delays after consecutive failed probes; the last one repeats for ever. */
    private static final List<Duration> BACKOFF =
            List.of(Duration.ofSeconds(3), Duration.ofSeconds(10), Duration.ofSeconds(60), Duration.ofMinutes(5));

    /** How long an address stays proven before it is probed again. */
    private static final Duration RECHECK_AFTER = Duration.ofMinutes(10);

    /** A broker whose heartbeat is this recent should answer a probe. */
    private static final Duration RECENT_CONTACT = Duration.ofSeconds(2);

    /** How long a lost path suggests that paths to other brokers are lost too: two registration intervals. */
    private static final Duration RECENT_LOSS = StockTiming.DEFAULT_PERIOD.multipliedBy(2);

    /** Bounds concurrent probes, since a restarted node has all brokers to probe. */
    private static final int DIALS_MAX = 32;

    private final SharedProber prober;
    private final BrokerChannels channels;
    private final ProvenAddresses proven;
    private final Executor owner;
    private final Map<BrokerKey, BrokerDirectory.Registered> answeringOnChannels = new HashMap<>();
    private final Map<BrokerKey, Long> checkedNanos = new HashMap<>();
    private final Set<BrokerKey> contradicted = new HashSet<>(); // the first probe after a heartbeat failed
    private final Map<BrokerKey, Attempt> attempts = new TreeMap<>();
    private Map<BrokerKey, BrokerDirectory.Registered> brokers = Map.of();
    private SharedAddresses shared = new SharedAddresses(List.of());
    private int dialling;

    /** A stored address is probed again at its broker's first heartbeat, since the network may have changed. */
    ReachabilityTracker(SharedProber prober, BrokerChannels channels, ProvenAddresses proven, Executor owner) {
        this.prober = prober;
        this.channels = channels;
        this.proven = proven;
        this.owner = owner;
    }

    /** Forgets brokers that have gone, and schedules a probe for each registration that is not proven. */
    void follow(Map<BrokerKey, BrokerDirectory.Registered> now, long nowNanos) {
        brokers = now;
        shared = new SharedAddresses(brokers.values());
        proven.keepRegistrations(
                proof -> isOf(proof, brokers.get(proof.broker())) && !shared.contains(proof.address()));
        checkedNanos.keySet().retainAll(brokers.keySet());
        contradicted.retainAll(brokers.keySet());
        attempts.keySet().retainAll(brokers.keySet());
        answeringOnChannels
                .values()
                .removeIf(answering -> !brokers.containsKey(answering.broker())
                        || !isSame(answering, brokers.get(answering.broker())));
        brokers.forEach((key, registered) -> {
            if (shared.contains(registered.address())) {
                attempts.remove(key);
            } else if (!isProven(registered)) {
                Attempt known = attempts.get(key);
                if (known == null || !isSame(known.registered, registered)) {
                    attempts.put(key, new Attempt(registered, nowNanos));
                }
            }
        });
    }

    /**
     * Checks a proven address again when a fresh heartbeat shows that the broker should answer there. If it fails twice
     * in a row, the address is no longer proven.
     *
     * @param silent whether the broker has left probes unanswered until this heartbeat
     */
    void onContact(LastContact contact, boolean silent, long nowNanos) {
        BrokerDirectory.Registered registered = brokers.get(contact.broker());
        if (registered == null || !registered.epoch().equals(contact.epoch())) {
            return;
        }
        ProbePath path = path(registered);
        if (path == ProbePath.LOGGED || path == ProbePath.SHARED) {
            probeOnChannels(registered);
        }
        if (!isProven(registered)
                || attempts.containsKey(contact.broker())
                || contact.ageMillis(nowNanos) > RECENT_CONTACT.toMillis()) {
            return;
        }
        Long checked = checkedNanos.get(contact.broker());
        boolean old = path == ProbePath.ADDRESS && (checked == null || nowNanos - checked >= RECHECK_AFTER.toNanos());
        if (silent || old || contradicted.contains(contact.broker())) {
            checkedNanos.put(contact.broker(), nowNanos);
            attempts.put(contact.broker(), new Attempt(registered, nowNanos));
        }
    }

    /** Starts the probes that are due, the most overdue first. */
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

    /** Returns the path for repeated probes, preferring the address to a channel, or the reason why there is none. */
    ProbePath path(BrokerDirectory.Registered registered) {
        Optional<ReachableAddress> proof = proofOf(registered);
        if (proof.isPresent() && !proof.get().isLogged()) {
            return ProbePath.ADDRESS;
        }
        BrokerDirectory.Registered answering = answeringOnChannels.get(registered.broker());
        if (answering != null && isSame(answering, registered)) {
            return ProbePath.CHANNEL;
        }
        if (proof.isPresent()) {
            return ProbePath.LOGGED;
        }
        return shared.contains(registered.address()) ? ProbePath.SHARED : ProbePath.NONE;
    }

    /**
     * Returns what the result of a probe means for this broker. If it has sent real answers before, then it does not
     * enforce TLS, and a closed connection comes from a proxy in front of it. Any thread.
     */
    ProbeResult interpret(BrokerDirectory.Registered registered, ProbeResult result) {
        boolean sentAnswers = proofOf(registered)
                .filter(proof -> proof.answer() != ProbeResult.CLOSED)
                .isPresent();
        return result == ProbeResult.CLOSED && sentAnswers ? ProbeResult.UNREACHABLE : result;
    }

    /** Whether its own address has answered. */
    boolean isProven(BrokerDirectory.Registered registered) {
        return proofOf(registered).isPresent();
    }

    private Optional<ReachableAddress> proofOf(BrokerDirectory.Registered registered) {
        return proven.of(registered.broker()).filter(proof -> isOf(proof, registered));
    }

    /**
     * Whether the broker is alive but its address recently stopped answering. If that is true of many, the network is
     * at fault, and brokers without a heartbeat since have probably lost their path too.
     */
    boolean hasLostItsPath(BrokerDirectory.Registered registered, long nowNanos) {
        Attempt attempt = attempts.get(registered.broker());
        return attempt != null
                && isSame(attempt.registered, registered)
                && attempt.lost
                && nowNanos - attempt.beganNanos < RECENT_LOSS.toNanos();
    }

    /** Records that the broker's address has answered a probe. */
    void prove(BrokerDirectory.Registered registered, ProbeResult answer, long nowNanos) {
        attempts.remove(registered.broker());
        ReachableAddress path =
                new ReachableAddress(registered.broker(), registered.epoch(), registered.address(), answer);
        contradicted.remove(registered.broker());
        if (!shared.contains(registered.address()) && proven.prove(path)) {
            checkedNanos.put(registered.broker(), nowNanos);
        }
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
                    ended(attempt, interpret(attempt.registered, result), nowNanos);
                });
    }

    private void ended(Attempt attempt, ProbeResult result, long dialledNanos) {
        attempt.pending = false;
        if (attempts.get(attempt.registered.broker()) != attempt) {
            return; // gone meanwhile, or proven by a probe
        }
        if (result == ProbeResult.INCONCLUSIVE) {
            attempt.dueNanos = dialledNanos + 1; // retry after the other probes that were due at that time
        } else if (result.isAnswer()) {
            prove(attempt.registered, result, attempt.dueNanos);
        } else if (isProven(attempt.registered) && contradicted.add(attempt.registered.broker())) {
            attempts.remove(attempt.registered.broker()); // the broker may just have died, so keep its proof
        } else {
            attempt.lost |= withdraw(attempt.registered);
            attempt.failed();
            if (path(attempt.registered) == ProbePath.NONE) {
                probeOnChannels(attempt.registered);
            }
        }
    }

    private boolean withdraw(BrokerDirectory.Registered registered) {
        boolean hadOne = proven.withdraw(registered.broker());
        if (hadOne) {
            LOG.warn(
                    "event=path-lost broker={} address={} epoch={} reason=heard-but-does-not-answer-there",
                    Printable.field(registered.broker()),
                    Printable.field(registered.address()),
                    registered.epoch());
        }
        return hadOne;
    }

    private void probeOnChannels(BrokerDirectory.Registered asked) {
        if (!channels.hasUnlogged(asked.broker(), asked.epoch())) {
            return;
        }
        GuardedCall.make(
                () -> channels.askUnlogged(asked.broker(), asked.epoch(), PROBE_TIMEOUT),
                ChannelProbe.Result.UNKNOWN,
                owner,
                result -> {
                    BrokerDirectory.Registered current = brokers.get(asked.broker());
                    if (result == ChannelProbe.Result.ANSWERED && current != null && isSame(asked, current)) {
                        answeringOnChannels.put(asked.broker(), asked);
                    }
                });
    }

    private static boolean isOf(ReachableAddress path, BrokerDirectory.Registered registered) {
        return registered != null
                && path.epoch().equals(registered.epoch())
                && path.address().equals(registered.address());
    }

    private static boolean isSame(BrokerDirectory.Registered one, BrokerDirectory.Registered other) {
        return one.epoch().equals(other.epoch()) && one.address().equals(other.address());
    }

    /** The probing of one registration that is not proven yet, or is being checked again. */
    private static final class Attempt {
        private final BrokerDirectory.Registered registered;
        private final long beganNanos;
        private long dueNanos;
        private int failures;
        private boolean pending;
        private boolean lost; // it was proven before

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
