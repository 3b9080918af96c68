package io.github.raftns.namesrv.liveness;

import io.github.raftns.namesrv.leadership.LivenessReply;
import io.github.raftns.rpc.model.BrokerKey;
import java.util.ArrayList;
import java.util.List;

/** One verdict on its way, and what members said meanwhile. Owner of the leases only. */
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

    void add(LivenessReply.Observation statement) {
        connected |= statement.channels() > 0;
        answers |= statement.answers();
    }

    /** Some member could not be asked, or said nothing of this broker. */
    void markReplyMissing() {
        replyMissing = true;
    }

    /** Some member has a channel on which the registration was acknowledged. */
    boolean isConnected() {
        return connected;
    }

    /** The broker answered some member. */
    boolean answers() {
        return answers;
    }

    boolean isReplyMissing() {
        return replyMissing;
    }

    void markProposed() {
        proposed = true;
    }

    /** Whether it may be in the log: from now on a sign of life comes too late. */
    boolean isProposed() {
        return proposed;
    }

    /** Runs once the verdict's fate is known or given up. */
    void whenFinished(Runnable task) {
        waiting.add(task);
    }

    List<Runnable> waiting() {
        return List.copyOf(waiting);
    }
}
