package io.github.raftns.namesrv.watch;

import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.Peer;
import java.util.List;

/**
 * One watch, and how far it was told: a position in the {@link TopicChangeLog} and no message, so it takes the same memory
 * however slow its watcher is. Owned by the thread of the {@link WatchManager}.
 *
 * <pre>
 * state      is told                              leaves when                          to
 * AHEAD      nothing: it knows more than we do    this node has applied as much        FOLLOWING
 *                                                 that takes too long                  PICTURE
 * PICTURE    all topics, from the beginning       everything is told                   FOLLOWING
 * FOLLOWING  what was touched since               that is not known any more           PICTURE
 * </pre>
 */
final class Watch {
    /**
     * So many changes after an answer want none: with ten thousand watchers, answers cost the node as much as what it
     * tells. The next one wants it, and so does a beat; whoever does not read has no more than these waiting.
     */
    private static final int ONEWAY_MAX = 8;

    /** What names more topics wants an answer. */
    private static final int ONEWAY_TOPICS_MAX = 8;

    private enum State {
        AHEAD,
        PICTURE,
        FOLLOWING
    }

    private final Peer peer;
    private final long number;
    private final List<TopicName> topics;
    private final long begunNanos;

    private State state;
    private long position; // all that was touched up to here was told, and answered where that was wanted
    private long goneSince; // what had no route at this position was never told, and need not be taken back
    private boolean reset; // the next message is the first of a picture
    private boolean due; // of named topics: there may be something to tell
    private long index; // the watcher knows every change up to it
    private Message underWay; // null when the watcher has answered
    private long toldNanos;
    private int oneways; // since the last answer

    /**
     * What a watcher is told at once.
     *
     * @param topics some or none
     * @param reset forget what was told before
     * @param more the picture is not whole yet
     * @param index every change up to it is told; 0 while there is more
     * @param next what is told when this is answered
     * @param oneway it is taken to be heard once it is sent: it is little, and either arrives or the connection ends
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
        this.toldNanos = nowNanos;
    }

    Peer peer() {
        return peer;
    }

    /** The watcher's own. */
    long number() {
        return number;
    }

    /** Those it names; null for all. */
    List<TopicName> topics() {
        return topics;
    }

    /** What it takes from the node's bound of names. */
    int weight() {
        return 1 + (topics == null ? 0 : topics.size());
    }

    /** Goes on after an index, or with a picture, where there is none or what changed since is not known. */
    void begin(TopicChangeLog log, long afterIndex) {
        index = afterIndex;
        if (afterIndex > log.index()) {
            state = State.AHEAD;
            return;
        }
        long known = afterIndex == 0 ? TopicChangeLog.UNKNOWN : log.after(afterIndex);
        if (known == TopicChangeLog.UNKNOWN) {
            beginAnew(log);
        } else {
            state = State.FOLLOWING;
            position = known;
            goneSince = known;
            due = true;
        }
    }

    /** Everything is to be told. */
    void beginAnew(TopicChangeLog log) {
        state = State.PICTURE;
        position = TopicChangeLog.BEGINNING;
        goneSince = log.end();
        reset = true;
        due = true;
    }

    /** Whether its watcher knows more than this node does; if the node has caught up meanwhile, it goes on. */
    boolean isAhead(TopicChangeLog log) {
        if (state == State.AHEAD && underWay == null && index <= log.index()) {
            begin(log, index);
        }
        return state == State.AHEAD;
    }

    /**
     * One of its topics was touched.
     *
     * @param before the end of the log until then: a watch that had nothing due was told all up to it
     */
    void touched(long before) {
        if (!due && underWay == null) {
            position = before;
        }
        due = true;
    }

    /** Whether it can be told something, and has not been yet. */
    boolean isDue(TopicChangeLog log) {
        return underWay == null && state != State.AHEAD && (due || (topics == null && position < log.end()));
    }

    /** Whether its watcher has not answered the last message. */
    boolean isWaiting() {
        return underWay != null;
    }

    long begunNanos() {
        return begunNanos;
    }

    /** When it was told something, or began. */
    long toldNanos() {
        return toldNanos;
    }

    /**
     * What it is to be told now, though it be nothing but the index. {@link #answered} or {@link #unsaid} follows, unless
     * it is oneway.
     */
    Message tell(TopicChangeLog log, int topicsMax, long nowNanos) {
        if (state != State.AHEAD && !log.knowsSince(Math.max(position, goneSince))) {
            beginAnew(log);
        }
        Message message =
                state == State.AHEAD ? new Message(List.of(), false, false, index, position) : next(log, topicsMax);
        due = false;
        toldNanos = nowNanos;
        if (isLittle(message) && oneways < ONEWAY_MAX) {
            oneways++;
            heard(message);
            return message.asOneway();
        }
        underWay = message;
        return message;
    }

    private static boolean isLittle(Message message) {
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
        boolean more = state == State.PICTURE && page.next() < log.end();
        // what is still to be told may have changed before as well, where only its last change is kept
        long toldUpTo = page.next() < log.end() ? index : log.index();
        return new Message(page.topics(), reset, more, more ? 0 : toldUpTo, page.next());
    }

    /** The watcher has heard the last message. */
    void answered() {
        heard(underWay);
        // not all from the same number, lest the answers of all be wanted at the same change
        oneways = isLittle(underWay) ? 0 : (int) (peer.connectionId() % (ONEWAY_MAX + 1));
        underWay = null;
    }

    private void heard(Message message) {
        position = message.next();
        reset = false;
        if (!message.more()) {
            index = message.index();
            state = state == State.PICTURE ? State.FOLLOWING : state;
        }
    }

    /** The last message could not be sent, or not be answered: what it said is due again. */
    void unsaid() {
        underWay = null;
        due = true;
    }
}
