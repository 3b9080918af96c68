package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.bench.load.LoadResult;
import io.github.raftns.rpc.message.HeaderForm;
import java.time.Duration;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * A broker that changes one topic, tells all nodes at once, and waits for all before its next change, as a stock one does. An
 * operation is one change, however many nodes read it.
 *
 * @param broker its number
 */
record ChangeAtEveryNode(int broker, int topics) implements Scenario {

    private static final int DIGITS = 3;

    @Override
    public String name() {
        return "registration, one topic of %,d changed, told to every node".formatted(topics);
    }

    @Override
    public List<Bound> bounds() {
        return List.of();
    }

    @Override
    public Trial on(Server server) throws InterruptedException {
        return new ChangeTrial(server, new EveryNode(server.addresses(), 1));
    }

    private final class ChangeTrial implements Trial {

        private final Server server;
        private final EveryNode connections;
        private BrokerTable table = BrokerTable.of(broker, "told-to-all", topics);

        ChangeTrial(Server server, EveryNode connections) {
            this.server = server;
            this.connections = connections;
        }

        @Override
        public void warmUp(Pace pace) {
            changeFor(pace.warmUp());
        }

        @Override
        public Figures measure(Pace pace) throws InterruptedException {
            Costs costs = Costs.of(server, () -> changeFor(pace.each()));
            return costs.withLatencyOf(costs.run());
        }

        private LoadResult changeFor(Duration time) {
            Histogram micros = new Histogram(DIGITS);
            long begun = System.nanoTime();
            do {
                micros.recordValue(change() / 1_000);
            } while (System.nanoTime() - begun < time.toNanos());
            Duration elapsed = Duration.ofNanos(System.nanoTime() - begun);
            return new LoadResult(micros.getTotalCount(), 0, elapsed, micros, new Histogram(DIGITS));
        }

        /** Returns the nanoseconds until the last node accepted it. */
        private long change() {
            table = table.changed();
            Frames registration = Frames.of(HeaderForm.JSON, List.of(table.registration()));
            long sent = System.nanoTime();
            connections.say(node -> tell(node, registration)).join();
            return System.nanoTime() - sent;
        }

        private void tell(Load node, Frames registration) throws InterruptedException {
            if (node.closed(registration.sources(1), 1, Duration.ZERO).failures() > 0) {
                throw new IllegalStateException(name() + ": refused by " + server.name());
            }
        }

        @Override
        public void close() {
            connections.close();
        }
    }
}
