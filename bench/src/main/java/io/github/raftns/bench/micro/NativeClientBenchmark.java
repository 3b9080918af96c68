package io.github.raftns.bench.micro;

import io.github.raftns.bench.cluster.Installation;
import io.github.raftns.bench.cluster.Launcher;
import io.github.raftns.bench.cluster.Server;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.scenario.LiveBrokers;
import io.github.raftns.client.NameServerClient;
import io.github.raftns.client.api.Route;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.rpc.model.HostPort;
import java.util.List;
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

    private Server server;
    private LiveBrokers broker;
    private NameServerClient client;

    @Setup
    public void connect() throws InterruptedException {
        server = new Launcher(Installation.ofThisJvm(), RocketmqVersion.V5_5_0, 1).raftns("native-client", "384m");
        HostPort address = server.addresses().get(0);
        broker = LiveBrokers.register(address, List.of(BrokerTable.of(0, PREFIX, 2)));
        client = NameServerClient.connect(address.toString());
    }

    @Benchmark
    public Route lookup() {
        return client.lookup(TOPIC).value().orElseThrow();
    }

    @TearDown
    public void close() {
        client.close();
        broker.close();
        server.close();
    }
}
