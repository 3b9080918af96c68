package io.github.raftns.lab.comparison;

import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.StockNameServer;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.DrainRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs one side of a comparison: stock NameServers, which know nothing of each other, or the nodes of a raftns cluster.
 * A {@link NameServerSpec} starts them. All lists have the same order.
 *
 * @param stock empty for raftns
 * @param controllers empty unless they elect the masters of brokers
 */
public record NameServers(
        Lab lab, List<StockNameServer> stock, Optional<RaftnsCluster> cluster, List<HostPort> controllers) {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    public NameServers awaitReady() throws InterruptedException {
        for (StockNameServer server : stock) {
            server.awaitReady();
        }
        if (cluster.isPresent()) {
            cluster.get().awaitReady(TIMEOUT);
        }
        return this;
    }

    /** Returns the same servers, with the node that leads now as the first. Stock has no leader. */
    public NameServers leaderFirst() {
        Optional<RaftnsCluster> sorted = cluster.map(nodes -> nodes.beginningWith(nodes.awaitLeader(TIMEOUT)));
        return new NameServers(
                lab,
                stock,
                sorted,
                sorted.filter(nodes -> !controllers.isEmpty())
                        .map(RaftnsCluster::controllers)
                        .orElse(controllers));
    }

    public List<HostPort> addresses() {
        return ofEach(StockNameServer::address, RaftnsNode::address);
    }

    public List<RestartableProcess> processes() {
        return ofEach(StockNameServer::process, RaftnsNode::process);
    }

    public List<Path> homes() {
        return ofEach(StockNameServer::home, RaftnsNode::home);
    }

    /** Returns the nodes, of which stock has none. */
    public List<RaftnsNode> nodes() {
        return cluster.map(RaftnsCluster::nodes).orElse(List.of());
    }

    private <T> List<T> ofEach(Function<StockNameServer, T> ofStock, Function<RaftnsNode, T> ofNode) {
        return Stream.concat(stock.stream().map(ofStock), nodes().stream().map(ofNode))
                .toList();
    }

    public static List<HostPort> addressesOf(Collection<NameServers> sides) {
        return sides.stream().flatMap(side -> side.addresses().stream()).toList();
    }

    /** Waits until the first server names a controller to brokers, and returns the position of that controller. */
    public int awaitLeadingController() {
        return controllers.indexOf(await("a leader of the controllers " + controllers)
                .atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> ControlledGroup.leaderAt(controllers.get(0)), Optional::isPresent)
                .orElseThrow());
    }

    /** Lets a fence close a hung broker for sends to these topics. Only raftns has that setting. */
    public void nameUnordered(List<String> topics) {
        cluster.orElseThrow().nameUnorderedTopics(topics.toArray(String[]::new));
    }

    /** Sends what {@code ns drain} sends to one node, or what {@code mqadmin wipeWritePerm} sends to each stock server. */
    public void changeDrain(String brokerName, boolean drained) {
        changeDrain(brokerName, drained, addresses());
    }

    /** Does the same as far as it can be done through these servers. */
    public void changeDrain(String brokerName, boolean drained, List<HostPort> reachable) {
        if (cluster.isPresent()) {
            DrainRequest drain = DrainRequest.newBuilder()
                    .setBroker(brokerName)
                    .setDrain(drained)
                    .build();
            RawClient.require(reachable.get(0), RequestCode.DRAIN_BROKER, Map.of(), drain.toByteArray());
        } else {
            int code = drained ? RequestCode.WIPE_WRITE_PERMISSION : RequestCode.ADD_WRITE_PERMISSION;
            reachable.forEach(server -> RawClient.require(server, code, Map.of("brokerName", brokerName)));
        }
    }
}
