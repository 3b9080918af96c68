package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.cluster.Spent;
import io.github.raftns.bench.load.BrokerPorts;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.RequestSource;
import io.github.raftns.rpc.message.HeaderForm;
import io.github.raftns.rpc.message.OutgoingRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Measures the cost of unchanged brokers that send every node a heartbeat each second. They answer at their addresses,
 * as brokers do: where a thousand do not, our nodes are dialling them for minutes, which is no steady state.
 *
 * @param bounds what must hold
 */
record Steady(int brokers, List<Bound> bounds) implements Scenario {
    private static final int FIRST_BROKER = 10_000;
    /** Stock takes the first registration of a broker with a single topic for a part of one, and refuses it. */
    private static final int TOPICS = 2;

    /** Beats a second at first: at one, the servers' compilers would take minutes, and more CPU than the beats. */
    private static final int HASTE = 10;
    /** In warm-ups; our nodes dial each new broker once, a thousand in 16 s. */
    private static final int SETTLING = 3;

    private static final double PERCENT = 100;
    private static final double MILLIS_PER_SECOND = 1e3;

    @Override
    public String name() {
        return "%,d brokers that beat every second".formatted(brokers);
    }

    @Override
    public Trial on(Server server) throws InterruptedException {
        return new SteadyTrial(server, new EveryNode(server.addresses(), brokers));
    }

    private final class SteadyTrial implements Trial {
        private final Server server;
        private final EveryNode connections;
        private final BrokerPorts ports = new BrokerPorts();
        private final List<BrokerTable> tables = IntStream.range(0, brokers)
                .mapToObj(i ->
                        BrokerTable.of(FIRST_BROKER + i, "steady-" + i, TOPICS).at(ports.open()))
                .toList();

        SteadyTrial(Server server, EveryNode connections) {
            this.server = server;
            this.connections = connections;
        }

        @Override
        public void warmUp(Pace pace) {
            ask(BrokerTable::registration);
            beat(HASTE, pace.warmUp());
            beat(1, pace.warmUp().multipliedBy(SETTLING));
        }

        @Override
        public Figures measure(Pace pace) {
            Spent spent = server.spent(); // outside of what is timed: in so short a time the question would count
            List<Duration> before = server.cpuByEach();
            long begun = System.nanoTime();
            beat(1, pace.each());
            double took = System.nanoTime() - begun;
            List<Duration> after = server.cpuByEach();
            long entries = server.spent().since(spent).log().entries();
            long most = IntStream.range(0, before.size())
                    .mapToLong(i -> after.get(i).minus(before.get(i)).toNanos())
                    .max()
                    .orElseThrow();
            double beats = (double) brokers * connections.nodes() * pace.each().toMillis() / MILLIS_PER_SECOND;
            return new Figures(Map.of(Figure.CORE_SHARE, PERCENT * most / took, Figure.LOG_ENTRIES, entries / beats));
        }

        private List<RequestSource> sources(Function<BrokerTable, OutgoingRequest> request) {
            return tables.stream()
                    .map(broker -> Frames.of(HeaderForm.JSON, List.of(request.apply(broker)))
                            .sources(1)
                            .get(0))
                    .toList();
        }

        private void ask(Function<BrokerTable, OutgoingRequest> request) {
            connections
                    .say(node -> node.untilAccepted(sources(request), LiveBrokers.AFTER_REFUSAL))
                    .join();
        }

        private void beat(int perSecond, Duration time) {
            connections
                    .say(node -> node.tell(sources(BrokerTable::heartbeat), (double) brokers * perSecond, time))
                    .join();
        }

        @Override
        public void close() {
            ask(BrokerTable::unregistration); // or a thousand dead brokers would be looked for while others are
            // measured
            connections.close();
            ports.close();
        }
    }
}
