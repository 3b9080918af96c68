package io.github.raftns.bench.load;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Sends one request on each connection, and repeats it at a fixed rate until it is accepted. */
final class UntilAccepted extends LoadRun {

    private final Duration retry;
    private final Set<LoadConnection> accepted = new HashSet<>();

    UntilAccepted(
            EventLoop loop,
            List<LoadConnection> connections,
            List<RequestSource> sources,
            Duration retry,
            Duration time) {
        super(loop, connections, sources, time);
        this.retry = retry;
    }

    @Override
    void begin() {
        connections().forEach(this::ask);
    }

    private void ask(LoadConnection connection) {
        send(connection, 1, 0);
    }

    @Override
    void refused(LoadConnection connection) {
        later(retry.toNanos() - now() % retry.toNanos(), () -> ask(connection));
    }

    @Override
    void accepted(LoadConnection connection) {
        accepted.add(connection);
    }

    @Override
    void more(LoadConnection connection, int answered) {
        if (accepted.size() == connections().size()) {
            endIfAllIsAnswered();
        }
    }
}
