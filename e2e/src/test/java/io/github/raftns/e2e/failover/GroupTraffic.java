package io.github.raftns.e2e.failover;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;

import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockRelease;
import io.github.raftns.rpc.model.HostPort;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Sends messages to a group of brokers through the agent, and checks that none that was acknowledged is lost. */
record GroupTraffic(Lab lab, RaftnsCluster cluster, ControlledGroup group, StockApplication producer) {
    static RaftnsCluster startNodes(Lab lab, int size, String... jvmFlags) throws InterruptedException {
        return startNodes(lab, size, Map.of(), jvmFlags);
    }

    static RaftnsCluster startNodes(Lab lab, int size, Map<String, String> more, String... jvmFlags)
            throws InterruptedException {
        Map<String, String> settings = new HashMap<>(more);
        settings.putAll(RaftnsNode.WITH_CONTROLLER);
        RaftnsCluster cluster = RaftnsCluster.start(lab, size, new ReadyzLeaderLookup(), settings, List.of(jvmFlags));
        cluster.awaitReady(WAIT_LIMIT);
        return cluster;
    }

    static GroupTraffic start(
            Lab lab, RaftnsCluster cluster, StockRelease release, int size, List<HostPort> controllers)
            throws InterruptedException {
        BrokerSpec spec =
                BrokerSpec.master(release, "orders", cluster.nameServers()).with("registerNameServerPeriod", "10000");
        return start(lab, cluster, ControlledGroup.start(lab, spec, size, controllers));
    }

    static GroupTraffic start(Lab lab, RaftnsCluster cluster, ControlledGroup group) throws InterruptedException {
        group.awaitInSync();
        GroupTraffic traffic = new GroupTraffic(
                lab,
                cluster,
                group,
                AgentScenario.startReady(lab, application(cluster).sending(SendMode.SYNC, group.name(), 20)));
        traffic.awaitSends();
        return traffic;
    }

    void awaitSends() {
        AgentScenario.awaitSendsTo(producer, group.name(), group.name());
    }

    /** The consumer starts only now, so that it cannot have read a message before that was lost. */
    void assertNothingLost() throws InterruptedException {
        AgentScenario.awaitNothingLost(
                producer,
                AgentScenario.startReady(lab, application(cluster).consuming(ConsumeMode.PUSH, group.name(), "late")));
    }

    private static ApplicationSpec application(RaftnsCluster cluster) {
        return ApplicationSpec.of("5.5.1", cluster.nameServers()).withAgent();
    }
}
