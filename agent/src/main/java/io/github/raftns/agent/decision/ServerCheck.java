package io.github.raftns.agent.decision;

import io.github.raftns.agent.client.NameServers;
import java.time.Duration;
import java.util.Collections;

/** Asks a NameServer whether it is alive and has a leader. Any reply, also a refusal, shows that it is alive. */
final class ServerCheck {
    /** The name of a namespace and of a topic that need not exist. */
    static final String UNUSED_NAME = "raftns-agent";

    static final String KEY = "check";

    /** This is longer than an election, which thus moves no client, and shorter than it takes to fence a broker. */
    private static final Duration LEADER_AGE_MAX = Duration.ofSeconds(5);

    private ServerCheck() {}

    /**
     * Waits for the connection and the reply. A stock server gets a lookup, because its lookups have their own lock and
     * threads, and can hang alone. A node gets another request, so that checks do not count as lookups in its metrics.
     *
     * @param lastAnswer what the server's latest reply showed, or {@code UNKNOWN}
     */
    static ServerState run(NameServers servers, String address, ServerState lastAnswer) {
        return servers.connect(address)
                .flatMap(connection -> lastAnswer == ServerState.STOCK
                        ? connection.lookUp(UNUSED_NAME)
                        : connection.getKv(UNUSED_NAME, KEY, Collections.emptyMap()))
                .map(reply ->
                        reply.field("raftnsAge").map(ServerCheck::ofLeaderAge).orElse(ServerState.STOCK))
                .orElse(ServerState.SILENT);
    }

    private static ServerState ofLeaderAge(String text) {
        long millis = Long.parseLong(text);
        return millis >= 0 && millis <= LEADER_AGE_MAX.toMillis() ? ServerState.HAS_LEADER : ServerState.NO_LEADER;
    }
}
