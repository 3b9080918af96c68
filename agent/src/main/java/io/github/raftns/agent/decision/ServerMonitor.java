package io.github.raftns.agent.decision;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * Shares the checks of NameServers among all client instances of the process. A server that answers is checked every
 * 1.5 s for as long as some instance asks about it, through whichever instance asks first. Thread-safe.
 */
final class ServerMonitor {
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(1_500);

    private static final Duration FIRST_BACKOFF = Duration.ofSeconds(1);

    /** The backoff doubles up to this while a server is silent, since the client logs each failed connect at length. */
    private static final Duration CHECK_INTERVAL_MAX = Duration.ofSeconds(16);

    /**
     * A check that takes this long marks the server silent. It can be short, because moving away from a server that is
     * only slow does no harm. Together with the interval, it must let a client move within 3 s.
     */
    private static final Duration SILENT_AFTER = Duration.ofMillis(700);

    /** A server that nobody has asked about for this long is forgotten, since its state may have changed. */
    private static final Duration FORGET_AFTER = Duration.ofSeconds(2);

    private final LongSupplier nanoClock;
    private final Map<String, Server> servers = new HashMap<>();

    ServerMonitor(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /**
     * Returns the state of a server at once, and starts a check if one is due.
     *
     * @param check gets what the server's latest reply showed, and returns its present state
     */
    synchronized ServerState state(String key, Executor workers, UnaryOperator<ServerState> check) {
        servers.values().removeIf(server -> server.expiry.hasPassed());
        Server server = servers.computeIfAbsent(key, unknown -> new Server());
        server.expiry.reset(FORGET_AFTER);
        if (server.isBeingChecked) {
            if (server.timeout.hasPassed()) {
                update(server, ServerState.SILENT);
            }
            return server.state;
        }
        if (server.nextCheck.hasPassed()) {
            server.nextCheck.reset(CHECK_INTERVAL);
            server.timeout.reset(SILENT_AFTER);
            workers.execute(() -> run(server, check));
            server.isBeingChecked = true;
        }
        return server.state;
    }

    private void run(Server server, UnaryOperator<ServerState> check) {
        ServerState state = ServerState.UNKNOWN;
        try {
            state = check.apply(server.lastAnswer);
        } finally {
            finish(server, state);
        }
    }

    private synchronized void finish(Server server, ServerState state) {
        server.isBeingChecked = false;
        update(server, state);
        if (state == ServerState.SILENT) {
            server.nextCheck.reset(server.backoff);
            server.backoff = Collections.min(Arrays.asList(server.backoff.multipliedBy(2), CHECK_INTERVAL_MAX));
        } else {
            server.backoff = FIRST_BACKOFF;
            server.lastAnswer = state;
        }
    }

    /** When a server falls silent its clients need another, so the other silent servers are checked at once. */
    private void update(Server server, ServerState state) {
        if (state == ServerState.SILENT && server.state != ServerState.SILENT) {
            servers.values().stream()
                    .filter(other -> other.state == ServerState.SILENT)
                    .forEach(other -> other.nextCheck.reset(Duration.ZERO));
        }
        server.state = state;
    }

    private final class Server {
        final Deadline nextCheck = new Deadline(nanoClock);
        final Deadline timeout = new Deadline(nanoClock);
        final Deadline expiry = new Deadline(nanoClock);
        ServerState state = ServerState.UNKNOWN;
        ServerState lastAnswer = ServerState.UNKNOWN;
        Duration backoff = FIRST_BACKOFF;
        boolean isBeingChecked;
    }
}
