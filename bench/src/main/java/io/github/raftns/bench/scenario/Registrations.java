package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.load.BrokerPorts;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.bench.load.Sender;
import java.time.Duration;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Measures the CPU time of a broker's registration on all servers together. The broker tells every server at once and
 * waits for all of them before it registers again, as a real one does.
 */
public final class Registrations extends RequestScenario {
    private final Topics topics;
    private final boolean changing;
    private final Sender sender;

    /** @param changing whether one topic changes before each registration */
    public Registrations(int topics, boolean changing) {
        this(topics, changing, Sender.PLAIN);
    }

    public Registrations(int topics, boolean changing, Sender sender) {
        this.sender = sender;
        this.topics = new Topics(1, topics, true);
        this.changing = changing;
    }

    @Override
    public String name() {
        return changing ? "registration-changed" : "registration-unchanged";
    }

    @Override
    public String title() {
        return String.format(
                Locale.ROOT, "registration of %,d topics, %s", topics.each(), changing ? "one changed" : "unchanged");
    }

    @Override
    Trial prepare(Server server, CpuMeter meter, Resources resources) throws InterruptedException {
        BrokerTable table = topics.table(0, resources.add(new BrokerPorts(), BrokerPorts::close));
        Load load = resources.add(Load.connect(server.addresses(), 1, sender.tls()), Load::close);
        int servers = server.addresses().size();
        Frames first = Frames.of(sender.signer().sign(table.registration()));
        load.untilAccepted(first.sources(servers), LiveBrokers.AFTER_REFUSAL);
        Iterator<Frames> registrations = changing
                ? Stream.iterate(table.changed(), BrokerTable::changed)
                        .map(next -> Frames.of(sender.signer().sign(next.registration())))
                        .iterator()
                : Stream.generate(() -> first).iterator();
        return time -> {
            Optional<Server.Counters> counted = server.counters();
            CpuMeter.Measurement cpu = meter.start();
            long begun = System.nanoTime();
            long sent = 0;
            do {
                load.closed(registrations.next().sources(servers), 1, Duration.ZERO)
                        .requireSuccess("registrations");
                sent++;
            } while (System.nanoTime() - begun < time.toNanos());
            Figures figures = cpu.finish().perRequest(sent);
            if (counted.isEmpty()) {
                return figures;
            }
            double logged =
                    server.counters().orElseThrow().logBytes() - counted.get().logBytes();
            return figures.with(Figure.LOG_BYTES, logged / sent);
        };
    }
}
