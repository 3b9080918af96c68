package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;

import io.github.raftns.agent.client.Reply;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * Edits the reply to a lookup that the agent has the client make, and leaves those of the client's own lookups alone. A
 * request is known by the thread that sends it, since a 5.x client runs the hooks of a reply on another thread.
 */
@SuppressWarnings("ReferenceEquality") // both hooks get the same request object
final class LookupReplies {
    private final RemotingClient remoting;
    private volatile boolean hasHook;
    private volatile Lookup current; // null between lookups

    LookupReplies(RemotingClient remoting) {
        this.remoting = remoting;
    }

    /** Runs a lookup, of which only one may run at a time. If the edit throws, the lookup fails. */
    boolean editing(UnaryOperator<byte[]> editBody, BooleanSupplier lookUp) {
        if (!hasHook) {
            remoting.addHook(this::hookCalled);
            hasHook = true;
        }
        current = new Lookup(editBody);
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
            Object reply = arguments[2];
            byte[] body = call(remoting.members.getBody, reply);
            if (body != null && Reflection.<Integer>call(remoting.members.getCode, reply) == Reply.SUCCESS) {
                call(remoting.members.setBody, reply, (Object) lookup.editBody.apply(body));
            }
        }
    }

    private static final class Lookup {
        final Thread thread = Thread.currentThread();
        final UnaryOperator<byte[]> editBody;
        volatile Object request;

        Lookup(UnaryOperator<byte[]> editBody) {
            this.editBody = editBody;
        }
    }
}
