package io.github.raftns.e2e.applications;

import java.util.List;
import java.util.Locale;

/** Holds the times of one run, by the wall clock, which all its processes share. */
record Timeline(long eventMillis, long eventEndMillis) {
    /** The clients start and settle in this time before the event. */
    static final long LEAD_MILLIS = 52_000;

    static final long EVENT_DELAY_MAX_MILLIS = 1_000;

    /**
     * Holds when the cells of a restart poll, by their numbers. The first poll comes while the broker is surely absent.
     * The others come before it dies and after it is back, with seconds to spare, so all sides of a cell see the same.
     */
    static final List<Long> RESTART_POLLS_MILLIS = List.of(4_000L, 24_000L, 26_000L);

    /** With its default of 20 s, a proxy could not be sure to miss the broker's absence. */
    static final int RESTART_PROXY_REFRESH_SECONDS = 40;

    private static final long RESTART_SETTLING_MILLIS = 12_000;
    private static final long FIRST_TRIAL_LEAD_MILLIS = 48_000;
    private static final long TRIAL_GAP_MILLIS = 2_000;
    private static final long LATE_START_MILLIS = 13_000;
    private static final long POLL_PERIOD_MILLIS = 30_000;
    private static final long FIRST_POLL_MILLIS = Long.getLong("raftns.applications.pollMillis", 12_000);
    private static final long POLL_SPREAD_MILLIS = 9_000;
    private static final long GRPC_FIRST_POLL_MILLIS = 10_000;

    static boolean pollsJustAfterTheEvent() {
        return FIRST_POLL_MILLIS < 3_000;
    }

    static Timeline beginningAt(long millis, Event event) {
        return new Timeline(millis + LEAD_MILLIS, millis + LEAD_MILLIS + event.lengthMillis());
    }

    /**
     * Returns when a cell starts on all sides. Its clients then poll their routes 12 to 21 s into the event, so none
     * misses a fence. Starts take much processor time, so the cells start one after another, in batches.
     */
    long startOf(Cell cell, Part part) {
        if (part.event() == Event.RESTART) {
            return startBeforeRestart(cell);
        }
        if (part.repeated().isPresent()) {
            // Trials need no phase of their own, so they start far apart.
            return eventMillis - FIRST_TRIAL_LEAD_MILLIS + part.cells().indexOf(cell) * TRIAL_GAP_MILLIS;
        }
        List<Cell> batch = part.cells().stream()
                .filter(other -> ageAtPoll(other) == ageAtPoll(cell))
                .toList();
        return eventMillis
                + FIRST_POLL_MILLIS
                + POLL_SPREAD_MILLIS * batch.indexOf(cell) / batch.size()
                - ageAtPoll(cell);
    }

    private long startBeforeRestart(Cell cell) {
        long period = cell.client() == Client.GRPC ? RESTART_PROXY_REFRESH_SECONDS * 1_000L : POLL_PERIOD_MILLIS;
        long start = eventMillis + RESTART_POLLS_MILLIS.get(cell.number() - 1) - period;
        return start > eventMillis - RESTART_SETTLING_MILLIS ? start - period : start;
    }

    /** Returns when a producer starts during a pause. The nodes have fenced the broker by then. */
    long lateStartMillis() {
        return eventMillis + LATE_START_MILLIS;
    }

    /**
     * Some need time to divide or lock their queues. A new lite pull group then also rebalances during the event, whereas
     * a new push group must start late, because it soon stores its offsets.
     */
    private static long ageAtPoll(Cell cell) {
        if (cell.client() == Client.GRPC) {
            // A batch has time for the starts of five such cells, so these two start before it.
            boolean isEarly = cell.workload() == Workload.BURST || cell.workload() == Workload.MESSAGE_GROUPS;
            return (isEarly ? 2 : 1) * GRPC_FIRST_POLL_MILLIS + POLL_PERIOD_MILLIS;
        }
        return switch (cell.workload()) {
            case CLUSTERING, ORDERLY, KEYED_MARKED, KEYED_STARTING, FREE_STARTING, TRANSACTIONAL, NEW_LITE_PULL ->
                2 * POLL_PERIOD_MILLIS;
            case BURST, KEYED_UNORDERED -> 2 * POLL_PERIOD_MILLIS; // the last batch has no time for more starts
            default -> POLL_PERIOD_MILLIS;
        };
    }

    /** Returns from when on sends count. */
    long countFromMillis() {
        return eventMillis - 4_000;
    }

    /**
     * Returns when the idle topic gets messages again. A lite pull consumer whose first pull has timed out asks the
     * resumed broker for the queue's end, so with either server it could skip a message that came at once.
     */
    long idleUntilMillis() {
        return eventEndMillis + 5_000;
    }

    /** Returns when the sends stop, which is after every client has polled the final route. */
    long stopMillis() {
        return eventEndMillis + POLL_PERIOD_MILLIS + 10_000;
    }

    String sinceEvent(long millis) {
        return String.format(Locale.ROOT, "%+.2f", (millis - eventMillis) / 1_000.0);
    }
}
