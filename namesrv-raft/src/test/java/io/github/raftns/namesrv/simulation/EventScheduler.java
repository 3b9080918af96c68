package io.github.raftns.namesrv.simulation;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Holds the true time, the random numbers and the event queue of one run. Events run one at a time, in an order that
 * only the seed decides. Time is in nanoseconds since the start, and no node's clock shows it.
 */
public final class EventScheduler {
    public static final long MILLI = 1_000_000;
    public static final long SECOND = 1_000 * MILLI;

    private static final int REMEMBERED = 60;

    private record Event(long at, long number, Runnable body) {}

    private record Told(long at, Supplier<String> what) {
        @Override
        public String toString() {
            return String.format("%9.3f %s", (double) at / SECOND, what.get());
        }
    }

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::number));
    private final Deque<Told> story = new ArrayDeque<>();
    private final SplittableRandom random;
    private long now;
    private long numbers;
    private boolean tracing;
    private Violation broken;

    public EventScheduler(long seed) {
        random = new SplittableRandom(seed);
    }

    public long now() {
        return now;
    }

    public SplittableRandom random() {
        return random;
    }

    public boolean chance(double probability) {
        return random.nextDouble() < probability;
    }

    /** From inclusive to exclusive. */
    public long between(long from, long to) {
        return random.nextLong(from, to);
    }

    public void after(long nanos, Runnable body) {
        events.add(new Event(now + Math.max(0, nanos), numbers, body));
        numbers++;
    }

    /**
     * Lets everything happen that falls due until then.
     *
     * @throws Violation once a promise is broken
     */
    public void runUntil(long until) {
        for (Event next = events.peek(); next != null && next.at <= until; next = events.peek()) {
            events.poll();
            now = next.at;
            next.body.run();
            throwWhatBroke();
        }
        now = until;
        throwWhatBroke();
    }

    private void throwWhatBroke() {
        if (broken != null) {
            throw broken;
        }
    }

    /** A promise is broken. Nothing is thrown here: who calls may be code of ours that catches whatever fails. */
    public void broken(Violation violation) {
        if (broken == null) {
            broken = violation;
        }
    }

    /** Prints what is told from now on. */
    public void trace() {
        tracing = true;
    }

    /** For whoever looks for the reason of a failure. */
    public void tell(String what) {
        tell(() -> what);
    }

    /** @param what of values that do not change: most of it is never read */
    public void tell(Supplier<String> what) {
        Told told = new Told(now, what);
        if (tracing) {
            System.out.println(told);
        }
        story.addLast(told);
        if (story.size() > REMEMBERED) {
            story.removeFirst();
        }
    }

    /** The last things told. */
    public String story() {
        return story.stream().map(Told::toString).collect(Collectors.joining("\n"));
    }
}
