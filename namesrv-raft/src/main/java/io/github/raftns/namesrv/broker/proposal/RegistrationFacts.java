package io.github.raftns.namesrv.broker.proposal;

import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.request.Arrival;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.SentAfter;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.MasterOrder;
import io.github.raftns.rpc.model.Registration;
import java.time.Duration;

/**
 * Contains all that the leader knows when it decides about a registration. {@link RegistrationRules} reads only this.
 *
 * @param view the leader's applied state
 * @param nowMillis the leader's wall clock
 * @param waited the time since the request entered the leader's queue
 * @param retries how often the request was decided again because the state had changed meanwhile
 * @param olderFor how long before this request the broker first sent the same {@linkplain #isOlderTable older} version
 * @param repeatedFor how long before this request the broker was first refused the {@linkplain #repeatsItsId id that it
 *     last used}, in favour of the broker that now has that id; zero if it was not
 */
record RegistrationFacts(
        ReceivedRegistration request,
        RouteView view,
        long nowMillis,
        Duration waited,
        int retries,
        FormerProcess formerProcess,
        Duration olderFor,
        Duration repeatedFor) {

    /**
     * Describes a registration as it has reached the leader.
     *
     * @param base null for a full registration; otherwise the omitted topics are as in the state at this base
     * @param updatedEpoch the registration that this one updates incrementally, or {@link Epoch#NONE}
     * @param enteredAt the leader's applied index when the registration arrived
     * @param enteredNanos the arrival time on this node's monotonic clock
     */
    record ReceivedRegistration(
            Registration registration,
            Base base,
            Epoch updatedEpoch,
            Arrival arrival,
            LogIndex enteredAt,
            long enteredNanos) {}

    /** Says what liveness has found out about the process that last registered as this broker. */
    enum FormerProcess {
        NOT_ASKED,
        MAY_RUN,
        ENDED
    }

    Registration registration() {
        return request.registration();
    }

    Arrival arrival() {
        return request.arrival();
    }

    BrokerIdentity broker() {
        return registration().broker();
    }

    DataVersion version() {
        return registration().table().version();
    }

    /** Returns the broker that has the claimed id, at whatever address, or null. */
    ReplicaRecord stored() {
        return view.replica(broker().key());
    }

    /** Returns the group of the broker name, or null. */
    GroupView group() {
        return view.group(broker().name());
    }

    MasterOrder masterOrder() {
        return view.configuration().masterOrder(broker().name());
    }

    /** Whether this very broker has the id already. */
    boolean isRegistered() {
        ReplicaRecord stored = stored();
        return stored != null && stored.identity().equals(broker());
    }

    /** Whether the request omits topics, so that only its sender knows the whole table. */
    boolean isDifference() {
        return request.base() != null;
    }

    /** Whether the request is a native broker's incremental update. */
    boolean isUpdate() {
        return !request.updatedEpoch().equals(Epoch.NONE);
    }

    /** Whether a stock broker sends the id that it last used on its connection. */
    boolean repeatsItsId() {
        return !arrival().newConnection() && !arrival().nativeBroker();
    }

    /** Whether the broker name has topics that the request does not list. */
    boolean lacksTopics() {
        return !view.hasOnly(broker().name(), registration().table());
    }

    /** Returns how old the registration can be, or null for an update, which its epoch protects. */
    SentAfter sentAfter() {
        return isUpdate() ? null : arrival().sentAfter();
    }

    /**
     * Whether a master's table is {@linkplain DataVersion#isOlderThan older} than the stored one. Some versions cannot
     * be compared: a slave overwrites its version with its master's, a request without a body has none, and a native
     * broker's timestamp differs only between two of its processes.
     */
    boolean isOlderTable() {
        return isRegistered()
                && version().isOlderThan(stored().dataVersion())
                && broker().id().isMaster()
                && !version().equals(DataVersion.INITIAL)
                && (!arrival().nativeBroker()
                        || version().timestamp() == stored().dataVersion().timestamp());
    }
}
