package io.github.raftns.client.registration;

import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.call.Call;
import io.github.raftns.client.call.Reply;
import io.github.raftns.rpc.message.ExtensionFields;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.ReportedTopic;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Decides which request a broker sends next, and when. Time is an argument, and the registration's lock guards the
 * state.
 *
 * <pre>
 * not registered, or topics  REPORT of all topics, in parts, or of those that changed. A failed report is retried
 * unacknowledged             with backoff and delays no heartbeat
 * registered                 HEARTBEAT. A reply of "unknown epoch" or "changed" makes all topics unacknowledged
 * leaving                    UNREGISTER, unless no report can have reached a node
 * </pre>
 *
 * <p>A node that was paused may still apply a report that was given up long ago, which leaves the cluster with an old
 * topic configuration. A heartbeat therefore checks the data version too, as brokers of every release do.
 */
final class RegistrationScheduler {
    /** The heartbeat interval, until a node suggests another one. */
    static final Duration HEARTBEAT = Duration.ofSeconds(5);

    static final Duration HEARTBEAT_MIN = Duration.ofMillis(250);
    static final Duration HEARTBEAT_MAX = Duration.ofSeconds(30);
    private static final Duration FIRST_RETRY = Duration.ofMillis(250);

    enum Kind {
        REPORT,
        HEARTBEAT,
        UNREGISTER
    }

    /**
     * @param part the topics of a report
     * @param epoch of the registration that the request refers to; {@link Epoch#NONE} if it is new or unknown
     * @param stamp the data version that a report carries, or that a heartbeat checks
     * @param call builds the request outside the registration's lock, because encoding a large table is slow. If
     *     encoding throws, only this report fails
     */
    record Step(Kind kind, List<ReportedTopic> part, Epoch epoch, DataVersion stamp, Supplier<Call> call) {}

    private final BrokerProfile profile;
    private final Duration timeout;
    private final BrokerTopics topics = new BrokerTopics();
    private final Schedule report;
    private final Schedule heartbeat;
    private DataVersion version; // of the broker's present topics
    private DataVersion acknowledgedVersion = DataVersion.INITIAL; // of the last acknowledged report
    private Duration interval = HEARTBEAT;
    private Epoch epoch = Epoch.NONE;
    /** Whether an unacknowledged report may have been applied, in which case the registration's epoch is unknown. */
    private boolean maybeApplied;

    /** Whether a node has replied to a report. An earlier attempt at another node may then still be on its way. */
    private boolean everAnswered;

    /** Whether a report is due even if no topic is unacknowledged. */
    private boolean again;

    private boolean acknowledged;
    private long acknowledgedNanos;

    /** Holds when the next request of one kind is due, its backoff, and its last failure. */
    private static final class Schedule {
        private long dueNanos;
        private Duration retry = FIRST_RETRY;
        private Throwable problem; // null if the last request succeeded

        Schedule(long dueNanos) {
            this.dueNanos = dueNanos;
        }

        boolean isDue(long now) {
            return now - dueNanos >= 0;
        }

        void succeeded(long nextNanos) {
            dueNanos = nextNanos;
            retry = FIRST_RETRY;
            problem = null;
        }

        void failed(Throwable reason, long now, Duration retryMax) {
            problem = reason;
            dueNanos = now + retry.toNanos();
            retry = retry.multipliedBy(2).compareTo(retryMax) < 0 ? retry.multipliedBy(2) : retryMax;
        }
    }

    /**
     * @param timeout of each request
     * @param wallMillis the timestamp of the data version, so that a restarted broker reports a newer version
     */
    RegistrationScheduler(BrokerProfile profile, Duration timeout, long wallMillis, long now) {
        this.profile = profile;
        this.timeout = timeout;
        this.version = new DataVersion(0, wallMillis, 0);
        this.report = new Schedule(now);
        this.heartbeat = new Schedule(now);
    }

    void setTopics(Collection<ReportedTopic> held, long now) {
        if (topics.replace(held)) {
            version = new DataVersion(version.stateVersion(), version.timestamp(), version.counter() + 1);
            report.dueNanos = now;
        }
    }

    /** Empty when nothing is due. */
    Optional<Step> next(long now) {
        if (isReporting() && report.isDue(now)) {
            // Without an epoch a node might take a part for the whole table, so a large table is first sent empty.
            boolean whole = isRegistered() || topics.unacknowledged() <= BrokerTopics.PART_MAX;
            return Optional.of(report(whole ? topics.part() : List.of(), epoch, version));
        }
        return isRegistered() && heartbeat.isDue(now)
                ? Optional.of(heartbeat(epoch, acknowledgedVersion))
                : Optional.empty();
    }

