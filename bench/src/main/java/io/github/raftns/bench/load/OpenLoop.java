package io.github.raftns.bench.load;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.List;

/**
 * Sends requests at a fixed rate, whatever the server does. Latency counts from the time at which a request was due, so
 * a server that stalls pays for all that would have come meanwhile (no coordinated omission).
 */
final class OpenLoop extends LoadRun {
    private final double nanosEach;
    private long count;

    OpenLoop(
            EventLoop loop,
            List<LoadConnection> connections,
            List<RequestSource> sources,
            double perSecond,
            Duration time) {
        super(loop, connections, sources, time);
        this.nanosEach = 1e9 / perSecond;
    }

    @Override
    void begin() {
        long now = now();
        while (due() <= now && !isOver(due())) {
            sendDue(connections().get((int) (count % connections().size())), due());
            count++;
        }
        if (isOver(due())) {
            endIfAllIsAnswered();
        } else {
            later(due() - now(), this::begin);
        }
    }

    private long due() {
        return (long) (count * nanosEach);
    }

    @Override
    void more(LoadConnection connection, int answered) {
        if (isOver(due())) {
            endIfAllIsAnswered();
        }
    }
}
