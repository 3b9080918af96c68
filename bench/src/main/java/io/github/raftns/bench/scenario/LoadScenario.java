package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.load.Load;
import io.github.raftns.bench.load.LoadResult;
import io.github.raftns.bench.load.RequestSource;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Requests of one kind: as many as the server can take, for its rate and what each costs; then at a fixed rate, for
 * their latency.
 *
 * @param connections over which they go
 * @param pipelined requests in flight on each, of the first part
 * @param perSecond all together, of the second part
 * @param sources one for each connection, fresh ones at each call
 */
public record LoadScenario(
        String name,
        int connections,
        int pipelined,
        double perSecond,
        Supplier<List<RequestSource>> sources,
        List<Bound> bounds)
        implements Scenario {
    private static final int WARM_ANSWERS = 10_000;
    private static final int WARM_UPS_MAX = 6;

    @Override
    public Trial on(Server server) throws InterruptedException {
        return new LoadTrial(server, Load.connect(server.address(), connections), sources.get());
    }

    private final class LoadTrial implements Trial {
        private final Server server;
        private final Load load;
        private final List<RequestSource> own;

        LoadTrial(Server server, Load load, List<RequestSource> own) {
            this.server = server;
            this.load = load;
            this.own = own;
        }

        /** Until the server's JVM has compiled what it does, or has had long enough for it; then as latency is taken. */
        @Override
        public void warmUp(Pace pace) throws InterruptedException {
            long answers = 0;
            for (int i = 0; i < WARM_UPS_MAX && answers < WARM_ANSWERS; i++) {
                answers += checked(load.closed(own, pipelined, pace.warmUp())).answers();
            }
            timed(pace.warmUp());
        }

        @Override
        public Figures measure(Pace pace) throws InterruptedException {
            Costs costs = Costs.of(server, () -> checked(load.closed(own, pipelined, pace.each())));
            return costs.withLatencyOf(timed(pace.each()));
        }

        private LoadResult timed(Duration time) throws InterruptedException {
            return checked(load.open(own, perSecond, time));
        }

        private LoadResult checked(LoadResult result) {
            if (result.failures() > 0) {
                throw new IllegalStateException("%s: %d of %d requests failed at %s"
                        .formatted(name, result.failures(), result.answers(), server.name()));
            }
            return result;
        }

        @Override
        public void close() {
            load.close();
        }
    }
}
