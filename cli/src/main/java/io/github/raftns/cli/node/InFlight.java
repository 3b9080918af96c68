package io.github.raftns.cli.node;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Gatherers;

/**
 * Makes a blocking request for each item, side by side on virtual threads, so they may be sent in any order. The caller
 * gets the responses on its own thread, in the order of the items. An exception of a request is thrown in its turn, and
 * interrupts the later requests.
 */
public final class InFlight {
    private InFlight() {}

    /** Receives the response for each item. */
    public interface Sink<I, T> {
        /** Returns whether to send further requests. */
        boolean take(I item, T answer);
    }

    private record Answered<I, T>(I item, T answer) {}

    /** Makes all requests at once. */
    public static <I, T> List<T> all(Collection<I> items, Function<I, T> request) {
        return items.stream()
                .gather(Gatherers.mapConcurrent(Math.max(1, items.size()), request))
                .toList();
    }

    /**
     * Makes a limited number of requests at a time, and returns when each one that was sent has its response.
     *
     * @param max the limit on requests in flight. After the sink returns false, it still gets their responses
     */
    public static <I, T> void ask(Collection<I> items, int max, Function<I, T> request, Sink<I, T> sink) {
        AtomicBoolean stopped = new AtomicBoolean();
        items.stream()
                .takeWhile(_ -> !stopped.get())
                .gather(Gatherers.mapConcurrent(max, item -> new Answered<>(item, request.apply(item))))
                .forEachOrdered(each -> {
                    if (!sink.take(each.item(), each.answer())) {
                        stopped.set(true);
                    }
                });
    }
}
