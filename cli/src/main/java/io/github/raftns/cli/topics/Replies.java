package io.github.raftns.cli.topics;

import io.github.raftns.cli.node.CallFailed;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Waits for the replies of NameServers and brokers. */
final class Replies {
    private static final int IN_FLIGHT_MAX = 64;

    private Replies() {}

    static <T> T await(CompletableFuture<T> reply) throws CallFailed {
        try {
            return reply.join();
        } catch (CompletionException fault) {
            if (fault.getCause() instanceof CallFailed failed) {
                throw failed;
            }
            throw fault;
        }
    }

    /** Sends a request for each item, several at a time, and stops at the first failure. */
    static <I, T> void forEach(Collection<I> items, Function<I, CompletableFuture<T>> request, BiConsumer<I, T> sink)
            throws CallFailed {
        List<I> all = List.copyOf(items);
        for (int from = 0; from < all.size(); from += IN_FLIGHT_MAX) {
            List<I> some = all.subList(from, Math.min(all.size(), from + IN_FLIGHT_MAX));
            Iterator<CompletableFuture<T>> replies =
                    some.stream().map(request).toList().iterator();
            for (I item : some) {
                sink.accept(item, await(replies.next()));
            }
        }
    }
}
