package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.replication.leadership.LivenessMessages;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.model.BrokerKey;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Holds one removal or fence that is in flight, and what the members replied about its broker. Liveness thread only.
 */
final class PendingEviction {
    private final BrokerDirectory.Registered registered;
    private final EvictionCause cause;
    private final EvictionAttempts attempts;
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
        this.attempts = state.attempts();
        this.addressInDoubt = state.addressInDoubt();
    }

    /** What the members are asked. They probe only the channels if another process may answer at the address. */
    LivenessQuery.Suspect suspect() {
        LivenessQuery.Suspect.Builder suspect = LivenessMessages.suspect(broker(), registered.epoch());
        return cause.needsProbe() && addressInDoubt
                ? suspect.setFormerProcessAt(registered.address().value()).build()
                : suspect.setDial(cause.needsProbe()).build();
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

    EvictionAttempts attempts() {
        return attempts;
    }

    void add(LivenessReply.Observation observation) {
        connected |= observation.getChannels() > 0;
        answers |= observation.getAnswers();
        heard |= observation.hasContactAgeMillis();
    }

    /** The member did not reply, or its reply left this broker out. */
    void onReplyMissing(NodeId member) {
        withoutReply.add(member);
    }

    /** @param connectedHere whether the leader has a channel now, which may be newer than its own reply */
    BrokerFacts.Replies replies(boolean connectedHere, Predicate<NodeId> isRunning, boolean lagged) {
        return new BrokerFacts.Replies(
                cause,
                connected || connectedHere,
                answers,
                heard,
                !withoutReply.isEmpty(),
                withoutReply.stream().anyMatch(isRunning),
                lagged);
    }

    void onProposed() {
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
