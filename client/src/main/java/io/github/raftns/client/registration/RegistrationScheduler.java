package io.github.raftns.client.registration;

import io.github.raftns.client.api.NameServerException;
import io.github.raftns.client.call.Call;
import io.github.raftns.client.call.Reply;
import io.github.raftns.rpc.message.Marker;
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
 * What a registered broker has to say next, and when. Time is an argument; guarded by its owner.
 *
 * <pre>
 * not registered, or topics unsaid --> REPORT: of everything, in parts, or of what has changed. One that fails is said
 *                                      again ever later, and holds up no BEAT
 * registered                       --> BEAT. "Unknown" and "changed" make everything unsaid
 * leaving                          --> GOODBYE, unless nothing was ever said
 * </pre>
 *
 * <p>A node that was frozen may still take a report that was given up long ago, and then the cluster has an old
 * configuration of a topic. So a beat asks for the data version as well, as brokers of every release do.
 */
final class RegistrationScheduler {
    /** Until a node suggests another one. */
    static final Duration BEAT = Duration.ofSeconds(5);

    static final Duration BEAT_MIN = Duration.ofMillis(250);
    static final Duration BEAT_MAX = Duration.ofSeconds(30);
    private static final Duration FIRST_RETRY = Duration.ofMillis(250);

    enum Kind {
        REPORT,
        BEAT,
        GOODBYE
    }

    /**
     * @param part the topics of a report
     * @param epoch of the registration it speaks for; {@link Epoch#NONE} when it makes one
     * @param stamp the version it comes under, or asks for
     * @param call made off the owner's lock: a large table takes a while, and one that cannot be written down is a failed
     *     report and no more
     */
    record Step(Kind kind, List<ReportedTopic> part, Epoch epoch, DataVersion stamp, Supplier<Call> call) {}

    private final BrokerProfile profile;
    private final Duration timeout;
    private final HeldTopics topics = new HeldTopics();
    private final Turn report;
    private final Turn beat;
    private DataVersion version; // of what is held
    private DataVersion said = DataVersion.INITIAL; // of what a node has acknowledged last
    private Duration interval = BEAT;
    private Epoch epoch = Epoch.NONE;
    /** Whether a report may have been taken that nobody has acknowledged: then its epoch is unknown. */
    private boolean doubtful;

    /** Whether there is something to report also when there are no topics to tell of. */
    private boolean again;

    private boolean acknowledged;
    private long acknowledgedNanos;

    /** When something of one kind is due, and how it went last. */
    private static final class Turn {
        private long dueNanos;
        private Duration retry = FIRST_RETRY;
        private Throwable problem; // null = it went well

        Turn(long dueNanos) {
            this.dueNanos = dueNanos;
        }

        boolean isDue(long now) {
            return now - dueNanos >= 0;
        }

