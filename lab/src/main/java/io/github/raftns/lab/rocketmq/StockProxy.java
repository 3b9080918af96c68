package io.github.raftns.lab.rocketmq;

import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Runs the unmodified RocketMQ 5.5.0 proxy in cluster mode, in front of the brokers of one cluster. Owned by the test
 * thread.
 */
public final class StockProxy {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    private final HostPort remoting;
    private final HostPort grpc;
    private final ChildProcess process;

    private StockProxy(HostPort remoting, HostPort grpc, ChildProcess process) {
        this.remoting = remoting;
        this.grpc = grpc;
        this.process = process;
    }

    /** Starts it on loopback; does not wait. It makes a topic for its own use on the cluster's brokers, so one must be there. */
    public static StockProxy start(Lab lab, String nameServers, String brokerCluster) throws InterruptedException {
        return launch(lab, nameServers, brokerCluster, "");
    }

    /** Does the same for a proxy that signs its requests. */
    public static StockProxy start(Lab lab, String nameServers, String brokerCluster, Credentials key)
            throws InterruptedException {
        String signing = "\"enableAclRpcHookForClusterMode\": true, \"innerClientAuthenticationCredentials\": \"%s\","
                .formatted(StockCredentials.json(key).replace("\"", "\\\""));
        return launch(lab, nameServers, brokerCluster, signing);
    }

    private static StockProxy launch(Lab lab, String nameServers, String brokerCluster, String moreSettings)
            throws InterruptedException {
        HostPort remoting = new HostPort("127.0.0.1", lab.freePort());
        HostPort grpc = new HostPort("127.0.0.1", lab.freePort());
        Path home = lab.directory("proxy-" + grpc.port());
        String config = """
                {
                  %s
                  "proxyMode": "CLUSTER",
                  "rocketMQClusterName": "%s",
                  "namesrvAddr": "%s",
                  "localServeAddr": "127.0.0.1",
                  "remotingListenPort": %d,
                  "grpcServerPort": %d
                }
                """.formatted(moreSettings, brokerCluster, nameServers, remoting.port(), grpc.port());
        Path file = home.resolve("rmq-proxy.json");
        try {
            Files.writeString(file, config);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        JavaProgram program = new JavaProgram(
                LabPom.classPath("5.5.0-proxy"),
                StockHome.flags(RocketmqVersion.V5_5_0, home, "384m"),
                "org.apache.rocketmq.proxy.ProxyStartup",
                List.of("-pc", file.toString()));
        return new StockProxy(remoting, grpc, lab.start("proxy", home, program, StockHome.environment(home)));
    }

    public void awaitReady() throws InterruptedException {
        process.awaitLine(
                "a started proxy", line -> line.contains("rocketmq-proxy startup successfully"), READY_TIMEOUT);
    }

    /** For clients that speak the remoting protocol; these take it for a NameServer and a broker in one. */
    public HostPort remoting() {
        return remoting;
    }

    /** For clients that speak gRPC. */
    public HostPort grpc() {
        return grpc;
    }
}
