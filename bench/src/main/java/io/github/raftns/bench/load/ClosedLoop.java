package io.github.raftns.bench.load;

import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.List;

/** Keeps a fixed number of requests in flight on each connection, to measure the server's maximum throughput. */
final class ClosedLoop extends LoadRun {
    private final int pipelined;

    ClosedLoop(
            EventLoop loop,
            List<LoadConnection> connections,
            List<RequestSource> sources,
            int pipelined,
            Duration time) {
        super(loop, connections, sources, time);
        this.pipelined = pipelined;
    }

    @Override
    void begin() {
        connections().forEach(connection -> send(connection, pipelined, now()));
    }

    @Override
    void more(LoadConnection connection, int answered) {
        if (isOver(now())) {
            endIfAllIsAnswered();
        } else {
            send(connection, answered, now());
        }
    }
}