        void wentWell(long nextNanos) {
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
     * @param wallMillis stamped on the topics: a broker that starts anew says something newer
     */
    RegistrationScheduler(BrokerProfile profile, Duration timeout, long wallMillis, long now) {
        this.profile = profile;
        this.timeout = timeout;
        this.version = new DataVersion(0, wallMillis, 0);
        this.report = new Turn(now);
        this.beat = new Turn(now);
    }

    void hold(Collection<ReportedTopic> held, long now) {
        if (topics.replace(held)) {
            version = new DataVersion(version.stateVersion(), version.timestamp(), version.counter() + 1);
            report.dueNanos = now;
        }
    }

    /** Empty when nothing is due. */
    Optional<Step> next(long now) {
        if (isReporting() && report.isDue(now)) {
            // a part names the registration it belongs to, or a node might take it for the whole
            boolean whole = isRegistered() || topics.unsaid() <= HeldTopics.PART_MAX;
            return Optional.of(report(whole ? topics.part() : List.of(), epoch, version));
        }
        return isRegistered() && beat.isDue(now) ? Optional.of(beat(epoch, said)) : Optional.empty();
    }

    private Step report(List<ReportedTopic> part, Epoch known, DataVersion stamp) {
        return new Step(
                Kind.REPORT,
                part,
                known,
                stamp,
                () -> BrokerRequests.register(profile.registration(stamp, part), known, timeout));
    }

    private Step beat(Epoch known, DataVersion stamp) {
        return new Step(
                Kind.BEAT,
                List.of(),
                known,
                stamp,
                () -> BrokerRequests.beat(profile.identity(), known, stamp, timeout));
    }

    /** Empty when there is nothing to take back. */
    Optional<Step> goodbye(Duration within) {
        if (!isRegistered() && !doubtful) {
            return Optional.empty();
        }
        Epoch known = doubtful ? Epoch.NONE : epoch;
        return Optional.of(new Step(
                Kind.GOODBYE, List.of(), known, said, () -> BrokerRequests.goodbye(profile.identity(), known, within)));
    }

    /** What a node answered to a report or a beat. */
    void answered(Step step, Reply reply, long now) {
        if (reply.code() == ResponseCode.UNKNOWN_EPOCH && !step.epoch().equals(Epoch.NONE)) {
            epoch = Epoch.NONE;
            sayAllAgain(now);
        } else if (!reply.isSuccess()) {
            failed(
                    step,
                    refused("code " + reply.code() + ": " + reply.response().remark(), reply),
                    false,
                    now);
        } else if (step.kind() == Kind.REPORT) {
            reported(step, reply, now);
        } else {
            wentWell(reply, now);
            if (reply.field("changed").map(Boolean::parseBoolean).orElse(false)) {
                sayAllAgain(now);
            }
        }
    }

    private void reported(Step step, Reply reply, long now) {
        Optional<Epoch> given = reply.field(Marker.EPOCH).map(text -> new Epoch(Long.parseLong(text)));
        if (given.isEmpty()) {
            failed(
                    step,
                    refused(
                            "without an epoch: another broker has taken this one's place, or the node is of an older release",
                            reply),
                    true,
                    now);
            return;
        }
        epoch = given.get();
        said = step.stamp();
        doubtful = false;
        again = false;
        topics.acknowledged(step.part());
        report.wentWell(now);
        wentWell(reply, now);
    }

    private static NameServerException refused(String why, Reply reply) {
        return new NameServerException(
                NameServerException.Reason.REFUSED, reply.from() + " answers " + why, false, List.of());
    }

    private void wentWell(Reply reply, long now) {
        interval = reply.field(Marker.BEAT)
                .map(text -> within(Duration.ofMillis(Long.parseLong(text))))
                .orElse(interval);
        beat.wentWell(now + interval.toNanos());
        acknowledged = true;
        acknowledgedNanos = now;
    }

    /** @param maybeDone whether a node may have done what was asked, or may do so yet */
    void failed(Step step, Throwable reason, boolean maybeDone, long now) {
        switch (step.kind()) {
            case REPORT -> {
                doubtful |= maybeDone;
                report.failed(reason, now, interval);
            }
            case BEAT -> beat.failed(reason, now, interval);
            case GOODBYE -> {}
        }
    }

    /** Nobody has heard anything yet. */
    void startAnew(long now) {
        epoch = Epoch.NONE;
        doubtful = false;
        sayAllAgain(now);
    }

    private void sayAllAgain(long now) {
        topics.sayAllAgain();
        again = true;
        report.dueNanos = now;
    }

    private static Duration within(Duration suggested) {
        if (suggested.compareTo(BEAT_MIN) < 0) {
            return BEAT_MIN;
        }
        return suggested.compareTo(BEAT_MAX) > 0 ? BEAT_MAX : suggested;
    }

    /** The cluster has heard the goodbye. */
    void left() {
        epoch = Epoch.NONE;
    }

    boolean isRegistered() {
        return !epoch.equals(Epoch.NONE);
    }

    /** Whether the cluster has still to hear something. */
    boolean isReporting() {
        return !isRegistered() || again || topics.unsaid() > 0;
    }

    RegistrationStatus status(RegistrationStatus.Phase phase, long now) {
        return new RegistrationStatus(
                phase,
                epoch,
                acknowledged ? Optional.of(Duration.ofNanos(now - acknowledgedNanos)) : Optional.empty(),
                topics.unsaid(),
                Optional.ofNullable(report.problem == null ? beat.problem : report.problem));
    }
}
