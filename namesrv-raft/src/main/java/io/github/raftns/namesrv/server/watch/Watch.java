package io.github.raftns.namesrv.server.watch;

import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.Peer;
import java.util.List;

/**
 * Tracks one client's watch and how far it has been notified. It keeps a position in the {@link TopicChangeLog} and no
 * queue of messages, so it takes the same memory however slow its watcher is. Owned by the thread of the
 * {@link WatchManager}.
 *
 * <pre>
 * state      is sent                              leaves when                          to
 * AHEAD      nothing: it knows more than we do    this node has applied as much        FOLLOWING
 *                                                 that takes too long                  SNAPSHOT
 * SNAPSHOT   all topics, from the beginning       everything is sent                   FOLLOWING
 * FOLLOWING  what was touched since               that is not known any more           SNAPSHOT
 * </pre>
 */
final class Watch {
    /**
     * At most this many notifications in a row are sent oneway, which saves work: with ten thousand watchers, answers
     * cost the node as much as notifications. The next one needs an answer, as does a heartbeat, so no more than this
     * many pile up for a watcher that does not read.
     */
    private static final int ONEWAY_MAX = 8;

    /** A message with more topics than this needs an answer. */
    private static final int ONEWAY_TOPICS_MAX = 8;

    private enum State {
        AHEAD,
        SNAPSHOT,
        FOLLOWING
    }

    private final Peer peer;
    private final long number;
    private final List<TopicName> topics;
    private final long begunNanos;

    private State state;
    private long position; // every change up to here was sent, and answered where required
    private long goneSince; // topics without a route at this position were never sent, and need no removal
    private boolean reset; // the next message is the first of a snapshot
    private boolean due; // for a watch of named topics: one of them may have changed
    private long index; // the watcher knows every change up to it
    private Message inFlight; // null when the watcher has answered
    private long notifiedNanos;
    private int oneways; // oneway messages since the last answer

    /**
     * One notification.
     *
     * @param topics the changed topics; may be empty
     * @param reset the watcher must drop what it received before
     * @param more the snapshot is not complete yet
     * @param index every change up to this index has been sent; 0 while there is more
     * @param next the watch's position once this message is delivered
     * @param oneway it counts as delivered once sent: it is small, and either arrives or the connection ends
     */
    record Message(List<TopicName> topics, boolean reset, boolean more, long index, long next, boolean oneway) {
        Message(List<TopicName> topics, boolean reset, boolean more, long index, long next) {
            this(topics, reset, more, index, next, false);
        }

        private Message asOneway() {
            return new Message(topics, reset, more, index, next, true);
        }
    }

    /** @param topics null for all */
    Watch(Peer peer, long number, List<TopicName> topics, long nowNanos) {
        this.peer = peer;
        this.number = number;
        this.topics = topics;
        this.begunNanos = nowNanos;
        this.notifiedNanos = nowNanos;
    }

    Peer peer() {
        return peer;
    }

    /** Returns the number that the watcher has given to this watch. */
    long number() {
        return number;
    }

    /** Returns the watched topics, or null if all are watched. */
    List<TopicName> topics() {
        return topics;
    }

    /** Returns the number of topics that it names, plus one. */
    int weight() {
        return 1 + (topics == null ? 0 : topics.size());
    }

    /** Continues after an index, or starts with a snapshot if there is no index or the changes since are unknown. */
    void begin(TopicChangeLog log, long afterIndex) {
        index = afterIndex;
        if (afterIndex > log.index()) {
            state = State.AHEAD;
            return;
        }
        long known = afterIndex == 0 ? TopicChangeLog.UNKNOWN : log.after(afterIndex);
        if (known == TopicChangeLog.UNKNOWN) {
            beginSnapshot(log);
        } else {
            state = State.FOLLOWING;
            position = known;
            goneSince = known;
            due = true;
        }
    }

    /** Starts over with a snapshot of all watched topics. */
    void beginSnapshot(TopicChangeLog log) {
        state = State.SNAPSHOT;
        position = TopicChangeLog.BEGINNING;
        goneSince = log.end();
        reset = true;
        due = true;
    }

    /** Returns whether the watcher knows a later index than this node. If the node has caught up, the watch resumes. */
    boolean isAhead(TopicChangeLog log) {
        if (state == State.AHEAD && inFlight == null && index <= log.index()) {
            begin(log, index);
        }
        return state == State.AHEAD;
    }

    /**
     * Records that one of the watched topics may have changed.
     *
     * @param before the end of the change log before that change. A watch with nothing due or in flight has been sent
     *     every change up to that position
     */
    void touched(long before) {
        if (!due && inFlight == null) {
            position = before;
        }
        due = true;
    }

    /** Returns whether the watch has something to send and no message in flight. */
    boolean isDue(TopicChangeLog log) {
        return inFlight == null && state != State.AHEAD && (due || (topics == null && position < log.end()));
    }

    /** Returns whether the watcher has yet to answer the last message. */
    boolean isWaiting() {
        return inFlight != null;
    }

    long begunNanos() {
        return begunNanos;
    }

    /** Returns when the last message was sent, or else when the watch began. */
    long notifiedNanos() {
        return notifiedNanos;
    }

    /**
     * Returns the next message, even if it holds only the index. Unless it is oneway, the caller must follow up with
     * {@link #answered} or {@link #undelivered}.
     */
    Message takeMessage(TopicChangeLog log, int topicsMax, long nowNanos) {
        if (state != State.AHEAD && !log.knowsSince(Math.max(position, goneSince))) {
            beginSnapshot(log);
        }
        Message message =
                state == State.AHEAD ? new Message(List.of(), false, false, index, position) : next(log, topicsMax);
        due = false;
        notifiedNanos = nowNanos;
        if (isSmall(message) && oneways < ONEWAY_MAX) {
            oneways++;
            delivered(message);
            return message.asOneway();
        }
        inFlight = message;
        return message;
    }

    private static boolean isSmall(Message message) {
        int topics = message.topics().size();
        return topics > 0 && topics <= ONEWAY_TOPICS_MAX && !message.reset() && !message.more();
    }

    private Message next(TopicChangeLog log, int topicsMax) {
        if (topics != null) {
            List<TopicName> touched = reset
                    ? topics
                    : topics.stream()
                            .filter(topic -> log.lastTouch(topic) > position)
                            .toList();
            return new Message(touched, reset, false, log.index(), log.end());
        }
        TopicChangeLog.Page page = log.read(position, goneSince, topicsMax);
        boolean more = state == State.SNAPSHOT && page.next() < log.end();
        // A watcher resumes from the Raft index that it was last given, so that index advances only with the last page.
        // TopicChangeLog keeps only a topic's latest change, so a topic on a later page may also have changed earlier.
        long toldUpTo = page.next() < log.end() ? index : log.index();
        return new Message(page.topics(), reset, more, more ? 0 : toldUpTo, page.next());
    }

    /** Records that the watcher has answered the last message. */
    void answered() {
        delivered(inFlight);
        // After a large message, watches start their count at different numbers, so that they do not all have to
        // answer the same later change.
        oneways = isSmall(inFlight) ? 0 : (int) (peer.connectionId() % (ONEWAY_MAX + 1));
        inFlight = null;
    }

    private void delivered(Message message) {
        position = message.next();
        reset = false;
        if (!message.more()) {
            index = message.index();
            state = state == State.SNAPSHOT ? State.FOLLOWING : state;
        }
    }

    /** Records that the last message could not be sent or was not answered; its content is due again. */
    void undelivered() {
        inFlight = null;
        due = true;
    }
}
