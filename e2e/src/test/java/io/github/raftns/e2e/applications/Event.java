package io.github.raftns.e2e.applications;

import java.util.List;

/** Lists what happens to the affected broker. */
enum Event {
    PAUSE(25),
    /** The lease ends after about 120 s, and every client polls and rebalances again before the broker resumes. */
    PAUSE_PAST_LEASE(152),
    /** The broker's process is started again at the end. */
    KILL(20),
    /** All topics, which were on the healthy broker alone, are created on the other. */
    GAIN(0),
    DRAIN(25);

    private final int seconds;

    Event(int seconds) {
        this.seconds = seconds;
    }

    long lengthMillis() {
        return seconds * 1_000L;
    }

    boolean isPause() {
        return this == PAUSE || this == PAUSE_PAST_LEASE;
    }

    /** Returns whether stock too changes the readable queues, so that consumers rebalance on all sides. */
    boolean changesReadableQueues() {
        return listings(Side.Server.STOCK).contains(Listing.ABSENT);
    }

    /** Returns how that server must show the affected broker in the course of a run. */
    List<Listing> listings(Side.Server server) {
        List<Listing> readOnlyMeanwhile = List.of(Listing.WRITABLE, Listing.READ_ONLY, Listing.WRITABLE);
        List<Listing> absentMeanwhile = List.of(Listing.WRITABLE, Listing.ABSENT, Listing.WRITABLE);
        return switch (this) {
            case PAUSE -> server == Side.Server.STOCK ? List.of(Listing.WRITABLE) : readOnlyMeanwhile;
            case PAUSE_PAST_LEASE ->
                server == Side.Server.STOCK
                        ? absentMeanwhile
                        : List.of(Listing.WRITABLE, Listing.READ_ONLY, Listing.ABSENT, Listing.WRITABLE);
            case KILL -> absentMeanwhile;
            case GAIN -> List.of(Listing.ABSENT, Listing.WRITABLE);
            case DRAIN -> readOnlyMeanwhile;
        };
    }
}
