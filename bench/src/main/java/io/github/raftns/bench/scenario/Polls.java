package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.load.BrokerPorts;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.bench.load.LoadResult;
import io.github.raftns.bench.load.RequestSource;
import io.github.raftns.rpc.message.HeaderForm;
import java.time.Duration;
import java.util.List;

/** Measures the CPU time of all servers together while applications poll their routes. It includes their idle time. */
public final class Polls extends RequestScenario {
    private static final int APPLICATIONS = 1_000;

    /** A client that sends and reads one topic also looks up its group's retry topic and {@code TBW102}. */
    private static final int TOPICS_EACH = 3;

    private final Topics topics;
    private final Duration interval;

    public Polls(Topics topics, Duration interval) {
        this.topics = topics;
        this.interval = interval;
    }

    @Override
    public String name() {
        return "poll-" + interval.toSeconds() + "s";
    }

    @Override
    public String title() {
        return "1,000 applications poll every " + interval.toSeconds() + " s";
    }

    @Override
    Trial prepare(Server server, CpuMeter unused, Resources resources) throws InterruptedException {
        BrokerPorts ports = resources.add(new BrokerPorts(), BrokerPorts::close);
        LiveBrokers brokers =
                resources.add(LiveBrokers.register(server.addresses(), topics.tables(ports)), LiveBrokers::close);
        int toEach = APPLICATIONS / server.addresses().size();
        Load load = resources.add(Load.connect(server.addresses(), toEach), Load::close);
        List<RequestSource> sources = Frames.of(HeaderForm.JSON, topics.lookups())
                .sources(toEach * server.addresses().size());
        // At this low rate, the JIT compilers would work for many minutes, and take more time than the polls.
        CpuMeter meter = CpuMeter.withoutCompilers(server);
        return time -> {
            CpuMeter.Measurement cpu = meter.start();
            LoadResult result = load.open(sources, 1e3 * APPLICATIONS * TOPICS_EACH / interval.toMillis(), time)
                    .requireSuccess("lookups");
            brokers.requireAlive();
            return Figures.NONE.with(
                    Figure.POLL_CPU,
                    100.0 * cpu.finish().time().toNanos() / result.elapsed().toNanos());
        };
    }
}
