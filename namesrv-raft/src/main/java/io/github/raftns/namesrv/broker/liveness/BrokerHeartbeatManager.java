package io.github.raftns.namesrv.broker.liveness;

import static io.github.raftns.namesrv.replication.leadership.LivenessMessages.brokerOf;
import static io.github.raftns.namesrv.replication.leadership.LivenessMessages.epochOf;

import io.github.raftns.namesrv.broker.liveness.BrokerFacts.Connection;
import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.replication.leadership.LivenessMessages;
import io.github.raftns.namesrv.replication.leadership.LivenessQueryHandler;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Tracks, on the leader and for one term, which brokers are alive, and starts the eviction of those that are not. A
 * broker begins the term with a full lease unless it is fenced as silent, because a new leader cannot know what its
 * predecessor received. Results that arrive after {@link #close} start nothing.
 *
 * <p>This class feeds registrations, heartbeats, disconnects and probe results into one {@link TrackedBroker}
 * per broker. Each tick it applies changes of the route view, drains the heartbeats, probes silent brokers, unfences
 * those that are alive, and hands what {@link LivenessRules} finds due to the {@link EvictionCoordinator}.
 *
 * <p>Liveness thread only.
 *
 * <p>After a failed leadership transfer the term is the same, and the leases are extended by the time lost.
 */
final class BrokerHeartbeatManager implements EvictionCoordinator.Listener {
    private final Term term;
    private final LivenessService.Ports ports;
    private final LivenessLimits limits;
    private final HeartbeatBuffer heartbeats;
    private final ReachabilityTracker reachability;
    private final TrackedBrokers brokers;
    private final TransitionLog transitions;
    private final ProbeScheduler probes;
    private final SelfPreservation selfPreservation;
    private final LivenessRules rules;
    private final BrokerChannels channels;
    private final boolean afterStart;
    private final EvictionCoordinator evictions;
    private final Unfencer unfencer;
    private final RenewalConfirmer renewals;
    private final Executor owner;

    /** Disconnects of registrations that this node has not applied yet, and so has no state for. */
    private final List<Disconnect> earlyDisconnects = new ArrayList<>();

    private BrokerDirectory.Snapshot followed = new BrokerDirectory.Snapshot(LogIndex.NONE, List.of());
    private long heardAnyNanos = TrackedBrokers.NEVER; // as of the last tick
    private boolean initialized;
    private boolean open = true;

    BrokerHeartbeatManager(
            Term term,
            LivenessService.Ports ports,
            LivenessLimits limits,
            HeartbeatBuffer heartbeats,
            BrokerChannels channels,
            ReachabilityTracker reachability,
            boolean afterStart,
            LivenessQueryHandler queryHandler,
            Executor owner,
            long nowNanos) {
        this.term = term;
        this.ports = ports;
        this.limits = limits;
        this.heartbeats = heartbeats;
        this.reachability = reachability;
        this.owner = owner;
        this.brokers = new TrackedBrokers(ports.clock(), nowNanos);
        this.transitions = new TransitionLog(term, ports.metrics());
        this.probes = new ProbeScheduler(ports.prober(), channels, reachability, limits, owner, this::onProbeResult);
        this.selfPreservation = new SelfPreservation(ports.metrics());
        this.rules = new LivenessRules(limits);
        this.channels = channels;
        this.afterStart = afterStart;
        LeadershipConfirmations confirmations = new LeadershipConfirmations(ports.barrier(), owner);
        this.evictions = new EvictionCoordinator(
                term, ports, queryHandler, limits.queryTimeout(), owner, confirmations, transitions, this);
        this.unfencer = new Unfencer(term, ports, brokers, transitions, owner, this::update);
        this.renewals = new RenewalConfirmer(
                ports.directory(), brokers, confirmations, evictions, unfencer, this::drainContacts);
    }

    Term term() {
        return term;
    }

    boolean selfPreservationOn() {
        return selfPreservation.isOn();
    }

    /** @param changed the registered brokers, if the route view has changed since the last tick */
    void tick(Optional<BrokerDirectory.Snapshot> changed) {
        // A disconnect, or the start of the term, may already have applied a newer snapshot.
        changed.filter(snapshot -> snapshot.at().value() > followed.at().value())
                .ifPresent(this::follow);
        drainContacts();
        List<Disconnect> early = List.copyOf(earlyDisconnects);
        earlyDisconnects.clear();
        early.forEach(this::onDisconnect);
        probes.tick(brokers.all(), brokers.now());
        heardAnyNanos = brokers.all().stream()
                .mapToLong(each -> each.silence().heardNanos())
                .max()
                .orElse(TrackedBrokers.NEVER);
        BrokerFacts.Leader leader = leaderFacts();
        selfPreservation.update(
                followed.brokers(), atRisk(leader), ports.clock().nanoTime());
        startWhatIsDue(leader);
    }

    /** Extends all leases and grace periods by a time in which this node could not receive heartbeats. */
    void postpone(long nanos) {
        drainContacts(); // heartbeats from before the pause are postponed like the rest
        brokers.all().forEach(each -> each.postpone(nanos, brokers.now()));
    }

    /**
     * Handles the close of a broker's last channel to some node. A close is reported only once in a term, so it is kept
     * if the registration is still unknown here: a broker may die right after it registered, before the next tick or
     * before this node has applied the entry.
     */
    void onDisconnect(Disconnect disconnect) {
        long epoch = disconnect.epoch().index();
        if (epoch > followed.at().value()) {
            follow(ports.directory().take());
        }
        if (epoch > followed.at().value()) {
            earlyDisconnects.add(disconnect);
            return;
        }
        TrackedBroker state = brokers.get(disconnect.broker(), disconnect.epoch());
        if (state != null) {
            drainContacts();
            state.onClose(
                    brokers.sinceLeadership(disconnect.atNanos()),
                    disconnect.period(),
                    disconnect.counts(),
                    brokers.now());
            if (disconnect.counts() && state.connection() == Connection.CLOSED) {
                suspect(state.registered());
                probes.probeNow(state, brokers.now());
            }
        }
    }

    /** Completes the result once it is known whether the broker is still registered. */
    void confirm(BrokerKey broker, Epoch epoch, CompletableFuture<Outcome> result) {
        renewals.confirm(broker, epoch, result);
    }

    /** Implements {@link LeaderLiveness#hasProcessEnded}, and gives the result to {@code next}. */
    void hasProcessEnded(BrokerIdentity broker, RestartCheck check, Consumer<Boolean> next) {
        Optional<TrackedBroker> tracked =
                ports.directory().find(broker.key()).map(current -> brokers.get(current.broker(), current.epoch()));
        Optional<TrackedBroker> stopped = tracked.filter(state -> state.mayHaveRestarted(brokers.now()));
        boolean suspected = switch (check) {
            case IF_PROBES_FAILED -> false;
            case UNLESS_PROBES_SUCCEEDED ->
                tracked.filter(this::hasOutlivedItsClose).isEmpty();
            case ALWAYS -> true;
        };
        if (!suspected && stopped.isEmpty()) {
            next.accept(false);
            return;
        }
        LivenessQuery query = evictions.queryAbout(List.of(LivenessMessages.suspect(broker.key(), Epoch.NONE)
                .setFormerProcessAt(broker.address().value())
                .build()));
        FormerProcessQuery.start(ports.members().get(), member -> evictions.ask(member, query), owner, connected -> {
            if (connected) {
                stopped.ifPresent(TrackedBroker::onStillConnected);
            }
            next.accept(!connected);
        });
    }

    /** Only an address that gets recurring probes would show a restart after the close. */
    private boolean hasOutlivedItsClose(TrackedBroker state) {
        return state.hasAnsweredEverSinceItsClose() && reachability.path(state.registered()) == ProbePath.ADDRESS;
    }

    /** Implements {@link LeaderLiveness#removeIfDead}, and gives the result to {@code next}. */
    void removeIfDead(BrokerKey broker, Epoch epoch, Consumer<Boolean> next) {
        BooleanSupplier isGone = () -> ports.directory()
                .find(broker)
                .filter(found -> found.epoch().equals(epoch))
                .isEmpty();
        evictions.afterPending(broker, () -> {
            TrackedBroker state = brokers.get(broker, epoch);
            if (open
                    && state != null
                    && state.connection() != Connection.OPEN
                    && !isGone.getAsBoolean()
                    && evictions.capacity() > 0) {
                state.attempts().onStarted(brokers.now());
                evictions.start(List.of(new PendingEviction(state, EvictionCause.REPLACED)));
            }
            evictions.afterPending(broker, () -> next.accept(isGone.getAsBoolean()));
        });
    }

    void close() {
        open = false;
        renewals.close(); // first: closing the coordinator resumes the confirmations that wait for an eviction
        evictions.close();
        selfPreservation.close();
    }

    /** Copies the state of each broker, so that other threads can show it to operators. */
    Map<BrokerKey, LivenessSnapshot> snapshots() {
        Map<BrokerKey, LivenessSnapshot> snapshots = new HashMap<>();
        BrokerFacts.Leader leader = leaderFacts();
        for (TrackedBroker each : brokers.all()) {
            BrokerFacts facts = facts(each, leader, Optional.empty());
            long deadlineNanos = brokers.clockTime(facts.lease().deadlineNanos());
            snapshots.put(
                    each.broker(),
                    new LivenessSnapshot(
                            each.registered().epoch(), deadlineNanos, facts, evictions.cause(each.broker())));
        }
        return snapshots;
    }

    /** Starts tracking new registrations, each with a full lease, and stops tracking those that have gone. */
    void follow(BrokerDirectory.Snapshot snapshot) {
        long nowNanos = ports.clock().nanoTime();
        followed = snapshot;
        Set<BrokerKey> present = new HashSet<>();
        for (BrokerDirectory.Registered each : snapshot.brokers()) {
            present.add(each.broker());
            TrackedBroker state = brokers.get(each.broker());
            if (state != null && state.registered().epoch().equals(each.epoch())) {
                update(state, each);
                continue;
            }
            if (state != null) {
                reportGone(state, "replaced");
            }
            brokers.put(new TrackedBroker(each, limits.timeout(), brokers.sinceLeadership(nowNanos)));
            if (initialized) {
                transitions.registered(each, state != null);
            }
        }
        brokers.keepOnly(present, gone -> reportGone(gone, "goodbye"));
        SharedAddresses shared = new SharedAddresses(snapshot.brokers());
        long now = brokers.sinceLeadership(nowNanos);
        brokers.all()
                .forEach(each -> each.onAddressShared(
                        shared.latestEpoch(each.registered().address()), now));
        initialized = true;
    }

    /**
     * Lets a silent broker's lease count from when this node saw its fence, or each election would keep a hung master in
     * the routes for another whole lease. The broker may have resumed while no leader could hear it, so it keeps the time
     * that it needs to reconnect and register.
     */
    void startLeaseAtFence(BrokerDirectory.Registered fenced, long seenNanos) {
        TrackedBroker state = brokers.get(fenced.broker());
        if (state != null && state.registered().equals(fenced)) {
            state.backdateLease(brokers.sinceLeadership(seenNanos));
        }
    }

    /** Stores the current version of a tracked registration, and reports a change of its fence. */
    private void update(TrackedBroker state, BrokerDirectory.Registered current) {
        boolean wasFenced = state.registered().fenced();
        if (wasFenced && !current.fenced()) {
            transitions.unfenced(
                    current, brokers.now() - state.silence().beganNanos(), unfencer.isInFlight(current.broker()));
        }
        if (!wasFenced && current.fenced()) {
            state.attempts().takeUnreportedFence().ifPresent(cause -> transitions.seenInView(current, cause));
        }
        state.update(current);
    }

    /** Logs that a registration has left the view, unless that is logged with the outcome of its eviction. */
    private void reportGone(TrackedBroker gone, String reason) {
        Optional<EvictionCause> unreported = gone.attempts().unreportedRemoval();
        if (unreported.isPresent()) {
            transitions.seenInView(gone.registered(), unreported.get());
        } else if (evictions.proposed(gone.broker()).isEmpty()
                && !gone.attempts().removed()) {
            transitions.left(gone.registered(), reason);
        }
    }

    /** Applies all heartbeats received so far to leases and states. */
    private void drainContacts() {
        long nowNanos = ports.clock().nanoTime();
        for (LastContact contact : heartbeats.drain()) {
            TrackedBroker state = brokers.get(contact.broker(), contact.epoch());
            if (state != null) {
                reachability.onContact(contact, state.probes().areRepeated(), nowNanos);
                state.onHeartbeat(
                        brokers.sinceLeadership(contact.atNanos()), brokers.sinceLeadership(contact.earliestNanos()));
                unfenceIfDue(state);
            }
        }
    }

    private void onProbeResult(TrackedBroker state, ProbePath path, ProbeResult result, long sentNanos) {
        if (open
                && result.isAnswer()
                && state.registered().fenced()
                && !ports.directory().at().equals(followed.at())) {
            follow(ports.directory().take()); // another broker may have registered the address since the last tick
        }
        if (!open || brokers.get(state.broker()) != state) {
            return;
        }
        if (!result.isAnswer()) {
            state.onProbeFailed(
                    result,
                    path == ProbePath.ADDRESS && reachability.isProven(state.registered()),
                    ports.proven().hasAnsweredSinceStart(state.registered().address()),
                    brokers.now());
            if (result == ProbeResult.REFUSED && state.connection() == Connection.CLOSED) {
                evictions.afterPending(state.broker(), () -> removeIfKilled(state));
            }
            // Leave no gap between probes: a broker that resumes answers the pending one at once.
            probes.probeIfDue(state, brokers.now());
        } else if (path == ProbePath.CHANNEL) {
            state.onAnswer(sentNanos, brokers.now(), true);
            unfenceIfDue(state);
        } else if (state.onAnswerAtAddress(sentNanos, brokers.now())) {
            reachability.prove(state.registered(), result, ports.clock().nanoTime());
            unfenceIfDue(state);
        }
    }

    /** A killed broker is removed without waiting for the tick. */
    private void removeIfKilled(TrackedBroker state) {
        if (open
                && brokers.get(state.broker()) == state
                && !state.attempts().removed()
                && isRefusedWithinGrace(state)) {
            startEvictions(new ArrayList<>(List.of(new PendingEviction(state, EvictionCause.HUNG_UP))), brokers.now());
        }
    }

    private boolean isRefusedWithinGrace(TrackedBroker state) {
        return rules.isRefusedWithinGrace(facts(state, leaderFacts(), Optional.empty()));
    }

    /** A sign of life lifts a fence without waiting for the tick. */
    private void unfenceIfDue(TrackedBroker state) {
        if (state.registered().fenced()
                && rules.due(facts(state, leaderFacts(), Optional.empty())) instanceof Due.Unfence) {
            unfencer.unfence(state);
        }
    }

    private BrokerFacts.Leader leaderFacts() {
        long now = brokers.now();
        boolean hearsAllMembers = ports.members().get().stream()
                .map(Member::id)
                .allMatch(member -> member.equals(ports.self()) || isRunning(member));
        return new BrokerFacts.Leader(now, now - ports.lag().behindNanos(), afterStart, heardAnyNanos, hearsAllMembers);
    }

    private boolean isRunning(NodeId member) {
        return heartbeats.hasReportedSince(
                member, ports.clock().nanoTime() - limits.queryTimeout().toNanos());
    }

    private BrokerFacts facts(TrackedBroker state, BrokerFacts.Leader leader, Optional<BrokerFacts.Replies> replies) {
        return state.facts(
                reachability.path(state.registered()),
                reachability.isProven(state.registered()),
                selfPreservation.protects(state.broker()),
                leader,
                replies);
    }

    private Set<BrokerKey> atRisk(BrokerFacts.Leader leader) {
        Set<BrokerKey> atRisk = new HashSet<>();
        brokers.all().stream()
                .filter(each -> rules.isAtRisk(facts(each, leader, Optional.empty())))
                .forEach(each -> atRisk.add(each.broker()));
        if (limits.fences() && !atRisk.isEmpty()) {
            // Brokers that send heartbeats but stopped answering probes show that the other silent ones may be alive.
            brokers.all().stream()
                    .filter(each -> each.connection() == Connection.OPEN
                            && reachability.hasLostItsPath(each.registered(), brokers.clockTime(leader.nowNanos())))
                    .forEach(each -> atRisk.add(each.broker()));
        }
        return atRisk;
    }

    private void startWhatIsDue(BrokerFacts.Leader leader) {
        List<PendingEviction> toEvict = new ArrayList<>();
        for (TrackedBroker each : brokers.all()) {
            Due due = rules.due(facts(each, leader, Optional.empty()));
            boolean evicting = evictions.has(each.broker());
            if (due instanceof Due.Unfence) {
                unfencer.unfence(each);
            } else if (due instanceof Due.SecondLease && !evicting) {
                each.grantSecondLease();
            } else if (due instanceof Due.Eviction eviction && !evicting) {
                toEvict.add(new PendingEviction(each, eviction.cause()));
            }
        }
        startEvictions(toEvict, leader.nowNanos());
    }

    private void startEvictions(List<PendingEviction> due, long now) {
        due.forEach(each -> suspect(each.registered()));
        // Least recently tried first. Some evictions are dropped while a member is down and are due again at once;
        // they must not starve the others.
        due.sort(Comparator.comparingLong(each -> each.attempts().startedNanos()));
        List<PendingEviction> first = due.subList(0, Math.min(due.size(), evictions.capacity()));
        first.forEach(each -> each.attempts().onStarted(now));
        evictions.start(first);
    }

    private void suspect(BrokerDirectory.Registered registered) {
        heartbeats.suspect(
                registered.broker(), registered.epoch(), ports.clock().nanoTime());
    }

    @Override
    public void onReply(Member from, LivenessReply reply, long askedNanos) {
        long nowNanos = ports.clock().nanoTime();
        for (LivenessReply.Observation each : reply.getObservationsList()) {
            BrokerKey broker = brokerOf(each.getRegistration());
            Epoch epoch = epochOf(each.getRegistration());
            if (each.hasContactAgeMillis()) {
                long ageMillis = each.getContactAgeMillis();
                long ageMaxMillis = each.hasContactAgeMaxMillis() ? each.getContactAgeMaxMillis() : ageMillis;
                heartbeats.add(new LastContact(
                        broker,
                        epoch,
                        nowNanos - TimeUnit.MILLISECONDS.toNanos(ageMillis),
                        askedNanos - TimeUnit.MILLISECONDS.toNanos(ageMaxMillis),
                        from.id()));
            }
            TrackedBroker state = brokers.get(broker, epoch);
            if (state != null) {
                if (each.getAnswers()) {
                    state.onAnswer(brokers.sinceLeadership(askedNanos), brokers.now(), false);
                }
                // So soon after a kill, the member may not have read the close yet. Its channel is then not recorded,
                // and the eviction is tried again.
                if (each.getChannels() > 0 && !isRefusedWithinGrace(state)) {
                    state.onChannelReported(brokers.sinceLeadership(askedNanos));
                }
            }
        }
        drainContacts();
    }

    @Override
    public Due due(PendingEviction pending) {
        drainContacts(); // a report may have come in since the last tick
        Epoch epoch = pending.registered().epoch();
        TrackedBroker state = brokers.get(pending.broker(), epoch);
        if (state == null) {
            return new Due.Nothing();
        }
        BrokerFacts.Replies replies = pending.replies(
                channels.open(pending.broker(), epoch) > 0,
                this::isRunning,
                ports.lag().wasBehindSince(brokers.clockTime(state.attempts().startedNanos())));
        return rules.due(facts(state, leaderFacts(), Optional.of(replies)));
    }
}
