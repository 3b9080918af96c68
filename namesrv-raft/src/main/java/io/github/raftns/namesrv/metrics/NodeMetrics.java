package io.github.raftns.namesrv.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Counts the events of one node for {@code /metrics}. Every counter exists from the start, so that a scrape shows zeros
 * instead of gaps and an increment needs no label lookup. A test checks docs/reference/metrics.md against what a node
 * exports. Thread-safe.
 */
public final class NodeMetrics {
    private final MeterRegistry registry;
    private final Map<RegistrationResult, Counter> registrations;
    private final Map<LookupResult, Counter> lookups;
    private final Map<Transition, Counter> transitions;
    private final Map<ConfirmationResult, Counter> confirmations;
    private final Map<ConflictResult, Counter> brokerConflicts;
    private final Map<NoticeResult, Counter> notices;
    private final Map<WatchMessage, Counter> watchMessages;
    private final Map<Progress, Counter> progresses;
    private final Map<SpaceLevel, Counter> spaceLevels;
    private final Map<OverloadSource, Counter> sheds;
    private final Map<RequestKind, LatencyHistogram> requestDurations = new EnumMap<>(RequestKind.class);
    private final Counter outerSheds;
    private final Counter forwards;
    private final Counter reportFailures;
    private final Counter leasesPostponed;
    private final Counter certificatesRenewed;
    private final Counter certificatesRefused;
    private final Counter tableFull;
    private final Counter sessionsEvicted;
    private final Counter isolations;
    private final Counter mastersReplaced;
    private final Counter isolationClosed;

    public NodeMetrics(MeterRegistry registry) {
        this.registry = registry;
        registrations = counters(RegistrationResult.class, "raftns.registrations", "Registrations by result", "result");
        lookups = counters(LookupResult.class, "raftns.lookups", "Route lookups by result", "result");
        transitions = counters(
                Transition.class,
                "raftns.transitions",
                "Changes of broker state while this node was the leader",
                "transition");
        confirmations = counters(
                ConfirmationResult.class,
                "raftns.confirmations",
                "Broker heartbeats checked with the leader, by result",
                "result");
        brokerConflicts = counters(
                ConflictResult.class,
                "raftns.broker.conflicts",
                "Brokers that claimed the name of another, by result",
                "result");
        notices = counters(
                NoticeResult.class,
                "raftns.notices",
                "NOTIFY_MIN_BROKER_ID_CHANGE (905) messages, one for each recipient",
                "result");
        watchMessages = counters(WatchMessage.class, "raftns.watch.messages", "Messages to watchers of routes", "kind");
        sheds = counters(
                OverloadSource.class,
                "raftns.sheds",
                "Requests rejected because of overload, by class of request",
                "lane");
        outerSheds = Counter.builder("raftns.outer.sheds")
                .description("The part of raftns_sheds_total that the outer port rejected")
                .register(registry);
        progresses = counters(
                Progress.class, "raftns.watchdog", "Times a vital thread became stuck or made progress again", "to");
        spaceLevels = counters(SpaceLevel.class, "raftns.space", "Changes of the free disk space level", "to");
        forwards = Counter.builder("raftns.forwards")
                .description("Writes and heartbeat confirmations forwarded to the leader")
                .register(registry);
        reportFailures = Counter.builder("raftns.report.failures")
                .description("Heartbeat reports of this node that no leader accepted")
                .register(registry);
        leasesPostponed = Counter.builder("raftns.leases.postponed")
                .description("Times this leader extended all leases because its own process had paused")
                .register(registry);
        tableFull = Counter.builder("raftns.table.refusals")
                .description("Writes that this leader refused because of raft.tableBytesMax")
                .register(registry);
        sessionsEvicted = Counter.builder("raftns.sessions.evicted")
                .description("Idle write sessions that this leader ended")
                .register(registry);
        mastersReplaced = Counter.builder("raftns.failover.elections")
                .description("elections of a broker group's master by this node as leader, without a group's first")
                .register(registry);
        isolations = Counter.builder("raftns.isolations")
                .description("Times this node disconnected its clients because it had no leader")
                .register(registry);
        isolationClosed = Counter.builder("raftns.isolation.closed")
                .description("Connections closed because this node had no leader")
                .register(registry);
        certificatesRenewed = certificates("renewed");
        certificatesRefused = certificates("refused");
        for (RequestKind kind : RequestKind.values()) {
            requestDurations.put(kind, new LatencyHistogram());
        }
    }

    /** Returns counters that are not exported, for requests that are not real traffic. */
    public static NodeMetrics discarding() {
        return new NodeMetrics(new SimpleMeterRegistry());
    }

    private Counter certificates(String result) {
        return Counter.builder("raftns.tls.reloads")
                .description("Changes of the TLS certificate files, by result")
                .tag("result", result)
                .register(registry);
    }

    public void registration(RegistrationResult result) {
        registrations.get(result).increment();
    }

    public void lookup(LookupResult result) {
        lookups.get(result).increment();
    }

    public LatencyHistogram requestDurations(RequestKind kind) {
        return requestDurations.get(kind);
    }

