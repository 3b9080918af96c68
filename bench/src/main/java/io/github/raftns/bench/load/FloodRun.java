package io.github.raftns.bench.load;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Registers a broker on each connection at once, and again in every period, until all are accepted. A broker whose
 * connection was closed dials again in the next period.
 *
 * <p>A real broker closes its connection after a timeout, whereupon a stock server forgets it. These keep it, and a late
 * answer still counts as accepted, so that a slow server is measured by its speed and not by a collapse.
 */
final class FloodRun extends LoadRun {
    private final FloodTiming timing;
    private final CompletableFuture<Void> over;
    private final Set<LoadConnection> accepted = new HashSet<>();
    private final List<LoadConnection> closed = new ArrayList<>();

    /** The number of unanswered registrations on each open connection. */
    private final Map<LoadConnection, Integer> unanswered = new LinkedHashMap<>();

    private long refusals;
    private long timeouts;
    private boolean timeoutPending;
    private boolean finished;

    /** Null until the flood is over. */
    private Duration elapsed;

    private volatile FloodResult outcome;

    FloodRun(
            EventLoop loop,
            List<LoadConnection> connections,
            List<RequestSource> sources,
            FloodTiming timing,
            CompletableFuture<Void> over) {
        super(loop, connections, sources, timing.limit());
        this.timing = timing;
        this.over = over;
    }

    /** Null until the run is complete. Any thread. */
    FloodResult outcome() {
        return outcome;
    }

    @Override
    void begin() {
        connections().forEach(connection -> unanswered.put(connection, 0));
        later(timing.limit().toNanos(), this::stop);
        registerAll();
    }

    private void registerAll() {
        if (elapsed != null) {
            return;
        }
        later(timing.period().toNanos(), this::registerAll);
        later(timing.timeout().toNanos(), this::countTimeouts);
        timeoutPending = true;
        List.copyOf(unanswered.keySet()).forEach(this::register);
        List<LoadConnection> toReplace = List.copyOf(closed);
        closed.clear();
        toReplace.forEach(connection -> dial(connection.successor()));
    }

    private void register(LoadConnection connection) {
        unanswered.merge(connection, 1, Integer::sum);
        send(connection, 1, now());
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the listener handles both outcomes
    private void dial(LoadConnection connection) {
        connection.connect().addListener(attempt -> {
            if (attempt.isSuccess()) {
                register(connection);
            } else {
                refusals++;
                closed.add(connection);
            }
        });
    }

    private void countTimeouts() {
        timeouts += unanswered.values().stream().filter(count -> count > 0).count();
        timeoutPending = false;
        completeIfIdle();
    }

    @Override
    void refused(LoadConnection connection) {
        refusals++;
    }

    @Override
    void accepted(LoadConnection connection) {
        accepted.add(connection);
        if (accepted.size() == connections().size()) {
            stop();
        }
    }

    @Override
    void more(LoadConnection connection, int answered) {
        unanswered.computeIfPresent(connection, (same, count) -> count - answered);
        completeIfIdle();
    }

    @Override
    void lost(LoadConnection connection, String reason) {
        if (unanswered.remove(connection) != null) {
            refusals++;
            accepted.remove(connection);
            closed.add(connection);
            completeIfIdle();
        }
    }

    private void stop() {
        if (elapsed == null) {
            elapsed = Duration.ofNanos(now());
            finished = accepted.size() == connections().size();
            over.complete(null);
            completeIfIdle();
        }
    }

    private void completeIfIdle() {
        if (elapsed == null || outcome != null) {
            return;
        }
        if (!timeoutPending || unanswered.values().stream().allMatch(count -> count == 0)) {
            outcome = new FloodResult(finished, elapsed, refusals, timeouts);
            complete();
        }
    }
}
