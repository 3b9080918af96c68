package io.github.raftns.e2e.outer;

import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.e2e.it.BrokerScenario;
import io.github.raftns.lab.network.Haproxy;
import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.network.RootAccess;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.ChildProcess;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.JavaProgram;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.Drivers;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockHome;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Provides a host that loses all packets to the addresses which brokers register. HAProxy forwards ports to it, as
 * Docker or a cloud's load balancer would.
 */
final class Outside implements AutoCloseable {
    private static final int INNER_NUMBER = 100;
    private static final String GATEWAY_NAME = "mq.example";

    private final Lab lab;
    private final RaftnsCluster cluster;
    private final LabNetwork network;
    private final LabNetwork.Host host;
    private final String hostsFlag;

    Outside(Lab lab, RaftnsCluster cluster) throws IOException, InterruptedException {
        this.lab = lab;
        this.cluster = cluster;
        network = RootAccess.require("network namespaces", () -> LabNetwork.open(lab));
        network.addOwnAddresses(INNER_NUMBER, 1);
        host = network.host();
        host.dropPacketsToOwnAddress(INNER_NUMBER, true);
        String names = "127.0.0.1 localhost %s\n%s %s\n"
                .formatted(Command.run("hostname").strip(), network.ownAddress(), GATEWAY_NAME);
        hostsFlag = "-Djdk.net.hosts.file="
                + Files.writeString(lab.directory("outside").resolve("hosts"), names);
        Map<HostPort, HostPort> forwarded = new HashMap<>();
        for (RaftnsNode node : cluster.nodes()) {
            forwarded.put(atGateway(node.outerAddress()), node.outerAddress());
            forwarded.put(atGateway(node.address()), node.address());
        }
        Haproxy.start(lab, List.of(), forwarded);
    }

    /** Returns the outer ports of all nodes, as an outer client lists them. */
    String nameServers() {
        return ControlledGroup.joined(cluster.nodes().stream()
                .map(node -> atGateway(node.outerAddress()))
                .toList());
    }

    HostPort atGateway(HostPort inner) {
        return new HostPort(network.ownAddress(), inner.port());
    }

    /** Starts a broker at an address that this host cannot reach, and does not wait. */
    StockBroker startBroker(BrokerSpec spec, List<String> topics) throws InterruptedException {
        return StockBroker.startWithTopics(lab, spec, topics, network.prefix() + INNER_NUMBER, List.of());
    }

    /** Forwards a new port to the broker, and makes that its outer address, under a host name. */
    HostPort publish(StockBroker broker) throws IOException, InterruptedException {
        int port = forward(broker, network.ownAddress(), List.of());
        return storeItem(broker, new HostPort(GATEWAY_NAME, port));
    }

    /** Does the same with a forwarder on the host's own IPv6 loopback address. */
    void publishOverIpv6(StockBroker broker) throws IOException, InterruptedException {
        storeItem(broker, new HostPort("::1", forward(broker, "::1", host.wrapper())));
    }

    private int forward(StockBroker broker, String from, List<String> wrapper) throws IOException {
        int port = lab.freeBrokerPort();
        HostPort to = atGateway(broker.address());
        Haproxy.start(
                lab,
                wrapper,
                Map.of(
                        new HostPort(from, port),
                        to,
                        new HostPort(from, port - 2),
                        new HostPort(to.host(), to.port() - 2)));
        return port;
    }

    private HostPort storeItem(StockBroker broker, HostPort outer) throws InterruptedException {
        BrokerScenario.awaitRegistered(broker, cluster);
        Lifecycle.ns(
                lab,
                cluster,
                "address",
                "set",
                broker.spec().name(),
                broker.address().toString(),
                outer.toString());
        return outer;
    }

    /** Starts an application on this host, and waits until it is ready. */
    StockApplication start(ApplicationSpec spec) throws InterruptedException {
        StockApplication application = StockApplication.start(lab, spec.withFlags(hostsFlag), host.wrapper());
        application.awaitReady();
        return application;
    }

    /** Runs commands of {@code mqadmin} on this host, and returns what each has printed. */
    List<String> mqadmin(RocketmqVersion version, Collection<String> commands)
            throws IOException, InterruptedException {
        Path home = lab.directory("mqadmin-" + version.number());
        StockHome.addLogbackFiles(home);
        Path script = Files.write(
                home.resolve("commands"),
                commands.stream()
                        .map(command -> (command + " -n " + nameServers()).replace(' ', '\t'))
                        .toList());
        List<String> flags = new ArrayList<>(StockHome.flags(version, home, "128m"));
        flags.add(hostsFlag);
        JavaProgram program = new JavaProgram(
                host.wrapper(),
                Drivers.classPath(version),
                flags,
                Drivers.mainClass("LabAdmin"),
                List.of(script.toString(), "60"));
        ChildProcess admin = lab.start("mqadmin", home, program, StockHome.environment(home));
        admin.awaitLine("the last command", "DONE"::equals, Duration.ofMinutes(5));
        return Stream.of(String.join("\n", admin.output().lines()).split("(?m)^BEGIN "))
                .skip(1)
                .toList();
    }

    @Override
    public void close() {
        network.close();
    }
}
