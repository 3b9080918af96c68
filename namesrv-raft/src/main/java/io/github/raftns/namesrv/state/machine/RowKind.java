package io.github.raftns.namesrv.state.machine;

/** Lists the kinds of row in the state. The letter is the first byte of every key and is never reused. */
enum RowKind {
    APPLIED('a', "applied"),
    MEMBERSHIP('c', "membership"),
    EVENT('e', "event"),
    EVENT_RANGE('r', "event-range"),
    DEPARTED_TOPICS('d', "departed-topics"),
    FAILOVER_GROUP('f', "failover-group"),
    GROUP('g', "group"),
    REPLICA('m', "member"),
    TOPICS('p', "topics"),
    /** One row for each topic. {@link FirstState} turns them into {@link #TOPICS}, so no running state has any. */
    FORMAT_ONE_TOPIC('t', "topic"),
    TOMBSTONE('x', "tombstone"),
    NAMESPACE('n', "namespace"),
    KV('k', "kv"),
    SETTING('s', "setting"),
    UNREGISTER('u', "unregister"),
    SESSION('w', "session");

    private final byte letter;
    private final String title;

    RowKind(char letter, String title) {
        this.letter = (byte) letter;
        this.title = title;
    }

    byte letter() {
        return letter;
    }

    /** Returns whether it belongs to the history of events, which the digest covers but no view holds. */
    boolean isHistory() {
        return this == EVENT || this == EVENT_RANGE || this == DEPARTED_TOPICS;
    }

    /** Returns the kind's name in the readable form of a key. */
    String title() {
        return title;
    }

    /** @throws StateFault when no kind has this letter */
    static RowKind of(byte letter) {
        for (RowKind kind : values()) {
            if (kind.letter == letter) {
                return kind;
            }
        }
        throw new StateFault("a row's key begins with the unknown table letter " + letter);
    }
}
