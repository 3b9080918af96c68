package io.github.raftns.cli.command.events;

import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.inspect.EventPages;
import io.github.raftns.rpc.wire.EventPage;
import io.github.raftns.rpc.wire.EventQuery;
import io.github.raftns.rpc.wire.NodeStatus;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Holds a page of events with the status of the node that sent it. Both come over one connection, so the status names
 * the history to which the page's sequences belong.
 */
record EventBatch(NodeStatus node, EventPage page) {
    /** Reads the oldest events that match and come after the given sequence. */
    static CompletableFuture<EventBatch> after(NodeConnection node, EventQuery filter, long sequence) {
        return withStatus(
                node,
                () -> node.events(filter.toBuilder().setAfterSequence(sequence).build()));
    }

    /** Reads the newest events that match. The limit is positive, and may exceed the size of a page. */
    static CompletableFuture<EventBatch> newest(NodeConnection node, EventQuery filter, int limit) {
        return withStatus(
                node,
                () -> limit <= EventPages.SIZE_MAX
                        ? node.events(filter.toBuilder()
                                .setNewest(true)
                                .setLimit(limit)
                                .build())
                        : all(node, filter).thenApply(page -> last(page, limit)));
    }

    /** Returns the page with only its last events. */
    static EventPage last(EventPage page, int limit) {
        int count = page.getEventsCount();
        return count <= limit
                ? page
                : page.toBuilder()
                        .clearEvents()
                        .addAllEvents(page.getEventsList().subList(count - limit, count))
                        .setMore(true)
                        .build();
    }

    /** Returns the sequence of the last event of a page that has one. */
    static long lastSequence(EventPage page) {
        return page.getEvents(page.getEventsCount() - 1).getSequence();
    }

    private static CompletableFuture<EventBatch> withStatus(
            NodeConnection node, Supplier<CompletableFuture<EventPage>> read) {
        return node.status().thenCompose(status -> read.get().thenApply(page -> new EventBatch(status, page)));
    }

    private static CompletableFuture<EventPage> all(NodeConnection node, EventQuery query) {
        return node.events(query).thenCompose(page -> {
            if (!page.getMore()) {
                return CompletableFuture.completedFuture(page);
            }
            return all(
                            node,
                            query.toBuilder()
                                    .setAfterSequence(lastSequence(page))
                                    .build())
                    .thenApply(rest -> rest.toBuilder()
                            .clearEvents()
                            .addAllEvents(page.getEventsList())
                            .addAllEvents(rest.getEventsList())
                            .build());
        });
    }
}
