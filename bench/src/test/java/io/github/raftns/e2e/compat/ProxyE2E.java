package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.bench.lab.node.RaftnsCluster;
import io.github.raftns.bench.lab.node.RaftnsNode;
import io.github.raftns.bench.lab.node.ReadyzLeaderLookup;
import io.github.raftns.bench.lab.process.Lab;
import io.github.raftns.bench.lab.rocketmq.BrokerSpec;
import io.github.raftns.bench.lab.rocketmq.MqAdmin;
import io.github.raftns.bench.lab.rocketmq.Producer;
import io.github.raftns.bench.lab.rocketmq.PushConsumer;
import io.github.raftns.bench.lab.rocketmq.RocketmqVersion;
import io.github.raftns.bench.lab.rocketmq.StockBroker;
import io.github.raftns.bench.lab.rocketmq.StockProxy;
import io.github.raftns.e2e.Group;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The stock proxy in cluster mode finds its brokers through a cluster of ours, and serves producers that know nothing of either. */
@Tag(Group.COMPAT)
@Timeout(420)
final class ProxyE2E {
    private static final int NODES = 3;
    private static final int MESSAGES = 100;
    private static final String BY_REMOTING = "ByRemoting";
    private static final String BY_GRPC = "ByGrpc";
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration TRAFFIC_TIMEOUT = Duration.ofMinutes(2);

    @Test
    void producersThatKnowTheProxyAloneReachTheBroker() throws Exception {
        try (Lab lab = Lab.open("proxy")) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, NODES, new ReadyzLeaderLookup());
            cluster.awaitReady(READY_TIMEOUT);
            String nameServers = cluster.nameServers();
            StockBroker broker =
                    StockBroker.start(lab, BrokerSpec.master(RocketmqVersion.V5_5_0, "broker-a", nameServers));
            broker.awaitReady();
            for (RaftnsNode node : cluster.nodes()) {
                broker.awaitKnownTo(node.address());
            }
            MqAdmin admin = new MqAdmin(lab, RocketmqVersion.V5_5_0);
            admin.createTopic(nameServers, broker, BY_REMOTING);
            admin.createTopic(nameServers, broker, BY_GRPC);
            StockProxy proxy = StockProxy.start(lab, nameServers, broker.spec().cluster());
            proxy.awaitReady();

            everyMessageArrives(
                    lab,
                    nameServers,
                    BY_REMOTING,
                    Producer.start(lab, RocketmqVersion.V5_5_0, proxy.remoting().toString(), BY_REMOTING, MESSAGES, 0));
            everyMessageArrives(lab, nameServers, BY_GRPC, Producer.startGrpc(lab, proxy.grpc(), BY_GRPC, MESSAGES));
        }
    }

    private static void everyMessageArrives(Lab lab, String nameServers, String topic, Producer producer)
            throws InterruptedException {
        producer.awaitReady();
        producer.awaitDone(TRAFFIC_TIMEOUT);
        assertThat(producer.failures()).isEmpty();
        assertThat(producer.sent()).hasSize(MESSAGES);
        PushConsumer receiver = PushConsumer.start(lab, RocketmqVersion.V5_5_0, nameServers, topic, "of-" + topic);
        receiver.awaitAll(producer.sent(), TRAFFIC_TIMEOUT);
        receiver.child().kill();
    }
}
