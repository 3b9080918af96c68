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
 * One registration that must be looked into.
 *
 * @param request its own body view is not valid any more
 * @param body a copy on the heap; null when there was no room for one, so that it can only be offered
 * @param needsConfirmation whether this node must not answer it on its own word
 * @param fullTableBase the state beyond which its table is known to hold no topic of its broker; empty for all but a whole
 *     table
 * @param permit for its memory
 * @param hash by which it may be offered to the leader; null when it is too small for that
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

    /** Whether it can be read. */
    boolean hasBody() {
        return body != null;
    }

    /** Its broker may have said goodbye since, or hung up to do so on another connection (L5). */
    boolean isWanted() {
        return context.connection().wantsRegistration(request.broker());
    }

    /** Whether its body is of a size to be {@linkplain RegistrationOffers offered}. */
    boolean isLarge() {
        return hash != null;
    }
}
