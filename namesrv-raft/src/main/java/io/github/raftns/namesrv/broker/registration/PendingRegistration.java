package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.namesrv.request.admission.GrowingPermit;
import io.github.raftns.namesrv.state.request.Arrival;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.message.RequestHeader;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.time.MonotonicClock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Holds a registration that was not recognised as a repeat, until it is answered.
 *
 * @param request the decoded header; its body buffer is no longer valid
 * @param body a heap copy of the body, until {@link #takeBody}
 * @param number its sequence number from {@link TopicReconciler#nextNumber}
 * @param needsConfirmation whether the leader must confirm it even if it changes nothing
 * @param arrival what the leader must know of its arrival
 * @param permit accounts for its memory
 * @param entry its place in the broker's queue, at the head
 */
record PendingRegistration(
        RequestContext context,
        RegisterBrokerRequest request,
        AtomicReference<ByteBuffer> body,
        RegistrationFingerprint fingerprint,
        TopicReconciler reconciler,
        long number,

        boolean needsConfirmation,
        Arrival arrival,
        GrowingPermit permit,
        BrokerRequestQueues.QueueEntry entry) {
    /** The ordinal of {@code V5_0_0} in RocketMQ's version list. */
    private static final int LONG_TIMEOUT_VERSION = 413;

    /** A second less than the 24 s that a stock broker of 5.0 or later waits. */
    static final Duration LONG_TIMEOUT = Registration.REPLY_TIMEOUT.minusSeconds(1);

    /** A second less than the 6 s that an older broker waits. A native broker tries another node after this time. */
    static final Duration SHORT_TIMEOUT = Duration.ofSeconds(5);

    BrokerIdentity broker() {
        return request.broker();
    }

    /** Returns the body and drops the reference to it, so that it is garbage once it has been parsed. */
    ByteBuffer takeBody() {
        return body.getAndSet(null);
    }

    /** Returns when the reply is due. The broker times out soon after. */
    long deadlineNanos() {
        return context.receivedNanos() + (hasLongTimeout() ? LONG_TIMEOUT : SHORT_TIMEOUT).toNanos();
    }

    boolean isLate(MonotonicClock clock) {
        return clock.nanoTime() - deadlineNanos() >= 0;
    }

    /** Returns whether the sender is a stock broker of 5.0 or later. */
    boolean hasLongTimeout() {
        RequestHeader header = context.header();
        return header.version() >= LONG_TIMEOUT_VERSION && !header.extended();
    }

    /** Returns false once the broker has unregistered, or has disconnected and may unregister on another connection. */
    boolean isWanted() {
        return !context.connection().isClosed() && !entry.hasUnregisterBehind();
    }
}
