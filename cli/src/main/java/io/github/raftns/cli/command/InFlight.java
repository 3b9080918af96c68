package io.github.raftns.cli.command;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Sends a request for each item, a limited number at a time, and delivers the responses in order. Main thread only. */
public final class InFlight {
    private InFlight() {}

    /** Receives the response for each item. */
    public interface Sink<I, T> {
        /** Returns whether to send further requests. */
        boolean take(I item, T answer);
    }

    private record Asked<I, T>(I item, CompletableFuture<T> answer) {}

    /**
     * Sends the requests, and returns when each one that was sent has its response.
     *
     * @param max the limit on requests in flight. After the sink returns false, it still gets their responses
     * @param request sends one request; its future must not fail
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
