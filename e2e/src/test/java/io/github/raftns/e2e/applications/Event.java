package io.github.raftns.e2e.applications;

import java.util.List;

/** Lists what happens to the affected broker. */
enum Event {
    PAUSE(25),
    /** The lease ends after about 120 s, and every client polls and rebalances again before the broker resumes. */
    PAUSE_PAST_LEASE(152),
    /** The broker's process is started again at the end. */
    KILL(20),
    /** The same, but the broker is back before most clients have polled. {@link Timeline} fixes which of them have. */
    RESTART(5),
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

    boolean killsTheBroker() {
        return this == KILL || this == RESTART;
    }

    /** Returns whether stock too changes the readable queues, so that consumers rebalance on all sides. */
    boolean changesReadableQueues() {
        return listings(false).contains(Listing.ABSENT);
    }

    /**
     * Returns how a route must show the affected broker in the course of a run.
     *
     * @param fenced whether the route is that of raftns, for a topic that is named as unordered
     */
    List<Listing> listings(boolean fenced) {
        List<Listing> readOnlyMeanwhile = List.of(Listing.WRITABLE, Listing.READ_ONLY, Listing.WRITABLE);
        List<Listing> absentMeanwhile = List.of(Listing.WRITABLE, Listing.ABSENT, Listing.WRITABLE);
        return switch (this) {
            case PAUSE -> fenced ? readOnlyMeanwhile : List.of(Listing.WRITABLE);
            case PAUSE_PAST_LEASE ->
                fenced
                        ? List.of(Listing.WRITABLE, Listing.READ_ONLY, Listing.ABSENT, Listing.WRITABLE)
                        : absentMeanwhile;
            case KILL, RESTART -> absentMeanwhile;
            case GAIN -> List.of(Listing.ABSENT, Listing.WRITABLE);
            case DRAIN -> readOnlyMeanwhile;
        };
    }
}
