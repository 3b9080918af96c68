package io.github.raftns.namesrv.broker.registration;

import io.github.raftns.namesrv.broker.proposal.RegistrationDifference;
import io.github.raftns.namesrv.state.request.Arrival;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.SentAfter;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.codec.RegistrationBody;
import io.github.raftns.rpc.codec.RegistrationBodyDecoder;
import io.github.raftns.rpc.codec.SkippedTopic;
import io.github.raftns.rpc.message.RegisterBrokerRequest;
import io.github.raftns.rpc.model.HeapBytes;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicTable;
import java.util.Collections;
import java.util.List;

/**
 * Holds a registration whose body has been parsed, and compares it with route views.
 *
 * @param skipped the topics in the body that cannot be stored
 */
record ParsedRegistration(PendingRegistration pending, Registration registration, List<SkippedTopic> skipped) {
    /** Parses the body. From then on the permit covers only the packed table, which is several times smaller. */
    static ParsedRegistration parse(PendingRegistration pending, RegistrationBodyDecoder decoder) throws BodyException {
        RegisterBrokerRequest request = pending.request();
        RegistrationBody body = decoder.decode(
                pending.takeBody(),
                request.compressed(),
                pending.context().header().version(),
                request.bodyCrc32(),
                pending.permit()::grow);
        Registration registration =
                registrationOf(request, body, pending.context().refreshView());
        pending.permit().shrinkTo(pending.context().retainedBytes() + HeapBytes.ofTable(registration.table()));
        return new ParsedRegistration(pending, registration, body.skipped());
    }

    /** Returns the registration that a request and its body describe. */
    static Registration registrationOf(RegisterBrokerRequest request, RegistrationBody body, RouteView view) {
        TopicTable table = ChunkMappings.attach(view, request.broker().name(), body);
        return new Registration(
                request.broker(),
                request.haServerAddress(),
                request.heartbeatTimeoutMillis(),
                request.actingMaster(),
                request.zone(),
                table);
    }

    /** Returns what the registration would change in this view. */
    RegistrationDifference differenceFrom(RouteView view) {
        return RegistrationDifference.between(view, registration, endedDeletions(view));
    }

    /** Returns whether the view has a later table of the broker, so that this table's topics may be out of date. */
    boolean isOlderThan(RouteView view) {
        ReplicaRecord replica = view.replica(registration.broker().key());
        return replica != null && registration.table().version().isOlderThan(replica.dataVersion());
    }

    /** Returns the arrival of the registration, for a request that this node sends to the leader now. */
    Arrival arrival(RouteView view) {
        Arrival arrival = pending.arrival();
        return new Arrival(
                arrival.newConnection(),
                arrival.nativeBroker(),
                endedDeletions(view),
                sentAfter(),
                arrival.requester());
    }

    /**
     * Returns the log index after which the registration counts as sent. If a stock broker has answered a probe on this
     * connection since, its process still ran then, so the later index of that probe counts.
     */
    private SentAfter sentAfter() {
        SentAfter atArrival = pending.arrival().sentAfter();
        if (pending.arrival().nativeBroker()) {
            return atArrival;
        }
        LogIndex running = Collections.max(
                List.of(atArrival.node(), pending.context().connection().sentAfter()));
        return new SentAfter(running, running);
    }

    private LogIndex endedDeletions(RouteView view) {
        Arrival arrival = pending.arrival();
        return arrival.endedDeletions().equals(LogIndex.NONE)
                        || !arrival.nativeBroker()
                        || !DeletionGrace.isNativeUpdate(view, registration)
                ? arrival.endedDeletions()
                : LogIndex.NONE;
    }
}
