package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.admission.GrowingPermit;
import io.github.raftns.namesrv.command.Arrival;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerKey;
import java.nio.ByteBuffer;

/**
 * Holds a registration that could not be answered from the {@link FingerprintCache}, until it is answered.
 *
 * @param request the decoded header; its body buffer is no longer valid
 * @param body a heap copy of the body; null if there was no memory for one, so that it can only be offered
 * @param needsConfirmation whether the leader must confirm it even if it changes nothing
 * @param arrival what the leader must know of its arrival
 * @param permit accounts for its memory
 * @param hash identifies it in an offer to the leader; null if it is too small to be offered
 * @param entry its place in the broker's queue, at the head
 */
record PendingRegistration(
        RequestContext context,
        RegisterBrokerRequest request,
        ByteBuffer body,
        RegistrationFingerprint fingerprint,
        boolean needsConfirmation,
        Arrival arrival,
        GrowingPermit permit,
        RegistrationHash hash,
        BrokerRequestQueues.Entry entry) {
    BrokerKey broker() {
        return request.broker().key();
    }

    /** Returns whether the body was kept and can be parsed. */
    boolean hasBody() {
        return body != null;
    }

    /** Returns false once the broker has unregistered, or has disconnected and may unregister on another connection. */
    boolean isWanted() {
        return !context.connection().isClosed() && !entry.hasUnregisterBehind();
    }
}
