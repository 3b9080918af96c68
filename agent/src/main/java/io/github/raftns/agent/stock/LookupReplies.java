package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;

import io.github.raftns.agent.client.Reply;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Can discard the reply to a lookup that the agent has the client make, and leaves those of the client's own lookups
 * alone. A request is known by the thread that sends it, since a 5.x client runs the hooks of a reply on another thread.
 */
@SuppressWarnings("ReferenceEquality") // both hooks get the same request object
final class LookupReplies {
    /** A client that reads this body logs one line and changes nothing. An error code would log a stack trace. */
    private static final byte[] NO_ROUTE = "null".getBytes(StandardCharsets.UTF_8);

    private final RemotingClient remoting;
    private final Executor guard;
    private volatile boolean hasHook;
    private volatile Lookup current; // null between lookups

    /** @param guard keeps exceptions from the client, which would close the connection */
    LookupReplies(RemotingClient remoting, Executor guard) {
        this.remoting = remoting;
        this.guard = guard;
    }

    /** Runs a lookup, of which only one may run at a time. The client gets no route if the predicate accepts the body. */
    boolean discarding(Predicate<byte[]> isDiscarded, BooleanSupplier lookUp) {
        if (!hasHook) {
            remoting.addHook(this::hookCalled);
            hasHook = true;
        }
        current = new Lookup(isDiscarded);
        try {
            return lookUp.getAsBoolean();
        } finally {
            current = null;
        }
    }

    private void hookCalled(String methodName, Object[] arguments) {
        Lookup lookup = current;
        if (lookup == null) {
            return;
        }
        if (methodName.equals("doBeforeRequest") && Thread.currentThread() == lookup.thread) {
            lookup.request = arguments[1];
        } else if (methodName.equals("doAfterResponse") && arguments[1] == lookup.request && arguments[2] != null) {
            guard.execute(() -> replied(lookup, arguments[2]));
        }
    }

    private void replied(Lookup lookup, Object reply) {
        byte[] body = call(remoting.members.getBody, reply);
        if (body != null
                && Reflection.<Integer>call(remoting.members.getCode, reply) == Reply.SUCCESS
                && lookup.isDiscarded.test(body)) {
            call(remoting.members.setBody, reply, (Object) NO_ROUTE);
        }
    }

    private static final class Lookup {
        final Thread thread = Thread.currentThread();
        final Predicate<byte[]> isDiscarded;
        volatile Object request;

        Lookup(Predicate<byte[]> isDiscarded) {
            this.isDiscarded = isDiscarded;
        }
    }
}
