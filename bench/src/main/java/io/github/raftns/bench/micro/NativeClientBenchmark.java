package io.github.raftns.bench.micro;

import io.github.raftns.bench.cluster.RaftnsServer;
import io.github.raftns.bench.lab.process.Lab;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.scenario.LiveBrokers;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Route;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * A lookup as an application makes it: choice of the node, deadline, a round trip over loopback, and the known route that the
 * answer confirms. The node is a process of its own, so what is allocated is the client's alone.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class NativeClientBenchmark {
    private static final String PREFIX = "orders";
    private static final String TOPIC = BrokerTable.topic(PREFIX, 0);

    /** The lab starts its nodes with the quick one alone. */
    private static final String BOTH_COMPILERS = "-XX:TieredStopAtLevel=4";

    private Lab lab;
    private RaftnsServer server;
    private LiveBrokers broker;
    private NameServerClient client;

    @Setup
    public void connect() throws InterruptedException {
        lab = Lab.open("native-client");
        server = RaftnsServer.start(lab, 1, Map.of(), List.of(BOTH_COMPILERS));
        broker = LiveBrokers.register(server, List.of(BrokerTable.of(0, PREFIX, 2)));
        client = NameServerClient.connect(server.address().toString());
    }

    @Benchmark
    public Route lookup() {
        return client.lookup(TOPIC).value().orElseThrow();
    }

    @TearDown
    public void close() throws IOException {
        client.close();
        broker.close();
        server.close();
        lab.close();
    }
}
