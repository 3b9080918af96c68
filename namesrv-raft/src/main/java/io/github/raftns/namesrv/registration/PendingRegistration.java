package io.github.raftns.namesrv.registration;

import io.github.raftns.namesrv.admission.GrowingPermit;
import io.github.raftns.namesrv.command.Base;
import io.github.raftns.namesrv.command.RegistrationHash;
import io.github.raftns.namesrv.request.RequestContext;
import io.github.raftns.rpc.codec.RegistrationFingerprint;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.model.BrokerKey;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Holds a registration that could not be answered from the {@link FingerprintCache}, until it is answered.
 *
 * @param request the decoded header; its body buffer is no longer valid
 * @param body a heap copy of the body; null if there was no memory for one, so that it can only be offered
 * @param needsConfirmation whether the leader must confirm it even if it changes nothing
 * @param fullTableBase the state from which topics missing in this table may be deleted; empty unless the table is
 *     known to be full
 * @param permit accounts for its memory
 * @param hash identifies it in an offer to the leader; null if it is too small to be offered
 */
record PendingRegistration(
        RequestContext context,
        RegisterBrokerRequest request,
        ByteBuffer body,
        RegistrationFingerprint fingerprint,
        boolean needsConfirmation,
        Optional<Base> fullTableBase,
        GrowingPermit permit,
        RegistrationHash hash) {
    BrokerKey broker() {
        return request.broker().key();
    }

    /** Returns whether the body was kept and can be parsed. */
    boolean hasBody() {
        return body != null;
    }

    /** Returns false once the broker has unregistered, or has disconnected and may unregister on another connection. */
    boolean isWanted() {
        return context.connection().wantsRegistration(request.broker());
    }

    /** Returns whether the body is large enough to be {@linkplain RegistrationOffers offered}. */
    boolean isLarge() {
        return hash != null;
    }
}
