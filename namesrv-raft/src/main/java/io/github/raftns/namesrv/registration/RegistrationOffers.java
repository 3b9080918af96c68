package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.command.ControllerRequest;
import io.github.raftns.namesrv.command.MemberRecord;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Refusal;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.namesrv.controller.Controller;
import io.github.raftns.namesrv.forwarding.SubmitLimits;
import io.github.raftns.namesrv.forwarding.WriteSubmitter;
import io.github.raftns.namesrv.leadership.LeadershipWatch;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.view.RouteViewHolder;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.time.Timers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Offers large registrations of unknown brokers to the leader before this node reads them and sends them there; the
 * leader's own door asks its desk as well. Brokers tell every node, and again when they are refused: without this,
 * hundreds that come at once would have each table read many times.
 *
 * <pre>
 * offered ---- the leader has it too, and it stands ------------------> Unchanged: answered, never read here
 *    ^   '---- the leader has not heard it ----(a second of that)-----> wanted: read here, and sent
 *    |   '---- the leader reads it, or others before it --(time is up)-> Overloaded
 *    '-- a moment later, or a follower --'
 *        when it shows the broker
 * </pre>
 *
 * <p>Time is up when there has been no word from a leader for the hold of registrations, or before its broker gives up:
 * one of 5.0 or later waits {@linkplain SubmitLimits#queueTimeout() longer}.
 */
public final class RegistrationOffers {
    /** Its broker sends it to all nodes at once, but the leader may have much to receive. */
    private static final Duration LEADER_RECEIVE_GRACE = Duration.ofSeconds(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /** When the leader has others before it. A follower hears of the end by itself; hundreds that ask cost more than they learn. */
    private static final Duration POLL_INTERVAL_WHEN_QUEUED = Duration.ofSeconds(1);

    private static final Outcome QUEUED = new Outcome.Overloaded("registrations");

    /** Ordinal of V5_0_0 in stock's list of versions. */
    private static final int LONG_TIMEOUT_VERSION = 413;

    /** With less time left it would be read in vain. */
    private static final Duration MIN_TIME_TO_SEND = Duration.ofSeconds(1);

    private final RouteViewHolder views;
    private final LeadershipWatch leadership;
    private final WriteSubmitter submitter;
    private final MonotonicClock clock;
    private final Timers timers;
    private final int bytesMin;
    /** When a leader last said that it {@linkplain Controller#BUSY reads no more}, which holds for all that wait here. */
    private volatile long busyNanos;

    public RegistrationOffers(
            RouteViewHolder views,
            LeadershipWatch leadership,
            WriteSubmitter submitter,
            MonotonicClock clock,
            Timers timers,
            int bytesMin) {
        this.views = views;
        this.leadership = leadership;
        this.submitter = submitter;
        this.clock = clock;
        this.timers = timers;
        this.bytesMin = bytesMin;
        this.busyNanos = clock.nanoTime();
    }

    boolean shouldOffer(PendingRegistration pending) {
        return shouldOffer(pending.context(), pending.broker(), pending.hash());
    }

    /** A native broker tells one node alone. */
    boolean shouldOffer(RequestContext context, BrokerKey broker, RegistrationHash hash) {
        return hash != null && !context.header().marked() && isNew(views.view().member(broker));
    }

    /** Nothing that it said has been applied as a whole. */
    private static boolean isNew(MemberRecord member) {
        return member == null || member.dataVersion().equals(DataVersion.INITIAL);
    }

    /** By which it may be offered; null when it is too small for that. */
    RegistrationHash hash(ByteBuffer body, RegistrationFingerprint fingerprint) {
        return body.remaining() >= bytesMin ? new RegistrationHash(fingerprint.high(), fingerprint.low()) : null;
    }

    /** When it must have been answered. Only one that is offered may have to wait for others before it. */
    long deadlineNanos(PendingRegistration pending) {
        SubmitLimits limits = submitter.limits();
        boolean waitsLonger = pending.context().header().version() >= LONG_TIMEOUT_VERSION && shouldOffer(pending);
        return pending.context().receivedNanos()
                + (waitsLonger ? limits.queueTimeout() : limits.registrationTimeout()).toNanos();
    }

    /** What became of it, unless it {@link #mustBeSent}. Completes by {@link #deadlineNanos}. */
    CompletionStage<Outcome> offer(PendingRegistration pending) {
        return new OfferLoop(pending).send();
    }

    /**
     * Announces that this node will submit the body. If it is the leader, other nodes that offer it are told to wait.
     *
     * @return an action to run when the registration is finished
     */
    Runnable expectBody(PendingRegistration pending) {
        return submitter.expect(pending.broker(), pending.hash());
    }

    /** An offer, again and again. Used by one completion at a time, each handing it to the next. */
    private final class OfferLoop {
        private final PendingRegistration pending;
        private final long deadlineNanos;
        private long
                lastReplyNanos; // when a leader last said that it has others before; at first, when the broker asked
        private long sentNanos;
        private boolean missingAtLeader; // by a leader that could have heard it
        private long missingSinceNanos; // since when

        OfferLoop(PendingRegistration pending) {
            this.pending = pending;
            this.lastReplyNanos = pending.context().receivedNanos();
            this.deadlineNanos = deadlineNanos(pending);
        }

        CompletionStage<Outcome> send() {
            sentNanos = clock.nanoTime();
            return submitter
                    .submit(
                            new ControllerRequest.Offer(pending.broker(), pending.hash()),
                            Duration.ofNanos(Math.max(1, nanosLeft())),
                            pending::isWanted)
                    .thenCompose(this::onOutcome);
        }

        private CompletionStage<Outcome> onOutcome(Outcome outcome) {
            boolean missingNow = mustBeSent(outcome);
            if (outcome instanceof Outcome.Overloaded) {
                lastReplyNanos = clock.nanoTime();
            }
            if (outcome.equals(Controller.BUSY)) {
                busyNanos = lastReplyNanos;
            }
            // what is not known of an offer does no harm: it changes nothing
            boolean later = missingNow || outcome instanceof Outcome.Overloaded || outcome instanceof Outcome.Unknown;
            if (!later) {
                return CompletableFuture.completedStage(outcome);
            }
            if (missingNow && !missingAtLeader) {
                missingSinceNanos = clock.nanoTime();
            }
            missingAtLeader = missingNow;
            boolean shouldSend =
                    missingAtLeader && pending.hasBody() && isGraceOver() && nanosLeft() > MIN_TIME_TO_SEND.toNanos();
            return shouldSend && pending.isWanted() ? CompletableFuture.completedStage(outcome) : retryLater();
        }

        private CompletionStage<Outcome> retryLater() {
            if (!pending.isWanted() || nanosLeft() <= POLL_INTERVAL.toNanos()) {
                return CompletableFuture.completedStage(QUEUED);
            }
            return pause().thenCompose(over -> isDue() ? send() : retryLater());
        }

        private boolean isDue() {
            return missingAtLeader
                    || leadership.current().isLeader()
                    || !isNew(views.view().member(pending.broker()))
                    || clock.nanoTime() - laterOfBusyAnd(sentNanos) >= POLL_INTERVAL_WHEN_QUEUED.toNanos();
        }

        /** What the leader was told itself, nobody else need tell it. */
        private boolean isGraceOver() {
            return leadership.current().isLeader()
                    || clock.nanoTime() - missingSinceNanos >= LEADER_RECEIVE_GRACE.toNanos();
        }

        private long nanosLeft() {
            long replyDeadline = laterOfBusyAnd(lastReplyNanos)
                    + submitter.limits().registrationTimeout().toNanos();
            return (replyDeadline - deadlineNanos < 0 ? replyDeadline : deadlineNanos) - clock.nanoTime();
        }
    }

    /** The later of the two. */
    private long laterOfBusyAnd(long nanos) {
        long busy = busyNanos;
        return busy - nanos > 0 ? busy : nanos;
    }

    private CompletionStage<Void> pause() {
        CompletableFuture<Void> over = new CompletableFuture<>();
        timers.after(POLL_INTERVAL, () -> over.complete(null));
        return over;
    }

    /** Whether the leader knows it from nobody. */
    static boolean mustBeSent(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused && refused.reason() == Refusal.BODY_REQUIRED;
    }
}
