package io.github.raftns.bench.scenario;

import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.load.BrokerPorts;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.bench.load.Sender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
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

    private record Broker(Load load, Iterator<Frames> registrations) {}

    /** @param changing whether one topic changes before each registration */
    public Registrations(int topics, boolean changing) {
        this(topics, changing, Sender.PLAIN);
    }

    public Registrations(int topics, boolean changing, Sender sender) {
        this(new Topics(1, topics, true), changing, sender);
    }

    private Registrations(Topics topics, boolean changing, Sender sender) {
        this.sender = sender;
        this.topics = topics;
        this.changing = changing;
    }

    /** Returns unchanged registrations of several brokers that take turns, as they do in a real cluster. */
    public static Registrations inTurn(Topics topics) {
        return new Registrations(topics, false, Sender.PLAIN);
    }

    @Override
    public String name() {
        return "registration-" + (changing ? "changed" : "unchanged") + (topics.brokers() > 1 ? "-in-turn" : "");
    }

    @Override
    public String title() {
        return String.format(
                        Locale.ROOT,
                        "registration of %,d topics, %s",
                        topics.each(),
                        changing ? "one changed" : "unchanged")
                + (topics.brokers() > 1 ? ", " + topics.brokers() + " brokers in turn" : "");
    }

    private Broker register(BrokerTable table, Server server, Resources resources) throws InterruptedException {
        Load load = resources.add(Load.connect(server.addresses(), 1, sender.tls()), Load::close);
        int servers = server.addresses().size();
        Frames first = Frames.of(sender.signer().sign(table.registration()));
        load.untilAccepted(first.sources(servers), LiveBrokers.AFTER_REFUSAL);
        Iterator<Frames> registrations = changing
                ? Stream.iterate(table.changed(), BrokerTable::changed)
                        .map(next -> Frames.of(sender.signer().sign(next.registration())))
                        .iterator()
                : Stream.generate(() -> first).iterator();
        return new Broker(load, registrations);
    }

    @Override
    Trial prepare(Server server, CpuMeter meter, Resources resources) throws InterruptedException {
        BrokerPorts ports = resources.add(new BrokerPorts(), BrokerPorts::close);
        List<Broker> brokers = new ArrayList<>();
        for (int number = 0; number < topics.brokers(); number++) {
            brokers.add(register(topics.table(number, ports), server, resources));
        }
        int servers = server.addresses().size();
        return time -> {
            Optional<Server.Counters> counted = server.counters();
            CpuMeter.Measurement cpu = meter.start();
            long begun = System.nanoTime();
            int sent = 0;
            do {
                Broker broker = brokers.get(sent % brokers.size());
                broker.load()
                        .closed(broker.registrations().next().sources(servers), 1, Duration.ZERO)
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
