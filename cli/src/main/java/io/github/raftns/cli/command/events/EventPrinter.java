package io.github.raftns.cli.command.events;

import io.github.raftns.cli.command.AdminTokens;
import io.github.raftns.cli.command.Ages;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.rpc.wire.Event;
import java.util.List;

/** Prints events as the rows of one table, or as one JSON object a line, in as many batches as they come. */
public final class EventPrinter {
    /** Set by {@code bin/ns} on a terminal. In a pipe or a file, an event stays one line. */
    private static final int SCREEN_WIDTH = Integer.getInteger("ns.columns", Integer.MAX_VALUE);

    private final NsContext ns;
    private final Table table = new Table("SEQ", "TIME", "KIND", "BY", "WHAT");
    private boolean noted;

    public EventPrinter(NsContext ns) {
        this.ns = ns;
    }

    public void print(List<Event> events) {
        if (ns.json()) {
            events.forEach(event -> Json.print(ns.out(), event));
        } else if (!events.isEmpty()) {
            for (Event event : events) {
                table.row(
                        event.getSequence(),
                        Ages.localTime(event.getTimeMillis()),
                        event.getKind(),
                        event.getRequester(),
                        event.getDetail());
            }
            table.printTo(ns.out(), SCREEN_WIDTH);
        }
        noteIfHidden(events);
    }

    /** Says once how to see the requesters, if one of them is hidden. */
    void noteIfHidden(List<Event> events) {
        noted = noted || AdminTokens.noteIfHidden(ns, events.stream().map(Event::getRequester));
    }
}
