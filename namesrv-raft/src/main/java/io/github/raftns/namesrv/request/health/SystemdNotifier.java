package io.github.raftns.namesrv.request.health;

import io.github.raftns.namesrv.metrics.Health;
import io.github.raftns.rpc.time.MonotonicClock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reports the node's state to the service manager by sd_notify(3): readiness, shutdown, a status line and keep-alive
 * pings. Pings are sent after the watchdog's checks, so a stuck watchdog is as silent as a dead node.
 *
 * <p>{@link #ready} and {@link #stopping} run on any thread, {@link #onCheck} on the watchdog's.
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
     * @param status one line for operators
     * @param interval between two pings; empty if none are wanted
     */
    public SystemdNotifier(
            Consumer<String> send, Supplier<String> status, MonotonicClock clock, Optional<Duration> interval) {
        this.send = send;
        this.status = status;
        this.clock = clock;
        this.interval = interval;
    }

    /**
     * Returns half of the service manager's watchdog timeout, as sd_watchdog_enabled(3) recommends.
     *
     * @param environment of the process
     * @param processId of this process, since the setting may be meant for another
     * @return empty if the manager wants no pings, or its setting cannot be parsed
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

    /** Reports that startup is over: the node serves requests, or is only waiting for other nodes. */
    public void ready() {
        send.accept("READY=1");
    }

    /** Reports that the node has begun to stop. Only pings are sent after this. */
    public void stopping() {
        stopping = true;
        send.accept("STOPPING=1\nSTATUS=stopping");
    }

    /** Sends a ping if one is due and the status if it has changed. The watchdog calls it after each round. */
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
