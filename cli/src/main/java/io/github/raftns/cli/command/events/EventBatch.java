package io.github.raftns.cli.command.events;

import io.github.raftns.cli.node.CallFailed;
import io.github.raftns.cli.node.NodeConnection;
import io.github.raftns.rpc.inspect.EventPages;
import io.github.raftns.rpc.wire.Event;
import io.github.raftns.rpc.wire.EventPage;
import io.github.raftns.rpc.wire.EventQuery;
import io.github.raftns.rpc.wire.NodeStatus;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds a page of events with the status of the node that sent it. Both come over one connection, so the status names
 * the history to which the page's sequences belong.
 */
record EventBatch(NodeStatus node, EventPage page) {
    /** Reads the oldest events that match and come after the given sequence. */
    static EventBatch after(NodeConnection node, EventQuery filter, long sequence) throws CallFailed {
        return new EventBatch(
                node.status(),
                node.events(filter.toBuilder().setAfterSequence(sequence).build()));
    }

    /** Reads the newest events that match. The limit is positive, and may exceed the size of a page. */
    static EventBatch newest(NodeConnection node, EventQuery filter, int limit) throws CallFailed {
        return new EventBatch(
                node.status(),
                limit <= EventPages.SIZE_MAX
                        ? node.events(filter.toBuilder()
                                .setNewest(true)
                                .setLimit(limit)
                                .build())
                        : last(all(node, filter), limit));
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

    private static EventPage all(NodeConnection node, EventQuery query) throws CallFailed {
        EventPage page = node.events(query);
        List<Event> events = new ArrayList<>(page.getEventsList());
        while (page.getMore()) {
            page = node.events(
                    query.toBuilder().setAfterSequence(lastSequence(page)).build());
            events.addAll(page.getEventsList());
        }
        return page.toBuilder().clearEvents().addAllEvents(events).build();
    }
}
