package io.github.raftns.client.cli;

import io.github.raftns.rpc.wire.Event;
import java.util.List;

/** Prints events as the rows of one table, or as one JSON object a line, in as many batches as they come. */
final class EventPrinter {
    private final NsMain ns;
    private final Table table = new Table("SEQ", "TIME", "KIND", "BY", "WHAT");

    EventPrinter(NsMain ns) {
        this.ns = ns;
    }

    void print(List<Event> events) {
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
            table.printTo(ns.out());
        }
    }
}
