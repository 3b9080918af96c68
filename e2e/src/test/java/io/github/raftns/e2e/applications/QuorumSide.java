package io.github.raftns.e2e.applications;

import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.comparison.NameServerSpec;
import io.github.raftns.lab.comparison.NameServers;
import io.github.raftns.lab.network.LabNetwork;
import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ControlledGroup;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.rpc.model.HostPort;
import java.util.List;
import java.util.Map;

/**
 * Runs three servers of one kind and their broker, for a {@link QuorumRun}. The sides share no broker, because a broker
 * waits for all its servers, and a node without a leader answers late.
 */
final class QuorumSide {
    /** Lists the kinds of server. */
    enum Servers {
        STOCK,
        RAFTNS,
        RAFTNS_FOLLOWING_BROKERS
    }

    private final Lab lab;
    private final NameServers servers;
    private final StockBroker broker;

    /** Starts them, and waits until all servers know the broker. */
    QuorumSide(Lab lab, Servers kind, List<LabNetwork.Host> hosts, String brokerHost, List<String> topics)
            throws InterruptedException {
        this.lab = lab;
        servers = specOf(kind)
                .at(hosts.stream().map(NodePlace::on).toList())
                .start(lab)
                .awaitReady();
        BrokerSpec spec =
                BrokerSpec.master(OtherRelease.V5_5_1, "broker-a", ControlledGroup.joined(servers.addresses()));
        broker = StockBroker.startWithTopics(lab, spec, topics, brokerHost, List.of())
                .awaitRegistered(servers.addresses());
    }

    private static NameServerSpec specOf(Servers kind) throws InterruptedException {
        if (kind == Servers.STOCK) {
            return NameServerSpec.stock(OtherRelease.V5_5_1);
        }
        return NameServerSpec.raftns()
                .with(kind == Servers.RAFTNS ? Map.of() : Map.of("raft.withoutQuorum", "follow-brokers"))
                .from(Side.FORMER.isPresent() ? Side.FORMER.get().nodeClassPath() : TestJvm.classPath());
    }

    List<HostPort> addressesFromTheThird() {
        List<HostPort> all = servers.addresses();
        return List.of(all.get(2), all.get(0), all.get(1));
    }

    void killMajority() throws InterruptedException {
        for (RestartableProcess process : servers.processes().subList(0, 2)) {
            process.kill();
        }
    }

    void restartServers() {
        servers.processes().stream().filter(process -> !process.isRunning()).forEach(RestartableProcess::restart);
    }

    /** Returns at once for stock. */
    void awaitThirdServerWithoutLeader() {
        servers.nodes().stream()
                .skip(2)
                .forEach(node -> await("the isolation of node " + node.id())
                        .atMost(Deployment.START_TIMEOUT)
                        .until(() -> node.meters().of("raftns_isolated") == 1));
    }

    /** Kills the broker and starts it at another port. Does not wait. */
    void moveBroker() throws InterruptedException {
        broker.process().kill();
        broker.moveTo(new HostPort(broker.address().host(), lab.freeBrokerPort()));
        broker.process().restart();
    }

    void awaitBrokerAt(int server) throws InterruptedException {
        broker.awaitRegistered(List.of(servers.addresses().get(server)));
    }
}
