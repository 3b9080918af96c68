package io.github.raftns.lab.traffic;

import static org.awaitility.Awaitility.await;

import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;

/** Measures how long a server that was just started takes to answer its first lookup. Any thread. */
public final class FirstAnswer {
    private static final Duration POLL = Duration.ofMillis(10);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(2);

    private FirstAnswer() {}

    /**
     * Asks for a topic until there is an answer of the wanted kind.
     *
     * @return the time since this call
     */
    public static Duration of(HostPort server, String topic, Predicate<RawResponse> wanted, Duration timeout) {
        long begun = System.nanoTime();
        await("an answer of " + server)
                .atMost(timeout)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> wanted.test(RawClient.route(server, topic, ASK_TIMEOUT)));
        return Duration.ofNanos(System.nanoTime() - begun);
    }
}
