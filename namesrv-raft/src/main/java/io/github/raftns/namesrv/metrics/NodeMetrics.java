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
 * What a node counts. Every counter exists from the start, so that a scrape shows zeros instead of gaps, and raising
 * one looks no tag up. Any thread.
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
    private final Counter forwards;
    private final Counter reportFailures;
    private final Counter leasesPostponed;
    private final Counter certificatesRenewed;
    private final Counter certificatesRefused;
    private final Counter tableFull;
    private final Counter sessionsEvicted;
    private final Counter isolations;
    private final Counter isolationClosed;

    public NodeMetrics(MeterRegistry registry) {
        this.registry = registry;
        registrations = counters(RegistrationResult.class, "raftns.registrations", "Registrations by result", "result");
        lookups = counters(LookupResult.class, "raftns.lookups", "Route lookups by result", "result");
        transitions = counters(
                Transition.class,
                "raftns.transitions",
                "What happened to registrations while this node led",
                "transition");
        confirmations = counters(
                ConfirmationResult.class, "raftns.confirmations", "Heartbeats put to the leader by its word", "result");
        brokerConflicts = counters(
                ConflictResult.class, "raftns.broker.conflicts", "Brokers that claim the name of another", "result");
        notices = counters(NoticeResult.class, "raftns.notices", "Notices (905) to brokers, one a recipient", "result");
        watchMessages = counters(WatchMessage.class, "raftns.watch.messages", "Messages to watchers of routes", "kind");
        sheds = counters(OverloadSource.class, "raftns.sheds", "Requests shed at once by lane", "lane");
        progresses = counters(Progress.class, "raftns.watchdog", "Parts of the node that stuck or moved again", "to");
        spaceLevels = counters(SpaceLevel.class, "raftns.space", "Changes of the free space's level", "to");
        forwards = Counter.builder("raftns.forwards")
                .description("Changes forwarded to the leader")
                .register(registry);
        reportFailures = Counter.builder("raftns.report.failures")
                .description("Reports of signs of life that no leader accepted")
                .register(registry);
        leasesPostponed = Counter.builder("raftns.leases.postponed")
                .description("Times that all leases were pushed back for a pause of this node")
                .register(registry);
        tableFull = Counter.builder("raftns.table.refusals")
                .description("Changes refused because the table would outgrow its bound")
                .register(registry);
        sessionsEvicted = Counter.builder("raftns.sessions.evicted")
                .description("Sessions ended by this leader because nobody used them")
                .register(registry);
        isolations = Counter.builder("raftns.isolations")
                .description("Times that this node sent its clients away, as it heard no leader")
                .register(registry);
        isolationClosed = Counter.builder("raftns.isolation.closed")
                .description("Clients' connections closed for that")
                .register(registry);
        certificatesRenewed = certificates("renewed");
        certificatesRefused = certificates("refused");
    }

    /** Counters that nobody reads, for what is none of the node's work. */
    public static NodeMetrics discarding() {
        return new NodeMetrics(new SimpleMeterRegistry());
    }

    private Counter certificates(String result) {
        return Counter.builder("raftns.tls.reloads")
                .description("Changes of the certificate's files by result")
                .tag("result", result)
                .register(registry);
    }

    public void registration(RegistrationResult result) {
        registrations.get(result).increment();
    }

    public void lookup(LookupResult result) {
        lookups.get(result).increment();
    }

    public void transition(Transition transition) {
        transitions.get(transition).increment();
    }

    public void confirmation(ConfirmationResult result) {
        confirmations.get(result).increment();
    }

    /** This node sends its clients away. */
    public void isolated() {
        isolations.increment();
    }

    /** One of them. */
    public void isolationClosed() {
        isolationClosed.increment();
    }

    public void brokerConflict(ConflictResult result) {
        brokerConflicts.get(result).increment();
    }

    public void notices(NoticeResult result, int recipients) {
        notices.get(result).increment(recipients);
    }

    /** A watcher is told something, or did not say that it heard it. */
    public void watchMessage(WatchMessage kind) {
        watchMessages.get(kind).increment();
    }

    /** A watched part got stuck, or goes on. */
    public void progress(Progress progress) {
        progresses.get(progress).increment();
    }

    /** The free space has come to this level. */
    public void space(SpaceLevel level) {
        spaceLevels.get(level).increment();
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

    /** New connections get a new certificate. */
    public void certificateRenewed() {
        certificatesRenewed.increment();
    }

    /** The certificate's files have changed into something that does not work. */
    public void certificateRefused() {
        certificatesRefused.increment();
    }

    public void tableFull() {
        tableFull.increment();
    }

    public void sessionEvicted() {
        sessionsEvicted.increment();
    }

    /** The counter of what this lane shed. */
    public EventCounter sheds(OverloadSource source) {
        return sheds.get(source)::increment;
    }

    /** A value that is read when somebody scrapes; it must be cheap and must not block. */
    public void gauge(String name, String description, Supplier<Number> value) {
        Gauge.builder(name, value)
                .description(description)
                .strongReference(true)
                .register(registry);
    }

    /** One counter for each of its kinds, there from the start. */
    private <E extends Enum<E>> Map<E, Counter> counters(Class<E> kinds, String name, String description, String tag) {
        Map<E, Counter> counters = new EnumMap<>(kinds);
        for (E kind : kinds.getEnumConstants()) {
            counters.put(
                    kind,
                    Counter.builder(name)
                            .description(description)
                            .tag(tag, kind.name().toLowerCase(Locale.ROOT))
                            .register(registry));
        }
        return counters;
    }
}
