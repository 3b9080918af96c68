package io.github.raftns.namesrv.broker.provisional;

import io.github.raftns.namesrv.broker.address.BrokerContacts;
import io.github.raftns.namesrv.broker.address.LastRequest;
import io.github.raftns.namesrv.broker.proposal.RegistrationDifference;
import io.github.raftns.namesrv.request.BrokerSender;
import io.github.raftns.namesrv.state.command.IdClaim;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.MasterOrder;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.StockTiming;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import io.github.raftns.rpc.time.WallClock;
import io.github.raftns.store.StoreSnapshot;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives stock clients routes that follow the brokers while this node has no leader. They are the committed state, plus
 * what brokers have reported here since, minus the brokers that have left. They are kept in a copy of the state, which
 * is rebuilt whenever the committed state changes, so a drain or a new broker shows at once when a leader is back.
 *
 * <p>Brokers then register with the cluster as usual. A report is forgotten once this node has caught up and its state
 * has all of it, and the copy is dropped with the last report, so that no live broker's route has a gap. A report that
 * is never committed is dropped after the longest registration period.
 *
 * <p>The thread of {@link Ports#thread} owns the state. The public methods are for any thread.
 */
public final class ProvisionalRoutes {
    public static final String TROUBLE = "routes are provisional: they follow the brokers that have reached this node"
            + " without a leader, and may differ from those of other nodes";

    private static final Logger LOG = LoggerFactory.getLogger(ProvisionalRoutes.class);
    private static final Duration INTERVAL = Duration.ofMillis(500);

    /** A gap in leader contact adds at most this to the time with a leader, since registrations may fail in it. */
    private static final Duration CONTACT_GAP_MAX = Duration.ofSeconds(5);

    /**
     * @param committedRows opens the committed state, which the caller closes
     * @param notifyWatchers tells watchers that routes have changed without a log entry
     */
    public record Ports(
            RouteViewHolder committed,
            Supplier<StoreSnapshot> committedRows,
            Runnable notifyWatchers,
            BrokerContacts contacts,
            Timers thread,
            MonotonicClock clock,
            WallClock wallClock) {}

    private final Ports ports;
    private final Duration defaultLease;
    private final long tableBytesMax;
    private final WithoutQuorum mode;
    private final PendingReports reports = new PendingReports();

    /** The brokers of the copy that were told without a leader that they are registered, until this node catches up. */
    private final Set<BrokerSender> acknowledged = ConcurrentHashMap.newKeySet();

    /** For each broker id in the copy, the address that last registered it with the new leader. */
    private final Map<BrokerKey, BrokerAddress> claims = new ConcurrentHashMap<>();

    /** The brokers that the copy lacks because they had left. */
    private final Set<BrokerSender> leftOut = new HashSet<>();

    private volatile StateCopy copy; // null while the routes are the committed ones
    private volatile boolean withoutLeader;
    private volatile ReportCoverage coverage = new ReportCoverage(List.of(), 0); // of the last time without a leader
    private RouteView compared; // the state that the reports were last compared with; null without a copy
    private long withoutCopyNanos; // when this node last had a leader and no copy
    private long countedUntilNanos;
    private Duration timeWithLeader = Duration.ZERO; // zero until this node has caught up

    public ProvisionalRoutes(Ports ports, Duration defaultLease, long tableBytesMax, WithoutQuorum mode) {
        this.ports = ports;
        this.defaultLease = defaultLease;
        this.tableBytesMax = tableBytesMax;
        this.mode = mode;
        this.withoutCopyNanos = ports.clock().nanoTime();
    }

    /**
     * @param isWithoutLeader whether this node serves, and has followed no leader for {@code raft.maxStaleness}
     * @param leaderAgeMillis how long ago this node last had all that a leader had applied; negative if it never had
     */
    public Timers.Timer start(BooleanSupplier isWithoutLeader, LongSupplier leaderAgeMillis) {
        return ports.thread()
                .every(INTERVAL, () -> update(isWithoutLeader.getAsBoolean(), leaderAgeMillis.getAsLong()));
    }

    /** Returns whether stock clients get the copy. */
    public boolean isInUse() {
        return copy != null;
    }

    /** Returns whether a topic that the copy lacks counts as not existing. */
    public boolean knowsAllTopics() {
        return isInUse()
                && (mode.deniesTopicsAtOnce()
                        || (withoutLeader && coverage.isComplete(ports.clock().nanoTime())));
    }

    /** Returns whether the requests of stock brokers go to the copy, and not to a leader. */
    public boolean takesBrokers() {
        return withoutLeader;
    }

    /** Returns the view with all brokers, which is the committed one while there is no copy. */
    public RouteView view() {
        StateCopy current = copy;
        return current == null ? ports.committed().view() : current.view();
    }

    /**
     * Returns the view without brokers that were silent for their lease if it has the answer, else the full view. If
     * neither has it and the copy is yet to be rebuilt, it returns the committed view, which may have a new topic.
     */
    public RouteView viewThat(Predicate<RouteView> hasAnswer) {
        StateCopy current = copy;
        RouteView committed = ports.committed().view();
        if (current == null) {
            return committed;
        }
        if (hasAnswer.test(current.withoutSilent())) {
            return current.withoutSilent();
        }
        boolean isBehind = current.copiedAt().compareTo(committed.at().index()) < 0;
        return isBehind && !hasAnswer.test(current.view()) ? committed : current.view();
    }

    /** Notes that a registration goes to a leader. */
    public void registersWithLeader(BrokerIdentity broker) {
        if (isInUse() && view().replica(broker.key()) != null) {
            claims.put(broker.key(), broker.address());
        }
    }

    /** Notes that a stock broker's unregistration is answered without a leader. */
    public void unregisters(BrokerKey broker) {
        coverage.stopAwaiting(broker);
    }

    /** Notes that a stock broker's request is answered without a leader. */
    public void acknowledges(BrokerSender broker) {
        if (isRoutedIn(view(), broker)) {
            coverage.heardABroker();
            acknowledged.add(broker);
        }
    }

    /** Runs tasks in order on the thread that owns the copy. */
    public void execute(Runnable task) {
        ports.thread().after(Duration.ZERO, task);
    }

    /** Adds a broker's report to the copy. Call it through {@link #execute}. */
    public Outcome register(Registration report) {
        if (copy == null) {
            return new Outcome.NotLeader("");
        }
        BrokerIdentity broker = report.broker();
        if (copy.view().weightBytes() > tableBytesMax
                && (copy.view().replica(broker.key()) == null
                        || !report.table()
                                .topics()
                                .missingFrom(copy.view().topicsOf(broker.name()))
                                .isEmpty())) {
            return new Outcome.Refused(Refusal.TABLE_FULL, "the provisional routes have reached raft.tableBytesMax");
        }
        Outcome outcome = registerIn(copy, report);
        if (outcome.isSuccess()) {
            reports.add(report);
            coverage.heardABroker();
            if (copy.view().hasOnly(broker.name(), report.table())) { // a part of a table may lack a new topic
                coverage.stopAwaiting(broker.key());
            }
        }
        return outcome;
    }

    /**
     * Registers a broker in the copy. If a broker that is gone or silent holds the id, it is removed first, whatever
     * its state version. Otherwise a master keeps the id against a broker that the cluster has refused in its favour.
     */
    private Outcome registerIn(StateCopy target, Registration report) {
        ReplicaRecord holder = target.view().replica(report.broker().key());
        if (holder != null && !holder.address().equals(report.broker().address())) {
            IdClaim claim = RegistrationDifference.claim(target.view(), report);
            MasterOrder order =
                    target.view().configuration().masterOrder(report.broker().name());
            if (isAbsent(holder)) {
                target.remove(holder);
            } else if (claim.followsMasterIn(order)) {
                return claim.refusalInFavourOf(holder);
            }
        }
        return target.register(report, ports.wallClock().millis());
    }

    private void update(boolean nowWithoutLeader, long leaderAgeMillis) {
        RouteView committed = ports.committed().view(); // read after the age, so it is at least as new
        ports.contacts()
                .forget(
                        broker -> !reports.has(broker)
                                && !acknowledged.contains(broker)
                                && committed.replicaByAddress(broker.name(), broker.address()) == null,
                        StockTiming.REPLY_TIMEOUT);
        if (nowWithoutLeader && !withoutLeader) {
            coverage = new ReportCoverage(brokersOf(view()), ports.clock().nanoTime());
        }
        if (nowWithoutLeader) {
            withoutLeader = true; // before the copy is published; registrations meanwhile wait for this thread
            countedUntilNanos = ports.clock().nanoTime();
            timeWithLeader = Duration.ZERO;
            compared = committed;
            claims.clear();
        } else if (copy == null) {
            withoutLeader = false; // also if making the copy has failed
            withoutCopyNanos = ports.clock().nanoTime();
            return;
        }
        keepAcknowledgedRoutes(committed);
        reports.removeIf(report -> hasLeft(BrokerSender.of(report.broker())));
        boolean handedOver = !nowWithoutLeader && handOver(committed, leaderAgeMillis);
        if (hasCaughtUp() && reports.isEmpty() && !hidesBrokersOf(committed)) {
            copy = null;
            compared = null;
            LOG.info("event=provisional-routes state=off");
            ports.notifyWatchers().run();
        } else if (copy == null || handedOver || isOutOfDate(committed)) {
            if (copy == null) {
                LOG.warn(
                        "event=provisional-routes state=on index={}",
                        committed.at().index());
            }
            copy = newCopy();
            ports.notifyWatchers().run();
        } else {
            followPresence(copy);
        }
        withoutLeader = nowWithoutLeader;
    }

    /**
     * Keeps the routes of the brokers that this node has acknowledged without a leader. A majority elsewhere may have
     * removed such a broker, and its reports cannot restore it if it has sent this node only heartbeats or a part of
     * its table.
     */
    private void keepAcknowledgedRoutes(RouteView committed) {
        acknowledged.removeIf(broker -> !isRoutedIn(view(), broker));
        if (copy == null || copy.copiedAt().compareTo(committed.at().index()) >= 0) {
            return;
        }
        for (ReplicaRecord registered : brokersOf(copy.view())) {
            ReplicaRecord holder = committed.replica(registered.key());
            BrokerSender broker = BrokerSender.of(registered.identity());
            if (acknowledged.contains(broker)
                    && !isAbsent(registered)
                    && !isRoutedIn(committed, broker)
                    && (holder == null || holder.isFenced())) {
                reports.addRouteOf(registered, copy.view());
            }
        }
    }

    /** Once this node has caught up, drops committed and abandoned reports. Returns whether any report changed. */
    private boolean handOver(RouteView committed, long leaderAgeMillis) {
        boolean wasCaughtUp = hasCaughtUp();
        long contactNanos = ports.clock().nanoTime() - TimeUnit.MILLISECONDS.toNanos(leaderAgeMillis);
        if (leaderAgeMillis >= 0 && contactNanos - countedUntilNanos > 0) {
            timeWithLeader =
                    timeWithLeader.plusNanos(Math.min(contactNanos - countedUntilNanos, CONTACT_GAP_MAX.toNanos()));
            countedUntilNanos = contactNanos;
        }
        if (!hasCaughtUp()) {
            return false;
        }
        acknowledged.clear();
        boolean reduced = reports.removeCommitted(compared, wasCaughtUp, committed);
        compared = committed;
        return reports.removeIf(report -> isGivenUp(report.broker(), committed)) || reduced;
    }

    private boolean hasCaughtUp() {
        return !timeWithLeader.isZero();
    }

    private boolean isOutOfDate(RouteView committed) {
        return copy.copiedAt().compareTo(committed.at().index()) < 0
                || leftOut.stream()
                        .anyMatch(broker -> !hasLeft(broker)
                                && committed.replicaByAddress(broker.name(), broker.address()) != null);
    }

    private StateCopy newCopy() {
        leftOut.clear();
        try (StoreSnapshot rows = ports.committedRows().get()) {
            StateCopy made = new StateCopy(rows);
            keepAcknowledgedRoutes(made.view()); // the rows may be ahead of the view that was compared
            reports.forEach(report -> registerIn(made, report));
            followPresence(made);
            return made;
        }
    }

    private void followPresence(StateCopy target) {
        for (ReplicaRecord registered : brokersOf(target.view())) {
            if (hasLeft(BrokerSender.of(registered.identity()))) {
                target.remove(registered);
                leftOut.add(BrokerSender.of(registered.identity()));
            } else {
                target.setSilent(
                        registered, isAbsent(registered), ports.wallClock().millis());
            }
        }
    }

    /** Returns whether a broker has a successor, seems dead, or has had enough time to register with the leader. */
    private boolean isGivenUp(BrokerIdentity broker, RouteView committed) {
        ReplicaRecord holder = committed.replica(broker.key());
        boolean hasSuccessor = holder != null
                && !holder.address().equals(broker.address())
                && holder.address().equals(claims.get(broker.key()));
        return hasSuccessor
                || timeWithLeader.compareTo(StockTiming.LONGEST_GAP) >= 0
                || silence(BrokerSender.of(broker)).compareTo(StockTiming.LONGEST_GAP) >= 0;
    }

    /**
     * Returns whether the copy must stay to hide a broker that has left but is still in the committed routes. The new
     * leader gets one default registration period to notice that itself.
     */
    private boolean hidesBrokersOf(RouteView committed) {
        return timeWithLeader.compareTo(StockTiming.DEFAULT_PERIOD) < 0
                && brokersOf(committed).stream()
                        .anyMatch(registered -> !registered.isFencedAsGone() && isAbsent(registered));
    }

    private boolean isAbsent(ReplicaRecord registered) {
        BrokerSender broker = BrokerSender.of(registered.identity());
        Duration lease = registered.heartbeatTimeoutMillis() > 0
                ? Duration.ofMillis(registered.heartbeatTimeoutMillis())
                : defaultLease;
        return hasLeft(broker) || silence(broker).compareTo(lease) > 0;
    }

    /**
     * Returns the broker's last request to this node, unless it came long before the copy was made. Such an old request
     * shows nothing, because a native broker talks to one node and may have moved to another.
     */
    private Optional<LastRequest> lastRequest(BrokerSender broker) {
        return ports.contacts()
                .of(broker)
                .filter(last -> withoutCopyNanos - last.atNanos() <= StockTiming.LONGEST_GAP.toNanos());
    }

    private boolean hasLeft(BrokerSender broker) {
        return lastRequest(broker).filter(LastRequest::left).isPresent();
    }

    private Duration silence(BrokerSender broker) {
        long sinceNanos = lastRequest(broker).map(LastRequest::atNanos).orElse(withoutCopyNanos);
        return Duration.ofNanos(ports.clock().nanoTime() - sinceNanos);
    }

    private static boolean isRoutedIn(RouteView view, BrokerSender broker) {
        ReplicaRecord registered = view.replicaByAddress(broker.name(), broker.address());
        return registered != null && !registered.isFenced();
    }

    private static List<ReplicaRecord> brokersOf(RouteView view) {
        return view.groups().stream()
                .flatMap(group -> group.replicas().values().stream())
                .toList();
    }
}
