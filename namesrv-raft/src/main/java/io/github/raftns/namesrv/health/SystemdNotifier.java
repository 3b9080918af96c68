package io.github.raftns.namesrv.health;

import io.github.raftns.namesrv.metrics.Health;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What a node tells the service manager that started it, in the words of sd_notify(3): that it is ready, that it stops,
 * how it fares, and, while it is alive, that it is. Signs of life go out at a look of the watchdog, so a watchdog that
 * does not look any more is as silent as a dead node.
 *
 * <p>{@link #ready} and {@link #stopping} on any thread, {@link #onCheck} on the watchdog's.
 */
public final class SystemdNotifier {
    private final Consumer<String> send;
    private final Supplier<String> status;
    private final MonotonicClock clock;
    private final Optional<Duration> interval;
    private boolean pinged; // watchdog's thread, as are the next two
    private long pingedAtNanos;
    private String lastStatus = "";
    private volatile boolean stopping;

    /**
     * @param send takes one datagram's text; must not block
     * @param status one line for people
     * @param interval between two signs of life, empty when nobody wants any
     */
    public SystemdNotifier(
            Consumer<String> send, Supplier<String> status, MonotonicClock clock, Optional<Duration> interval) {
        this.send = send;
        this.status = status;
        this.clock = clock;
        this.interval = interval;
    }

    /**
     * Half of what the manager waits for, as sd_watchdog_enabled(3) recommends.
     *
     * @param environment of the process
     * @param processId of this process: the wish may be meant for another
     * @return empty when the manager wants no signs of life, or what it wants cannot be read
     */
    public static Optional<Duration> interval(Map<String, String> environment, long processId) {
        String wanted = environment.getOrDefault("WATCHDOG_USEC", "");
        String whom = environment.getOrDefault("WATCHDOG_PID", "");
        if (!wanted.matches("[0-9]{1,15}") || (!whom.isEmpty() && !whom.equals(Long.toString(processId)))) {
            return Optional.empty();
        }
        long half = Long.parseLong(wanted) / 2;
        return half == 0 ? Optional.empty() : Optional.of(Duration.ofNanos(half * 1_000));
    }

    /** The node serves. */
    public void ready() {
        send.accept("READY=1");
    }

    /** The node has begun to stop; the last that is said but for signs of life. */
    public void stopping() {
        stopping = true;
        send.accept("STOPPING=1\nSTATUS=stopping");
    }

    /** After each look of the watchdog. */
    public void onCheck(Health health) {
        if (health.live()) {
            interval.ifPresent(this::ping);
        }
        String now = status.get();
        if (!stopping && !now.equals(lastStatus)) {
            lastStatus = now;
            send.accept("STATUS=" + now.replace('\n', ' '));
        }
    }

    private void ping(Duration every) {
        long now = clock.nanoTime();
        if (!pinged || now - pingedAtNanos >= every.toNanos()) {
            pinged = true;
            pingedAtNanos = now;
            send.accept("WATCHDOG=1");
        }
    }
}
