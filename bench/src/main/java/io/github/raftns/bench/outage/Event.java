package io.github.raftns.bench.outage;

import java.time.Duration;

/** Lists the faults and changes that {@code bin/bench outage} applies. */
public enum Event {
    BROKER_HANGS("a broker hangs"),
    HOST_HANGS("a broker and the client's NameServer hang"),
    BROKER_KILLED("a broker is killed"),
    BROKER_PAUSES("a broker pauses for 15 s"),
    DISK_HANGS("its disk hangs for 15 s"),
    LINK_DROPS("the link to it drops packets for 15 s"),
    DRAIN("a broker is drained"),
    NEW_BROKER("a broker is added"),
    NEW_TOPIC("a topic is created");

    /** How long a fault that {@linkplain #passes passes} lasts. */
    static final Duration PASSES_AFTER = Duration.ofSeconds(15);

    private final String title;

    Event(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }

    /** Tells whether a broker fails. The applications then send and consume. */
    public boolean isFault() {
        return this != DRAIN && !isAddition();
    }

    /** Tells whether a broker hangs for good. */
    public boolean isLastingHang() {
        return this == BROKER_HANGS || this == HOST_HANGS;
    }

    /** Tells whether it is a fault from which the broker recovers. */
    public boolean passes() {
        return this == BROKER_PAUSES || this == DISK_HANGS || this == LINK_DROPS;
    }

    /** Tells whether there is something new to read. The applications then only consume. */
    public boolean isAddition() {
        return this == NEW_BROKER || this == NEW_TOPIC;
    }

    /** Tells whether it takes a mount or a network namespace. */
    public boolean needsRoot() {
        return this == DISK_HANGS || this == LINK_DROPS;
    }
}
