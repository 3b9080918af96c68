package io.github.raftns.client.call;

import io.github.raftns.client.api.NameServerException;
import io.github.raftns.rpc.codec.BodyException;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.time.Futures;
import java.util.concurrent.CompletableFuture;

/**
 * Sends one request to whichever node of the cluster can answer it. Calls return at once, on any thread.
 *
 * <p>An implementation handles leader changes, overload, and nodes that are behind, slow, hung or down, as far as the
 * call's {@link Call.Kind} and deadline allow.
 *
 * <p>Without a leader, a node that is behind may confirm one cached route while another route already shows a later
 * change.
 */
@FunctionalInterface
@SuppressWarnings("FutureReturnValueIgnored") // outcomes go to futures that others hold
public interface Caller {
    /**
     * @return the answer of a node that could process the request, its refusals included (any code but
     *     {@code SYSTEM_BUSY}, {@code NOT_LEADER} and {@code BEHIND}); fails with {@link NameServerException} and
     *     nothing else. Completes on an event loop or a timer: what depends on it must not block. Cancelling it stops
     *     further attempts, but not those already sent
     */
    CompletableFuture<Reply> call(Call call);

    /** Returns the index from which the topic's route includes all acknowledged writes of this client. */
    default LogIndex routeChanged(String topic) {
        return LogIndex.NONE;
    }

    /** Converts a reply, which may be a refusal, into a value. */
    @FunctionalInterface
    interface Reader<T> {
        /** @throws BodyException when the body is not what it should be */
        T read(Reply reply) throws BodyException;
    }

    /**
     * Sends the call and decodes its reply. An unreadable reply fails the future, and cancelling that cancels the call.
     *
     * @param reader runs on the event loop or the timer, so it must not block. May throw {@link NameServerException}
     */
    default <T> CompletableFuture<T> ask(Call call, Reader<T> reader) {
        CompletableFuture<T> value = new CompletableFuture<>();
        CompletableFuture<Reply> answer = call(call);
        answer.thenApply(reply -> {
                    try {
                        return reader.read(reply);
                    } catch (BodyException unreadable) {
                        throw reply.refusal(call, "its answer cannot be read: " + unreadable.getMessage());
                    }
                })
                .whenComplete((read, fault) -> {
                    if (fault == null) {
                        value.complete(read);
                    } else {
                        value.completeExceptionally(Futures.cause(fault));
                    }
                });
        CallbackDispatcher.cancelWith(value, answer);
        return value;
    }
}
