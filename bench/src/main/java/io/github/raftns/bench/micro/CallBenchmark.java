package io.github.raftns.bench.micro;

import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.rpc.server.ServerLimits;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.transport.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/** Measures one request and its response over loopback through the RPC client and server alone. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class CallBenchmark {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final OutgoingRequest QUESTION = BrokerTable.lookup("orders-000017");

    private EventLoops loops;
    private SystemTime time;
    private RpcServer server;
    private RpcClient client;
    private RpcConnection connection;

    @Setup
    public void connect() throws IOException {
        loops = EventLoops.start("bench-call", 1);
        time = new SystemTime("bench-call-timer");
        server = RpcServer.bind(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                call -> call.reply(Response.ok()),
                ServerLimits.defaults(),
                loops);
        client = new RpcClient(loops, time, ClientLimits.defaults());
        connection = client.connect(new HostPort("127.0.0.1", server.port()), TIMEOUT)
                .join();
    }

    @Benchmark
    public IncomingResponse ask() {
        return connection.send(QUESTION, TIMEOUT).join();
    }

    @TearDown
    public void close() {
        client.close();
        server.close();
        time.close();
        loops.close();
    }
}
