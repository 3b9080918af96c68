package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import java.util.List;
import java.util.Map;

/** What the tables take on the heap, and the process altogether, after all that load. */
record Memory() implements Scenario {
    private static final double MEBIBYTE = 1 << 20;

    @Override
    public String name() {
        return "memory after load";
    }

    @Override
    public List<Bound> bounds() {
        return List.of();
    }

    @Override
    public Trial on(Server server) {
        return (ColdTrial) pace -> new Figures(Map.of(
                Figure.LIVE_HEAP,
                server.liveHeapBytes() / MEBIBYTE,
                Figure.RESIDENT,
                server.residentBytes() / MEBIBYTE));
    }
}
