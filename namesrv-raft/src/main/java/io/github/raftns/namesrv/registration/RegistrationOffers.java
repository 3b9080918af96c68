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
 * Sends the leader only the hash of a new broker's large registration (an <em>offer</em>), before this node parses and
 * forwards the body. Brokers send their table to every node, and again after a failure. Without offers, hundreds of
 * brokers that start together would have each table parsed many times. The leader's own handlers make offers too.
 *
 * <pre>
 * offer ---> the leader has applied the same registration ---> Unchanged: answered without parsing
 *   ^   '--> the leader has not received it ---(for 1 s)-----> the body is parsed here and sent
 *   |   '--> the leader is busy with it, or others --(timeout)-> Overloaded
 *   '------- repeated shortly, or as soon as a follower has applied the broker
 * </pre>
 *
 * <p>An offer times out if no leader has replied for the registration timeout, and in any case before the broker gives
 * up. Brokers from 5.0 on wait {@linkplain SubmitLimits#queueTimeout() longer}. Thread-safe.
 */
public final class RegistrationOffers {
    /**
     * How long to wait for the leader to get its own copy. The broker sends all copies at once, but the leader may have
     * much to receive.
     */
    private static final Duration LEADER_RECEIVE_GRACE = Duration.ofSeconds(1);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    /**
     * The interval while the leader has a backlog. A follower sees the result in the log anyway, and polls for hundreds
     * of brokers would cost more than they gain.
     */
    private static final Duration POLL_INTERVAL_WHEN_QUEUED = Duration.ofSeconds(1);

    private static final Outcome QUEUED = new Outcome.Overloaded("registrations");

    /** The ordinal of {@code V5_0_0} in RocketMQ's version list. */
    private static final int LONG_TIMEOUT_VERSION = 413;

    /** With less time left, the body would be parsed in vain. */
    private static final Duration MIN_TIME_TO_SEND = Duration.ofSeconds(1);

    private final RouteViewHolder views;
    private final LeadershipWatch leadership;
    private final WriteSubmitter submitter;
    private final MonotonicClock clock;
    private final Timers timers;
    private final int bytesMin;
    /** When a leader last replied {@link Controller#BUSY}. That reply applies to all offers waiting on this node. */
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

    /** Returns whether to offer first. A native broker sends its table to one node only, so it gains nothing. */
    boolean shouldOffer(RequestContext context, BrokerKey broker, RegistrationHash hash) {
        return hash != null && !context.header().marked() && isNew(views.view().member(broker));
    }

    /** Returns whether no registration of this broker has been applied completely yet. */
    private static boolean isNew(MemberRecord member) {
        return member == null || member.dataVersion().equals(DataVersion.INITIAL);
    }

    /** Returns the hash that identifies the registration in an offer, or null if the body is too small for one. */
    RegistrationHash hash(ByteBuffer body, RegistrationFingerprint fingerprint) {
        return body.remaining() >= bytesMin ? new RegistrationHash(fingerprint.high(), fingerprint.low()) : null;
    }

    /** Returns when the reply is due. Only an offered registration may have to queue behind others, and gets longer. */
    long deadlineNanos(PendingRegistration pending) {
        SubmitLimits limits = submitter.limits();
        boolean waitsLonger = pending.context().header().version() >= LONG_TIMEOUT_VERSION && shouldOffer(pending);
        return pending.context().receivedNanos()
                + (waitsLonger ? limits.queueTimeout() : limits.registrationTimeout()).toNanos();
    }

    boolean isOverdue(PendingRegistration pending) {
        return clock.nanoTime() - deadlineNanos(pending) >= 0;
    }

    /** Offers the registration until it has a final outcome or {@link #mustBeSent}. Completes by its deadline. */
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

    /** Repeats one offer. Used by one completion stage at a time, each of which hands it to the next. */
    private final class OfferLoop {
        private final PendingRegistration pending;
        private final long deadlineNanos;
        private long lastReplyNanos; // when a leader last reported a backlog; at first, the request's arrival
        private long sentNanos;
        private boolean missingAtLeader; // the leader has not received its own copy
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
            // An unknown outcome is safe to retry: an offer changes nothing.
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

        /** On the leader there is no other copy to wait for. */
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

    /** Returns the given time or that of the leader's last busy reply, whichever is later. */
    private long laterOfBusyAnd(long nanos) {
        long busy = busyNanos;
        return busy - nanos > 0 ? busy : nanos;
    }

    private CompletionStage<Void> pause() {
        CompletableFuture<Void> over = new CompletableFuture<>();
        timers.after(POLL_INTERVAL, () -> over.complete(null));
        return over;
    }

    /** Returns whether the leader has no copy of the registration and needs the body. */
    static boolean mustBeSent(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused && refused.reason() == Refusal.BODY_REQUIRED;
    }
}
