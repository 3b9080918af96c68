package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.load.BrokerPorts;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.bench.load.RequestSource;
import java.time.Duration;
import java.util.List;
import org.HdrHistogram.Histogram;

/**
 * Measures how long after the leader has acknowledged a new topic the last node shows it. Every node is asked twice a
 * millisecond, and the round trip of the last lookup is included.
 */
public final class WriteVisibility extends RequestScenario {
    private static final Duration POLL = Duration.ofNanos(500_000);
    private static final int DIGITS = 3;
    private static final int TOPICS = 1;

    @Override
    public String name() {
        return "write-visibility";
    }

    @Override
    public String title() {
        return "acknowledged write shows on every node";
    }

    @Override
    boolean appliesToStock() {
        return false;
    }

    @Override
    Trial prepare(Server server, CpuMeter meter, Resources resources) throws InterruptedException {
        BrokerPorts ports = resources.add(new BrokerPorts(), BrokerPorts::close);
        Load leader = resources.add(Load.connect(server.addresses().get(0), 1), Load::close);
        Load everyNode = resources.add(Load.connect(server.addresses(), 1), Load::close);
        return new Trial() {
            private BrokerTable table = BrokerTable.realistic(0, "new", TOPICS, ports.open());
            private int writes;

            @Override
            public Figures measure(Duration time) throws InterruptedException {
                Histogram micros = new Histogram(DIGITS);
                long begun = System.nanoTime();
                do {
                    micros.recordValue(writeAndWait() / 1_000);
                } while (System.nanoTime() - begun < time.toNanos());
                return Figures.NONE
                        .with(Figure.VISIBLE_P50, micros.getValueAtPercentile(50) / 1e3)
                        .with(Figure.VISIBLE_P90, micros.getValueAtPercentile(90) / 1e3);
            }

            private long writeAndWait() throws InterruptedException {
                String prefix = "new-" + writes++;
                table = table.withPrefix(prefix);
                List<RequestSource> lookups = Frames.of(BrokerTable.lookup(BrokerTable.topic(prefix, 0)))
                        .sources(server.addresses().size());
                leader.closed(Frames.of(table.registration()).sources(1), 1, Duration.ZERO)
                        .requireSuccess("writes");
                long acknowledged = System.nanoTime();
                everyNode.untilAccepted(lookups, POLL);
                return System.nanoTime() - acknowledged;
            }
        };
    }
}
