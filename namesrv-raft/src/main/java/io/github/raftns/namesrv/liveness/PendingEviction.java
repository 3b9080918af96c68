package io.github.raftns.namesrv.liveness;

import io.github.raftns.namesrv.leadership.LivenessReply;
import io.github.raftns.rpc.model.BrokerKey;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds one removal or fence that is in flight, and what the members replied about its broker. Liveness thread only.
 */
final class PendingEviction {
    private final BrokerDirectory.Registered registered;
    private final EvictionCause cause;
    private final List<Runnable> waiting = new ArrayList<>();
    private boolean connected;
    private boolean answers;
    private boolean replyMissing;
    private boolean proposed;

    PendingEviction(BrokerDirectory.Registered registered, EvictionCause cause) {
        this.registered = registered;
        this.cause = cause;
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
    }

    /** Some member did not reply, or its reply left this broker out. */
    void markReplyMissing() {
        replyMissing = true;
    }

    /** Some member has a channel on which the registration was acknowledged. */
    boolean isConnected() {
        return connected;
    }

    /** The broker answered some member's probe. */
    boolean answers() {
        return answers;
    }

    boolean isReplyMissing() {
        return replyMissing;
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