    public void transition(Transition transition) {
        transitions.get(transition).increment();
    }

    public void confirmation(ConfirmationResult result) {
        confirmations.get(result).increment();
    }

    /** Counts that this node has lost the leader and disconnects its clients. */
    public void isolated() {
        isolations.increment();
    }

    public void masterReplaced() {
        mastersReplaced.increment();
    }

    /** Counts one connection closed because this node has no leader. */
    public void isolationClosed() {
        isolationClosed.increment();
    }

    public void brokerConflict(ConflictResult result) {
        brokerConflicts.get(result).increment();
    }

    public void notices(NoticeResult result, int recipients) {
        notices.get(result).increment(recipients);
    }

    /** Counts a message to a watcher, or one that it did not acknowledge. */
    public void watchMessage(WatchMessage kind) {
        watchMessages.get(kind).increment();
    }

    /** Counts a vital thread that became stuck or made progress again. */
    public void progress(Progress progress) {
        progresses.get(progress).increment();
    }

    /** Counts that the free disk space has reached this level. */
    public void space(SpaceLevel level) {
        spaceLevels.get(level).increment();
    }

    /** Returns the lookups of all results since the start. */
    public long lookupCount() {
        return total(lookups);
    }

    /** Returns the registrations of all results since the start. */
    public long registrationCount() {
        return total(registrations);
    }

    private static long total(Map<?, Counter> counters) {
        return counters.values().stream()
                .mapToLong(counter -> (long) counter.count())
                .sum();
    }

    public void forwarded() {
        forwards.increment();
    }

    public void reportFailed() {
        reportFailures.increment();
    }

    public void leasesPostponed() {
        leasesPostponed.increment();
    }

    /** Counts that a renewed certificate was loaded for new connections. */
    public void certificateRenewed() {
        certificatesRenewed.increment();
    }

    /** Counts that the certificate's files have changed and could not be used. */
    public void certificateRefused() {
        certificatesRefused.increment();
    }

    public void tableFull() {
        tableFull.increment();
    }

    public void sessionEvicted() {
        sessionsEvicted.increment();
    }

    /** Returns the counter of requests that this source rejected because of overload. */
    public EventCounter sheds(OverloadSource source) {
        return sheds.get(source)::increment;
    }

    /** Like {@link #sheds}, for a source of the outer port. */
    public EventCounter outerSheds(OverloadSource source) {
        Counter ofAllPorts = sheds.get(source);
        return () -> {
            ofAllPorts.increment();
            outerSheds.increment();
        };
    }

    /** Registers a value that is read at each scrape; it must be cheap and must not block. */
    public void gauge(String name, String description, Supplier<Number> value) {
        Gauge.builder(name, value)
                .description(description)
                .strongReference(true)
                .register(registry);
    }

    /** Registers one counter for each constant, whose lower-case name is the label value. */
    private <E extends Enum<E>> Map<E, Counter> counters(Class<E> kinds, String name, String description, String tag) {
        Map<E, Counter> counters = new EnumMap<>(kinds);
        for (E kind : kinds.getEnumConstants()) {
            counters.put(
                    kind,
                    Counter.builder(name)
                            .description(description)
                            .tag(tag, labelValue(kind))
                            .register(registry));
        }
        return counters;
    }

    static String labelValue(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** Labels the leader's response to a heartbeat that this node could not acknowledge by itself. */
    public enum ConfirmationResult {
        /** The broker is still registered. */
        STANDS,
        /** The registration is gone, and the broker is made to register again. */
        GONE,
        /** The leader did not respond in time. */
        NO_WORD
    }

    /** Labels a change in the progress of a thread that the watchdog checks. */
    public enum Progress {
        /** It has made no progress for too long. */
        STUCK,
        /** It makes progress again. */
        MOVING
    }

    /** Labels the result of a {@code REGISTER_BROKER} request on the node that received it. */
    public enum RegistrationResult {
        /** Recognised as unchanged by its fingerprint; not parsed, and nothing is written to the log. */
        RENEWAL_RECOGNISED,
        /** Parsed and found to be unchanged; nothing is written to the log. */
        RENEWAL_PARSED,
        /** Applied. */
        CHANGED,
        /** Invalid or unreadable, and refused. */
        REFUSED,
        /** It failed, for example because of a timeout, a missing leader or overload. */
        FAILED
    }

    /** Classifies the free disk space of the data directory. */
    public enum SpaceLevel {
        ENOUGH,
        /** An operator should act; the node still works normally. */
        LOW,
        /** The node gives its leadership up and says that it is not ready; it goes on answering lookups. */
        SHORT
    }

    /** Labels the kind of a message to a client that watches routes. */
    public enum WatchMessage {
        /** Topics whose routes changed. */
        CHANGES,
        /** The first part of all watched routes, for a watch that is new or cannot be resumed. */
        PICTURE,
        /** A keepalive that carries only the node's applied index. */
        BEAT,
        /** A message that the watcher did not answer; its connection was closed. */
        UNANSWERED
    }
}