    private Step report(List<ReportedTopic> part, Epoch known, DataVersion stamp) {
        int held = topics.held();
        return new Step(
                Kind.REPORT,
                part,
                known,
                stamp,
                () -> BrokerRequests.register(profile.registration(stamp, part), known, held, timeout));
    }

    private Step heartbeat(Epoch known, DataVersion stamp) {
        int held = topics.held();
        return new Step(
                Kind.HEARTBEAT,
                List.of(),
                known,
                stamp,
                () -> BrokerRequests.heartbeat(profile.identity(), known, stamp, held, timeout));
    }

    /** Returns the request that unregisters the broker, or nothing if no report can have reached a node. */
    Optional<Step> unregister(Duration within) {
        if (!everAnswered && !maybeApplied) {
            return Optional.empty();
        }
        Epoch known = maybeApplied ? Epoch.NONE : epoch;
        long timestamp = version.timestamp();
        return Optional.of(new Step(
                Kind.UNREGISTER,
                List.of(),
                known,
                acknowledgedVersion,
                () -> BrokerRequests.unregister(profile.identity(), known, timestamp, within)));
    }

    /** Handles a node's reply to a report or a heartbeat. */
    void answered(Step step, Reply reply, long now) {
        everAnswered = true;
        if (reply.code() == ResponseCode.UNKNOWN_EPOCH && !step.epoch().equals(Epoch.NONE)) {
            epoch = Epoch.NONE;
            resendAll(now);
        } else if (!reply.isSuccess()) {
            failed(
                    step,
                    refused("code " + reply.code() + ": " + reply.response().remark(), reply),
                    false,
                    now);
        } else if (step.kind() == Kind.REPORT) {
            reported(step, reply, now);
        } else {
            succeeded(reply, now);
            if (reply.field("changed").map(Boolean::parseBoolean).orElse(false)) {
                resendAll(now);
            }
        }
    }

    private void reported(Step step, Reply reply, long now) {
        Optional<Epoch> given = reply.field(ExtensionFields.EPOCH).map(text -> new Epoch(Long.parseLong(text)));
        if (given.isEmpty()) {
            failed(step, refused("without an epoch: another broker has taken this one's place", reply), true, now);
            return;
        }
        epoch = given.get();
        acknowledgedVersion = step.stamp();
        maybeApplied = false;
        again = false;
        topics.acknowledged(step.part());
        report.succeeded(now);
        succeeded(reply, now);
    }

    private static NameServerException refused(String why, Reply reply) {
        return new NameServerException(
                NameServerException.Reason.REFUSED, reply.from() + " answers " + why, false, List.of());
    }

    private void succeeded(Reply reply, long now) {
        interval = reply.field(ExtensionFields.HEARTBEAT_INTERVAL)
                .map(text -> within(Duration.ofMillis(Long.parseLong(text))))
                .orElse(interval);
        heartbeat.succeeded(now + interval.toNanos());
        acknowledged = true;
        acknowledgedNanos = now;
    }

    /** @param maybeDone whether a node may have done what was asked, or may do so yet */
    void failed(Step step, Throwable reason, boolean maybeDone, long now) {
        switch (step.kind()) {
            case REPORT -> {
                maybeApplied |= maybeDone;
                report.failed(reason, now, interval);
            }
            case HEARTBEAT -> heartbeat.failed(reason, now, interval);
            case UNREGISTER -> {}
        }
    }

    /** Starts over for a cluster that does not know the broker. */
    void startAnew(long now) {
        epoch = Epoch.NONE;
        maybeApplied = false;
        everAnswered = false;
        resendAll(now);
    }

    private void resendAll(long now) {
        topics.resendAll();
        again = true;
        report.dueNanos = now;
    }

    private static Duration within(Duration suggested) {
        if (suggested.compareTo(HEARTBEAT_MIN) < 0) {
            return HEARTBEAT_MIN;
        }
        return suggested.compareTo(HEARTBEAT_MAX) > 0 ? HEARTBEAT_MAX : suggested;
    }

    /** The cluster has confirmed that the broker is unregistered. */
    void left() {
        epoch = Epoch.NONE;
    }

    boolean isRegistered() {
        return !epoch.equals(Epoch.NONE);
    }

    /** Whether a report remains to be acknowledged. */
    boolean isReporting() {
        return !isRegistered() || again || topics.unacknowledged() > 0;
    }

    RegistrationStatus status(RegistrationStatus.Phase phase, long now) {
        return new RegistrationStatus(
                phase,
                epoch,
                acknowledged ? Optional.of(Duration.ofNanos(now - acknowledgedNanos)) : Optional.empty(),
                topics.unacknowledged(),
                Optional.ofNullable(report.problem == null ? heartbeat.problem : report.problem));
    }
}
