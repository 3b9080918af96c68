package io.github.raftns.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.cluster.Spent;
import io.github.raftns.bench.lab.rocketmq.RocketmqVersion;
import io.github.raftns.bench.report.Comparison;
import io.github.raftns.bench.report.Report;
import io.github.raftns.bench.scenario.Growth;
import io.github.raftns.bench.scenario.Pace;
import io.github.raftns.bench.scenario.Scenario;
import io.github.raftns.bench.scenario.Scenarios;
import io.github.raftns.bench.scenario.Upkeep;
import io.github.raftns.e2e.Group;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.rpc.server.ServerLimits;
import io.github.raftns.rpc.transport.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every benchmark scenario briefly, to check that it still works and writes its result. It ignores the figures.
 */
@Tag(Group.SCALE)
@Timeout(300)
final class VersusE2E {
    private final List<Scenario> scenarios = Scenarios.all();
    private final Versus versus = new Versus(new Plan(scenarios, Pace.MOMENT, "1g", Map.of(), true, true), System.out);

    @TempDir
    private Path directory;

    @Test
    void everyScenarioRunsOnRealServers() throws Exception {
        Comparison found = versus.run(RocketmqVersion.V5_5_0, 1, Map.of());

        assertThat(found.rows()).hasSameSizeAs(scenarios);
        assertThat(found.curves()).hasSize(2);
    }

    @Test
    void manyBrokersComeToOneServerAfterTheOther() throws Exception {
        Plan plan = new Plan(Scenarios.smallFlood(), Pace.MOMENT, "512m", Map.of(), true, false);

        Comparison found = new Versus(plan, System.out).run(RocketmqVersion.V5_5_0, 1, Map.of());

        assertThat(found.rows()).hasSize(1);
        assertThat(found.curves()).isEmpty();
    }

    @Test
    void everythingFoundIsWrittenDown() throws Exception {
        // so much more is spent by ours that it does not matter how many requests a moment holds
        Comparison found;
        try (Pretender stock = new Pretender("stock", new Spent(1_000_000_000L, 0, 0, Spent.Log.NOTHING));
                Pretender ours = new Pretender("ours", new Spent(1_000_000_000_000L, 0, 1L << 40, Spent.Log.NOTHING))) {
            found = versus.compare(stock, ours, new TreeMap<>(Map.of("commit", "c0ffee")));
        }

        assertThat(found.missed())
                .anySatisfy(line ->
                        assertThat(line).contains("unchanged registration").contains("server CPU"))
                .anySatisfy(line ->
                        assertThat(line).contains("lookup, JSON, 4 brokers").contains("allocated"))
                .anySatisfy(
                        line -> assertThat(line).contains("10,000 changed: log entries 0.0 per op, must be at least"));
        assertThat(Report.text(found)).contains("of stock / ours").contains("Not as it must be");
        Report.writeResults(found, directory, "versus");
        assertThat(directory.resolve("versus.json"))
                .content()
                .contains("\"commit\" : \"c0ffee\"")
                .contains("\"path\" : \"all topics (206)\"");
        assertThat(directory.resolve("versus.svg")).content().contains("<polyline");

        Path document = directory.resolve("performance.md");
        Files.writeString(
                document, "before\n<!-- bin/bench versus: begin -->\nstale\n<!-- bin/bench versus: end -->\nafter\n");
        Report.writeInto(document, "versus", found, "versus.svg");
        Report.writeInto(document, "versus", found, "versus.svg");
        assertThat(document)
                .content()
                .startsWith("before\n")
                .endsWith("after\n")
                .contains("| commit | c0ffee |")
                .doesNotContain("stale")
                .containsOnlyOnce("| memory after load: live heap, MiB");
    }

    @Test
    void whatATableCostsIsFoundOnRealNodes() throws Exception {
        Upkeep found = UpkeepMain.of(Scenarios.smallTables().get(0), "512m", Pace.MOMENT);

        assertThat(found.logBytes()).isPositive();
        assertThat(found.kept().snapshotBytes()).isPositive();
        assertThat(found.row()).startsWith("| 1 broker x 2,000 topics at once, in parts of 800 | ");
    }

    @Test
    void growthIsFoundOnRealNodes() throws Exception {
        assertThat(GrowthMain.measure(Pace.MOMENT))
                .extracting(Growth::request)
                .containsExactly("lookup, JSON, 4 brokers a topic, 16 x 32", "unchanged registration, 1,000 topics");
    }

    /** Says yes to everything, and that each look at its meters finds so much more spent. */
    private static final class Pretender implements Server {
        private final EventLoops loops = EventLoops.start("pretender", 1);
        private final RpcServer server;
        private final String name;
        private final Spent each;
        private Spent spent = Spent.NOTHING;

        Pretender(String name, Spent each) throws IOException {
            this.name = name;
            this.each = each;
            this.server = RpcServer.bind(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                    call -> call.reply(Response.ok()),
                    ServerLimits.defaults(),
                    loops);
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public HostPort address() {
            return new HostPort("127.0.0.1", server.port());
        }

        @Override
        public Spent spent() {
            spent = spent.plus(each);
            return spent;
        }

        @Override
        public List<Duration> cpuByEach() {
            return List.of(Duration.ofNanos(spent().cpuNanos()));
        }

        @Override
        public Duration restart(String topic) {
            return Duration.ofSeconds(1);
        }

        @Override
        public long residentBytes() {
            return 2 << 20;
        }

        @Override
        public long liveHeapBytes() {
            return 1 << 20;
        }

        @Override
        public void close() {
            server.close();
            loops.close();
        }
    }
}
