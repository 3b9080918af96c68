package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.replication.leadership.LivenessQuery;
import io.github.raftns.namesrv.replication.leadership.LivenessReply;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.BrokerKey;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds one removal or fence that is in flight, and what the members replied about its broker. Liveness thread only.
 */
final class PendingEviction {
    private final BrokerDirectory.Registered registered;
    private final EvictionCause cause;
    private final boolean addressInDoubt;
    private final List<Runnable> waiting = new ArrayList<>();
    private final List<NodeId> withoutReply = new ArrayList<>();
    private boolean connected;
    private boolean answers;
    private boolean heard;
    private boolean proposed;

    PendingEviction(TrackedBroker state, EvictionCause cause) {
        this.registered = state.registered();
        this.cause = cause;
        this.addressInDoubt = state.addressInDoubt();
    }

    /** What the members are asked. They probe only the channels if another process may answer at the address. */
    LivenessQuery.Suspect suspect() {
        return cause.needsProbe() && addressInDoubt
                ? new LivenessQuery.Suspect(broker(), registered.epoch(), false, registered.address())
                : new LivenessQuery.Suspect(broker(), registered.epoch(), cause.needsProbe());
    }

    BrokerKey broker() {
        return registered.broker();
    }

    BrokerDirectory.Registered registered() {
        return registered;
    }

    EvictionCause cause() {
        return cause;
    }

    void add(LivenessReply.Observation observation) {
        connected |= observation.channels() > 0;
        answers |= observation.answers();
        heard |= observation.contactAgeMillis() >= 0;
    }

    /** The member did not reply, or its reply left this broker out. */
    void markReplyMissing(NodeId member) {
        withoutReply.add(member);
    }

    /** Some member has a channel on which the registration was acknowledged. */
    boolean isConnected() {
        return connected;
    }

    /** The broker answered some member's probe. */
    boolean answers() {
        return answers;
    }

    /** Some member has received a heartbeat of the registration since that member started. */
    boolean wasHeard() {
        return heard;
    }

    boolean isReplyMissing() {
        return !withoutReply.isEmpty();
    }

    List<NodeId> withoutReply() {
        return List.copyOf(withoutReply);
    }

    void markProposed() {
        proposed = true;
    }

    /** Whether it may be in the log, so that a heartbeat can no longer stop it. */
    boolean isProposed() {
        return proposed;
    }

    /** Runs the task when the eviction has an outcome or is dropped. */
    void whenFinished(Runnable task) {
        waiting.add(task);
    }

    List<Runnable> waiting() {
        return List.copyOf(waiting);
    }
}
