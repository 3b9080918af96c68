package io.github.raftns.namesrv.replication.peer;

import java.util.Optional;
import java.util.Set;

/**
 * Lists the only classes that may travel between nodes as Hessian: five requests and their replies, matched by exact
 * name. The names are sent on the wire, so nodes cannot talk to each other across a rename or a move of one of these
 * classes. Any thread.
 */
final class Envelopes {
    private static final Set<Class<?>> CLASSES = Set.of(
            ForwardRequest.class,
            ForwardReply.class,
            HeartbeatReportRequest.class,
            HeartbeatReportReply.class,
            LivenessQueryRequest.class,
            LivenessQueryReply.class,
            FailoverCallRequest.class,
            FailoverCallReply.class,
            LifecycleRequest.class,
            LifecycleReply.class);

    private Envelopes() {}

    static boolean contains(Class<?> type) {
        return CLASSES.contains(type);
    }

    /** Returns whether this is the exact class name of a request envelope. */
    static boolean isRequest(String name) {
        return named(name).filter(PeerRequest.class::isAssignableFrom).isPresent();
    }

    /** Returns the envelope class with exactly this name. No other class is ever looked up or loaded. */
    static Optional<Class<?>> named(String name) {
        for (Class<?> type : CLASSES) {
            if (type.getName().equals(name)) {
                return Optional.of(type);
            }
        }
        return Optional.empty();
    }
}
