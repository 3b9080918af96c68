package io.github.raftns.namesrv.simulation;

/** Lists the faults that are injected. A {@code BROKER_} fault hits one broker. The others hit nodes or the network. */
enum FaultKind {
    LOSS,
    DELAY,
    ONE_WAY_CUT,
    /** Two nodes cannot speak with each other, and both can with a third. */
    NON_TRANSITIVE_CUT,
    PARTITION,
    CRASH,
    /** With what was kept of the state being older than what was applied. */
    CRASH_LOSING_TAIL,
    ALL_CRASH,
    SHORT_PAUSE,
    LONG_PAUSE,
    STUCK_WRITES,
    TRANSFER,
    /** The leader loses the others when it next proposes an eviction. */
    CUT_AT_EVICTION,
    /** The leader's next eviction comes into the log when it has lost its leadership, and has it again. */
    EVICTION_SLIPS,
    /** Proposals lie about before they come into the log. */
    SLIP,
    BROKER_KILLED,
    BROKER_HANGS,
    BROKER_LOSES_POWER,
    BROKER_UNREGISTERS,
    BROKER_COMES_BACK_AT_ONCE,
    BROKER_MOVES,
    /** When its removal is about to be decided, by a registration that lies about before it comes into the log. */
    BROKER_MOVES_LATE,
    BROKER_CLOSES_CHANNELS,
    BROKER_CUT_FROM_ONE,
    BROKER_CUT_FROM_ALL,
    BROKER_CANNOT_BE_DIALLED,
    BROKER_CHANGES_TOPICS,
    /** A broker and the only node that hears it, which hears no other node. */
    LEFT_TOGETHER,
    /** Every broker at once, as when this side of the network fails. */
    ALL_BROKERS_CUT;

    boolean isOfOneBroker() {
        return name().startsWith("BROKER_");
    }
}
