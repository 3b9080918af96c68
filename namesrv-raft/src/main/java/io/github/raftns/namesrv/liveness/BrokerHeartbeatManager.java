package io.github.raftns.namesrv.liveness;

import io.github.raftns.namesrv.command.FenceCause;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.command.UnfenceBroker;
import io.github.raftns.namesrv.leadership.LivenessQueryHandler;
import io.github.raftns.namesrv.leadership.LivenessReply;
import io.github.raftns.namesrv.leadership.Member;
import io.github.raftns.namesrv.metrics.Transition;
import io.github.raftns.namesrv.probe.ProbeResult;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a leader does for liveness in one term. It begins with a full lease for everybody, whatever was known before
 * (design A7), is told again who hung up lately, and ends with the term; what comes back after that finds it closed.
 *
 * <p>Each tick: follow the view; take in what was heard; ask the silent; lift fences of those that live; bring the
 * verdicts that are due, unless the guard holds them back.
 *
 * <p>Owner of the leases only.
 */
final class BrokerHeartbeatManager implements EvictionCoordinator.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerHeartbeatManager.class);

    /** Within this time of its end a registration counts as endangered, for the guard (design D13). */
    private static final Duration ENDANGERED = Duration.ofSeconds(10);

    /** A short lease is near its end most of the time. */
    private static final int ENDANGERED_PART = 4;

    /** Questions without an answer before silence means anything: one may be lost. */
    private static final int UNANSWERED_MIN = 2;

    /** How long a verdict that has been brought makes renewals doubtful on this node. */
    static final Duration DOUBT = Duration.ofSeconds(10);

    private final Term term;
    private final LivenessService.Ports ports;
    private final LivenessLimits limits;
    private final ContactBuffer buffer;
    private final BrokerChannels channels;
    private final ReachabilityTracker paths;
    private final SuspectSet suspects;
    private final Executor owner;
    private final long originNanos;
    private final LeaseTable leases;
    private final Map<BrokerKey, BrokerHeartbeatState> vitals = new LinkedHashMap<>();
    private final ProbeScheduler probes;
    private final SelfPreservation guard;
    private final EvictionCoordinator evictions;
    private final LeadershipConfirmations confirmations;
    private final Map<BrokerKey, List<Consumer<Outcome>>> lifting = new HashMap<>();
    private final Set<Epoch> removed = new HashSet<>(); // by verdicts, while the view still shows them
    private final Map<Epoch, EvictionCause> unknown =
            new HashMap<>(); // verdicts whose fate nobody told, of who is still shown
    private final Set<Epoch> inDoubt = new HashSet<>(); // those that such a verdict may still remove
    private final Set<Epoch> unknownFences = new HashSet<>(); // the same of fences
    private final List<Disconnect> early = new ArrayList<>(); // of registrations that this node does not show yet
    private List<BrokerDirectory.Registered> registered = List.of();
    private LogIndex followed = LogIndex.NONE;
    private boolean open = true;
    private boolean rollKnown;

    BrokerHeartbeatManager(
            Term term,
            LivenessService.Ports ports,
            LivenessLimits limits,
            LagAwareProber questions,
            ContactBuffer buffer,
            BrokerChannels channels,
            ReachabilityTracker paths,
            SuspectSet suspects,
            LivenessQueryHandler queryHandler,
            Executor owner,
            long nowNanos) {
        this.term = term;
        this.ports = ports;
        this.limits = limits;
        this.buffer = buffer;
        this.channels = channels;
        this.paths = paths;
        this.suspects = suspects;
        this.owner = owner;
        this.originNanos = nowNanos;
        this.leases = new LeaseTable(nowNanos, limits.timeout());
        this.probes = new ProbeScheduler(questions, channels, paths, limits, owner, this::examined);
        this.guard = new SelfPreservation(ports.metrics());
        this.confirmations = new LeadershipConfirmations(ports.barrier(), owner);
        this.evictions =
                new EvictionCoordinator(term, ports, queryHandler, limits.queryTimeout(), owner, confirmations, this);
    }

    Term term() {
        return term;
    }

    boolean selfPreservationOn() {
        return guard.isOn();
    }

    void tick(Optional<BrokerDirectory.Snapshot> changedRoll) {
        // one taken before a hang-up, or the beginning of this office, made it follow a later one is old
        changedRoll.filter(cut -> cut.at().value() > followed.value()).ifPresent(this::follow);
        takeIn();
        List<Disconnect> due = List.copyOf(early);
        early.clear();
        due.forEach(this::onDisconnect);
        long now = now();
        probes.tick(vitals.values(), now);
        vitals.values().forEach(this::liftIfAlive);
        judge(now);
    }

    /** This node did not run for so long, and heard nobody (design A7). */
    void postpone(long nanos) {
        takeIn(); // what was heard before the pause is postponed like the rest
        leases.postponeAll(nanos, ports.clock().nanoTime());
        vitals.values().forEach(each -> each.postpone(nanos, now()));
    }

    /**
     * A registration's last channel on some node was closed by its peer. Nobody says so again in this term: a broker
     * that dies right after it registered may be one that the last tick had not seen, and that another node applied
     * before this one.
     */
    void onDisconnect(Disconnect disconnect) {
        long epoch = disconnect.epoch().index();
        if (epoch > followed.value()) {
            follow(ports.directory().take());
        }
        if (epoch > followed.value()) {
            early.add(disconnect);
            return;
        }
        BrokerHeartbeatState known = vitals.get(disconnect.broker());
        if (known != null && known.registered().epoch().equals(disconnect.epoch())) {
            takeIn();
            long at = disconnect.atNanos() - originNanos;
            known.onDisconnect(at, now(), at >= -limits.queryTimeout().toNanos());
            if (known.disconnected()) {
                doubt(known.registered());
                probes.probeNow(known, now());
            }
        }
    }

    /** Completes the word once it is known whether the registration stands. */
    void confirm(BrokerKey broker, Epoch epoch, CompletableFuture<Outcome> word) {
        takeIn();
        confirmations.await(leads -> {
            if (!open) {
                word.complete(new Outcome.NotLeader(""));
            } else if (leads) {
                answer(broker, epoch, word);
            } else {
                word.complete(new Outcome.Unknown("this node may not lead any more"));
            }
        });
    }

    void close() {
        open = false;
        evictions.close();
        guard.close();
    }

    /** For people: what is known of each registration. */
    Map<BrokerKey, LivenessSnapshot> snapshots() {
        Map<BrokerKey, LivenessSnapshot> shown = new HashMap<>();
        vitals.forEach((key, each) -> {
            Optional<Lease> lease = leases.find(key);
            shown.put(
                    key,
                    new LivenessSnapshot(
                            each.registered().epoch(),
                            lease.map(Lease::deadlineNanos).orElse(0L) + originNanos,
                            paths.path(each.registered()),
                            evictions.cause(key),
                            each.disconnected(),
                            each.unansweredProbes(),
                            each.refusing(),
                            each.contacted(),
                            lease.map(Lease::spared).orElse(false)));
        });
        return shown;
    }

    private long now() {
        return ports.clock().nanoTime() - originNanos;
    }

    /** A lease ends by this time: what renews it may be waiting in a socket. */
    private long readUntil(long now) {
        return now - ports.lag().behindNanos();
    }

    /** The registrations as they are now; the first time, whoever is there gets a full lease. */
    void follow(BrokerDirectory.Snapshot cut) {
        long nowNanos = ports.clock().nanoTime();
        leases.follow(cut.brokers(), nowNanos);
        registered = cut.brokers();
        followed = cut.at();
        Set<BrokerKey> present = new HashSet<>();
        for (BrokerDirectory.Registered each : registered) {
            present.add(each.broker());
            BrokerHeartbeatState known = vitals.get(each.broker());
            if (known == null || !known.registered().epoch().equals(each.epoch())) {
                if (known != null) {
                    left(known, "replaced");
                }
                vitals.put(each.broker(), new BrokerHeartbeatState(each, nowNanos - originNanos));
                if (rollKnown) {
                    ports.metrics().transition(Transition.UP);
                    LOG.info(
                            "event=up broker={} address={} epoch={} reason={}",
                            each.broker(),
                            each.address(),
                            each.epoch(),
                            known == null ? "registered" : "registered-anew");
                }
            } else {
                shows(known, each);
            }
        }
        vitals.entrySet().removeIf(entry -> {
            boolean gone = !present.contains(entry.getKey());
            if (gone) {
                left(entry.getValue(), "goodbye");
            }
            return gone;
        });
        rollKnown = true;
    }

    /** The same registration as the view shows it now. A fence goes by our verdict, or by a registration. */
    private void shows(BrokerHeartbeatState known, BrokerDirectory.Registered shown) {
        if (known.registered().fenced() && !shown.fenced()) {
            ports.metrics().transition(Transition.UNFENCED);
            LOG.info(
                    "event=unfence broker={} address={} epoch={} term={} silentMillis={} reason={}",
                    shown.broker(),
                    shown.address(),
                    shown.epoch(),
                    term,
                    TimeUnit.NANOSECONDS.toMillis(known.silence(now())),
                    lifting.containsKey(shown.broker()) ? "alive" : "registered");
        }
        if (!known.registered().fenced() && shown.fenced() && unknownFences.remove(shown.epoch())) {
            ports.metrics().transition(Transition.FENCED);
            LOG.info(
                    "event=fence broker={} address={} epoch={} term={} cause={} result={} outcome=seen-in-the-state",
                    shown.broker(),
                    shown.address(),
                    shown.epoch(),
                    term,
                    EvictionCause.SILENT,
                    Transition.FENCED);
        }
        known.update(shown);
    }

    /** By its own word, unless a verdict of ours is the reason, which may have come true though nobody told us so. */
    private void left(BrokerHeartbeatState gone, String reason) {
        BrokerDirectory.Registered registered = gone.registered();
        unknownFences.remove(registered.epoch());
        inDoubt.remove(registered.epoch());
        EvictionCause undecided = unknown.remove(registered.epoch());
        if (undecided != null) {
            ports.metrics().transition(undecided.transition());
            LOG.info(
                    "event=expiry broker={} address={} epoch={} term={} cause={} result={} outcome=seen-in-the-state",
                    registered.broker(),
                    registered.address(),
                    registered.epoch(),
                    term,
                    undecided,
                    undecided.transition());
        } else if (evictions.proposed(registered.broker()).isEmpty() && !removed.remove(registered.epoch())) {
            ports.metrics().transition(Transition.LEFT);
            LOG.info(
                    "event=left broker={} address={} epoch={} reason={}",
                    registered.broker(),
                    registered.address(),
                    registered.epoch(),
                    reason);
        }
    }

    /** Everything that was heard so far goes into leases and vitals. */
    private void takeIn() {
        long now = ports.clock().nanoTime();
        for (LastContact contact : buffer.drain()) {
            leases.renew(contact);
            BrokerHeartbeatState known = vitals.get(contact.broker());
            if (known != null && known.registered().epoch().equals(contact.epoch())) {
                paths.onContact(contact, known.unansweredProbes() >= UNANSWERED_MIN, now);
                known.onContact(contact.atNanos() - originNanos, contact.earliestNanos() - originNanos);
                unknown.remove(contact.epoch());
                liftIfAlive(known);
            }
        }
    }

    @Override
    public void onReply(Member from, LivenessReply reply, long askedNanos) {
        long nowNanos = ports.clock().nanoTime();
        for (LivenessReply.Observation each : reply.observations()) {
            if (each.contactAgeMillis() >= 0) {
                buffer.add(new LastContact(
                        each.broker(),
                        each.epoch(),
                        nowNanos - TimeUnit.MILLISECONDS.toNanos(each.contactAgeMillis()),
                        askedNanos - TimeUnit.MILLISECONDS.toNanos(each.contactAgeMaxMillis()),
                        from.id()));
            }
            BrokerHeartbeatState known = vitals.get(each.broker());
            if (known != null && known.registered().epoch().equals(each.epoch())) {
                if (each.answers()) {
                    known.onAnswer(askedNanos - originNanos, now());
                }
                if (each.channels() > 0) {
                    known.onChannelReported(askedNanos - originNanos);
                }
            }
        }
        takeIn();
    }

    private void examined(BrokerHeartbeatState asked, ProbePath path, ProbeResult result) {
        if (!open || vitals.get(asked.registered().broker()) != asked) {
            return;
        }
        asked.onProbeResult(result, now());
        if (result == ProbeResult.ANSWERED) {
            if (path == ProbePath.ADDRESS) {
                paths.prove(asked.registered(), ports.clock().nanoTime());
            }
            liftIfAlive(asked);
        } else {
            probes.probeIfDue(asked, now()); // no gap: whoever goes on answers the question that is pending
        }
    }

    private void judge(long now) {
        guard.update(registered, endangered(now), ports.clock().nanoTime());
        List<PendingEviction> due = new ArrayList<>();
        for (Lease lease : leases.expiredAt(readUntil(now) + originNanos)) {
            BrokerKey broker = lease.broker();
            if (!evictions.has(broker) && !isHeldBack(broker, EvictionCause.EXPIRED)) {
                due.add(new PendingEviction(vitals.get(broker).registered(), EvictionCause.EXPIRED));
            }
        }
        for (BrokerHeartbeatState each : vitals.values()) {
            if (each.isFailing() && !evictions.has(each.registered().broker())) {
                evidence(each, now).ifPresent(cause -> due.add(new PendingEviction(each.registered(), cause)));
            }
        }
        due.forEach(each -> doubt(each.registered()));
        // some cannot be decided while a member is away, and come again at once: the others must have their turn
        due.sort(Comparator.comparingLong(each -> vitals.get(each.broker()).evictionStartedNanos()));
        List<PendingEviction> first = due.subList(0, Math.min(due.size(), evictions.capacity()));
        first.forEach(each -> vitals.get(each.broker()).onEvictionStarted(now));
        evictions.start(first);
    }

    private Set<BrokerKey> endangered(long now) {
        Set<BrokerKey> endangered = new HashSet<>();
        for (BrokerHeartbeatState each : vitals.values()) {
            if (isEndangered(each, now)) {
                endangered.add(each.registered().broker());
            }
        }
        if (limits.fences() && !endangered.isEmpty()) {
            // as silent, though they live: so may the others
            vitals.values().stream()
                    .map(BrokerHeartbeatState::registered)
                    .filter(each -> paths.hasLostItsPath(each, now + originNanos))
                    .forEach(each -> endangered.add(each.broker()));
        }
        return endangered;
    }

    private void doubt(BrokerDirectory.Registered registered) {
        suspects.add(registered.broker(), registered.epoch(), ports.clock().nanoTime() + DOUBT.toNanos());
    }

    /**
     * What removes or fences it now while its lease runs, if anything. A fence first: it needs less than a removal, for
     * which a member that cannot be asked may be missing for hours.
     */
    private Optional<EvictionCause> evidence(BrokerHeartbeatState each, long now) {
        if (isDue(each, EvictionCause.EXPIRED, now)) {
            return Optional.empty();
        }
        return Stream.of(EvictionCause.SILENT, EvictionCause.HUNG_UP, EvictionCause.REFUSED)
                .filter(cause ->
                        isDue(each, cause, now) && !isHeldBack(each.registered().broker(), cause))
                .findFirst();
    }

    private boolean isDue(BrokerHeartbeatState each, EvictionCause cause, long now) {
        BrokerDirectory.Registered registered = each.registered();
        return switch (cause) {
            case EXPIRED -> leases.find(registered.broker())
                    .map(lease -> lease.deadlineNanos() <= readUntil(now))
                    .orElse(false);
                // the node by which it has just come back may not know yet of the channel that it has there
            case HUNG_UP -> each.disconnected()
                    && each.sinceDisconnected(now) >= limits.disconnectGrace().toNanos()
                    && each.silence(now) >= limits.queryTimeout().toNanos()
                    && speaksAgainst(each);
            case REFUSED -> !each.contacted()
                    && each.sinceRefusing(now) >= limits.refusalGrace().toNanos()
                    && paths.isProven(registered);
            case SILENT -> limits.fences()
                    && !registered.fenced()
                    && each.unansweredProbes() >= UNANSWERED_MIN
                    && each.silence(now)
                            >= limits.fenceAfter().minus(limits.queryTimeout()).toNanos()
                    && paths.path(registered) != ProbePath.NONE;
        };
    }

    /**
     * Of one that hung up longer ago the last leader may have had an answer, and told nobody: a silence of now is no
     * part of that end, only a host that refuses is.
     */
    private boolean speaksAgainst(BrokerHeartbeatState hungUp) {
        if (!hungUp.disconnectedRecently()) {
            return paths.isProven(hungUp.registered()) && hungUp.refusing();
        }
        return !paths.isProven(hungUp.registered()) || hungUp.unansweredSinceDisconnect() > 0;
    }

    @Override
    public boolean isStillDue(PendingEviction pending) {
        takeIn(); // a report may have come in since the last tick
        BrokerDirectory.Registered judged = pending.registered();
        BrokerHeartbeatState known = vitals.get(judged.broker());
        if (known == null
                || !known.registered().epoch().equals(judged.epoch())
                || !isDue(known, pending.cause(), now())) {
            return false;
        }
        return switch (pending.cause()) {
            case EXPIRED -> true;
                // a member that nobody could ask may have a channel, unless the host itself says that nobody is there
            case HUNG_UP, REFUSED -> !pending.isConnected()
                    && !pending.answers()
                    && channels.open(judged.broker(), judged.epoch()) == 0
                    && (!pending.isReplyMissing() || known.refusing())
                    && !isHeldBack(judged.broker(), pending.cause());
                // it may have gone on since the questions that it did not answer
            case SILENT -> !pending.answers()
                    && !guard.protects(judged.broker())
                    && !ports.lag().wasBehindSince(known.evictionStartedNanos() + originNanos);
        };
    }

    @Override
    public Duration remainingDelay(PendingEviction pending) {
        BrokerHeartbeatState known = vitals.get(pending.broker());
        return pending.cause() != EvictionCause.SILENT || known == null
                ? Duration.ZERO
                : limits.fenceAfter().minusNanos(known.silence(now()));
    }

    @Override
    public FenceCause fenceCause(PendingEviction pending) {
        return paths.isProven(pending.registered()) ? FenceCause.ADDRESS_SILENT : FenceCause.CHANNEL_SILENT;
    }

    @Override
    public void onRemoved(PendingEviction decided) {
        BrokerHeartbeatState shown = vitals.get(decided.broker());
        if (shown != null
                && shown.registered().epoch().equals(decided.registered().epoch())) {
            removed.add(shown.registered().epoch());
            unknown.remove(shown.registered().epoch()); // of an earlier try
        }
    }

    @Override
    public void onOutcomeUnknown(PendingEviction pending) {
        BrokerHeartbeatState shown = vitals.get(pending.broker());
        if (shown != null
                && shown.registered().epoch().equals(pending.registered().epoch())) {
            if (pending.cause() == EvictionCause.SILENT) {
                unknownFences.add(pending.registered().epoch());
            } else {
                unknown.put(pending.registered().epoch(), pending.cause());
                inDoubt.add(pending.registered().epoch());
            }
        }
    }

    /** Would go within ten seconds, as far as its silence says, not its own closed port. */
    private boolean isEndangered(BrokerHeartbeatState each, long now) {
        Optional<Lease> lease = leases.find(each.registered().broker());
        boolean leaseEnds = lease.isPresent()
                && lease.get().deadlineNanos() - now
                        <= Math.min(ENDANGERED.toNanos(), lease.get().timeoutNanos() / ENDANGERED_PART);
        boolean silent = limits.fences()
                && each.unansweredProbes() >= UNANSWERED_MIN
                && !each.registered().fenced()
                && paths.path(each.registered()) != ProbePath.NONE;
        boolean spared =
                lease.isPresent() && lease.get().spared(); // else the guard would drop those that end a little later
        return leaseEnds || spared || ((silent || each.disconnectedRecently()) && !each.refusing());
    }

    private boolean isHeldBack(BrokerKey broker, EvictionCause cause) {
        if (!guard.protects(broker)) {
            return false;
        }
        return switch (cause) {
            case EXPIRED -> leases.spare(broker);
            case HUNG_UP -> !vitals.get(broker).refusing();
            case REFUSED -> false;
            case SILENT -> true;
        };
    }

    /** A fenced broker that was heard, or answered, since it fell silent. */
    private void liftIfAlive(BrokerHeartbeatState each) {
        BrokerDirectory.Registered registered = each.registered();
        if (!registered.fenced() || !each.contacted()) {
            return;
        }
        Duration silenceMin = limits.fences() ? limits.fenceAfter().minus(limits.queryTimeout()) : limits.probeAfter();
        if (each.silence(now()) < silenceMin.toNanos()) {
            // since the view was followed last the fence may have been lifted
            ports.directory()
                    .find(registered.broker())
                    .filter(now -> now.epoch().equals(registered.epoch()))
                    .ifPresent(now -> {
                        shows(each, now);
                        if (now.fenced()) {
                            lift(now, outcome -> {});
                        }
                    });
        }
    }

    /** @param next hears what became of it */
    private void lift(BrokerDirectory.Registered registered, Consumer<Outcome> next) {
        List<Consumer<Outcome>> waiting = lifting.get(registered.broker());
        if (waiting != null) {
            waiting.add(next);
            return;
        }
        lifting.put(registered.broker(), new ArrayList<>(List.of(next)));
        GuardedCall.make(
                () -> ports.proposer().propose(new UnfenceBroker(registered.broker(), registered.epoch(), term), term),
                new Outcome.Unknown("a fault while proposing"),
                owner,
                outcome -> lifted(registered, outcome));
    }

    private void lifted(BrokerDirectory.Registered registered, Outcome outcome) {
        BrokerHeartbeatState known = vitals.get(registered.broker());
        if (outcome.isSuccess()) {
            inDoubt.remove(registered.epoch()); // the verdict would have come first
            if (known != null && known.registered().epoch().equals(registered.epoch())) {
                ports.directory()
                        .find(registered.broker())
                        .filter(now -> now.epoch().equals(registered.epoch()))
                        .ifPresent(now -> shows(known, now));
            }
        } else {
            LOG.warn(
                    "event=unfence-failed broker={} epoch={} outcome={}",
                    registered.broker(),
                    registered.epoch(),
                    outcome);
        }
        lifting.remove(registered.broker()).forEach(next -> next.accept(outcome));
    }

    /**
     * This node led when the question came, and shows what was committed then; the sign of life is taken in. What is not
     * committed yet it cannot see: where a verdict may still come, something is written behind it, and says whether it has.
     */
    private void answer(BrokerKey broker, Epoch epoch, CompletableFuture<Outcome> word) {
        Optional<PendingEviction> logged = evictions.proposed(broker);
        if (logged.isPresent() && logged.get().registered().epoch().equals(epoch)) {
            logged.get().whenFinished(() -> confirm(broker, epoch, word));
            return;
        }
        Optional<BrokerDirectory.Registered> found =
                ports.directory().find(broker).filter(each -> each.epoch().equals(epoch));
        if (found.isEmpty()) {
            word.complete(new Outcome.Refused(Refusal.UNKNOWN_BROKER, broker + " is not registered at epoch " + epoch));
        } else if (found.get().fenced() || inDoubt.contains(epoch)) {
            lift(
                    found.get(),
                    outcome -> word.complete(
                            outcome.isSuccess()
                                    ? new Outcome.Unchanged(ports.directory().at())
                                    : outcome));
        } else {
            word.complete(new Outcome.Unchanged(ports.directory().at()));
        }
    }
}
