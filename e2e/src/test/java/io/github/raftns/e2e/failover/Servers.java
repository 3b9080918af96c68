package io.github.raftns.e2e.failover;

import static io.github.raftns.e2e.Lifecycle.PATIENCE;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.network.SlowSyncs;
import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.EmbeddedControllers;
import io.github.raftns.lab.rocketmq.QuickStart;
import io.github.raftns.lab.rocketmq.StockNameServer;
import io.github.raftns.rpc.model.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Runs the servers of one side of a comparison. Each is NameServer and controller, and the lists have the same order. */
record Servers(
        List<RestartableProcess> processes, List<HostPort> nameServers, List<HostPort> controllers, SlowSyncs syncs) {
    enum Kind {
        STOCK,
        RAFTNS
    }

    /** Does not wait. */
    static Servers start(Lab lab, Kind kind, Schedule schedule, List<LabNetwork.Host> hosts)
            throws IOException, InterruptedException {
        SlowSyncs syncs = SlowSyncs.compile(lab);
        List<NodePlace> places = IntStream.range(0, hosts.size())
                .mapToObj(i -> NodePlace.on(hosts.get(i)).with(syncs, i))
                .toList();
        Map<String, String> properties = new TreeMap<>(RaftnsNode.WITH_CONTROLLER);
        schedule.settings().forEach(setting -> properties.putAll(setting.serverProperties()));
        if (kind == Kind.STOCK) {
            EmbeddedControllers stock =
                    EmbeddedControllers.start(lab, schedule.release(), places, properties, QuickStart.flags());
            return new Servers(
                    stock.nameServers().stream().map(StockNameServer::process).toList(),
                    stock.nameServers().stream().map(StockNameServer::address).toList(),
                    stock.controllers(),
                    syncs);
        }
        RaftnsCluster cluster =
                RaftnsCluster.start(lab, places, new ReadyzLeaderLookup(), properties, QuickStart.LESS_WORK);
        return new Servers(
                cluster.nodes().stream().map(RaftnsNode::process).toList(),
                cluster.nodes().stream().map(RaftnsNode::address).toList(),
                cluster.controllers(),
                syncs);
    }

    void delaySyncs(Duration each) throws IOException {
        for (int i = 0; i < processes.size(); i++) {
            syncs.delay(i, each);
        }
    }

    /** Waits until the first server names a controller to brokers, and returns the process of that controller. */
    RestartableProcess awaitLeader() {
        HostPort leader = await("a leader of the controllers " + controllers)
                .atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(250))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> ControlledGroup.leaderAt(controllers.get(0)), Optional::isPresent)
                .orElseThrow();
        return processes.get(controllers.indexOf(leader));
    }
}
