package io.github.raftns.cli.command;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Sends one request for each of many items, with a limit on those in flight, and delivers the responses in the order of
 * the items. Main thread only.
 */
public final class InFlight {
    private InFlight() {}

    /** Gets each item's answer. */
    public interface Sink<I, T> {
        /** Says whether to go on asking. */
        boolean take(I item, T answer);
    }

    private record Asked<I, T>(I item, CompletableFuture<T> answer) {}

    /**
     * Returns when all that was asked is answered.
     *
     * @param max requests in flight; those in flight when the sink says no are still awaited and handed over
     * @param request whose future does not fail
     */
    public static <I, T> void ask(
            Collection<I> items, int max, Function<I, CompletableFuture<T>> request, Sink<I, T> sink) {
        Queue<Asked<I, T>> asked = new ArrayDeque<>();
        boolean on = true;
        for (I item : items) {
            if (asked.size() == max) {
                on = hand(asked.remove(), sink);
            }
            if (!on) {
                break;
            }
            asked.add(new Asked<>(item, request.apply(item)));
        }
        for (Asked<I, T> rest : asked) {
            hand(rest, sink);
        }
    }

    private static <I, T> boolean hand(Asked<I, T> asked, Sink<I, T> sink) {
        return sink.take(asked.item(), asked.answer().join());
    }
}
