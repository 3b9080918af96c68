package io.github.raftns.cli.command.events;

import io.github.raftns.rpc.wire.Event;
import io.github.raftns.rpc.wire.EventPage;
import io.github.raftns.rpc.wire.NodeStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Tracks how far {@code ns events --follow} has read, so that it repeats no event and skips none without a note.
 *
 * <p>Within one history, sequences are equal on all nodes. A restore or recovery starts a new history, which inherits
 * some of the events and reuses the sequences of the others. The cursor therefore reads a new history from its start.
 * It skips an event as inherited if neither its sequence nor its time is beyond what was read of a former history.
 */
final class EventCursor {
    private record Position(long sequence, long timeMillis) {
        boolean covers(Event event) {
            return event.getSequence() <= sequence && event.getTimeMillis() <= timeMillis;
        }
    }

    private final Consumer<String> notes;
    private final List<Position> formerHistories = new ArrayList<>();
    private String history;
    private long sequence;
    private long timeMillis;

    /**
     * Starts after the newest event of the node that sent the first batch.
     *
     * @param sinceMillis the time before which the first batch has left out events; 0 if it has not
     */
    EventCursor(EventBatch first, long sinceMillis, Consumer<String> notes) {
        this.notes = notes;
        history = first.node().getClusterId();
        sequence = first.page().getNewestSequence();
        timeMillis = sinceMillis;
        passTimesOf(first.page());
    }

    /** Returns the sequence after which the next page must start. */
    long sequence() {
        return sequence;
    }

    boolean isInHistoryOf(NodeStatus node) {
        return node.getClusterId().equals(history);
    }

    /** Moves to the start of the history of this batch, whose events are not used. */
    void changeHistory(EventBatch batch) {
        formerHistories.add(new Position(sequence, timeMillis));
        history = batch.node().getClusterId();
        sequence = Math.max(0, batch.page().getOldestSequence() - 1);
        notes.accept("the cluster has a new history, " + history + ", as after a restore: changes shown so far may be"
                + " undone, and their sequences may be used again"
                + (sequence == 0 ? "" : "; it has dropped its events up to " + sequence));
    }

    /** Moves past a page that starts after {@link #sequence}, and returns those of its events that are new. */
    List<Event> advance(EventPage page) {
        if (page.getOldestSequence() > sequence + 1) {
            notes.accept("events " + (sequence + 1) + " to " + (page.getOldestSequence() - 1)
                    + " were dropped from the history before they could be read");
        }
        // A node that lags may report a lower newest sequence than the previous node did.
        sequence = page.getMore() ? EventBatch.lastSequence(page) : Math.max(sequence, page.getNewestSequence());
        passTimesOf(page);
        return page.getEventsList().stream()
                .filter(event -> formerHistories.stream().noneMatch(former -> former.covers(event)))
                .toList();
    }

    private void passTimesOf(EventPage page) {
        for (Event event : page.getEventsList()) {
            timeMillis = Math.max(timeMillis, event.getTimeMillis());
        }
    }
}
