package io.github.raftns.e2e.failover;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.bench.load.BrokerPorts;
import io.github.raftns.bench.load.BrokerTable;
import io.github.raftns.bench.load.FloodResult;
import io.github.raftns.bench.load.FloodTiming;
import io.github.raftns.bench.load.Frames;
import io.github.raftns.bench.load.Load;
import io.github.raftns.bench.load.RequestSource;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.OtherRelease;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Kills a real master while the nodes work through a flood of registrations that were sent before it died. */
@Tag(Group.SCALE)
@Timeout(600)
final class ElectionInFloodE2E {
    private static final Logger LOG = LoggerFactory.getLogger(ElectionInFloodE2E.class);
    private static final int NODES = 3;
    private static final int BROKERS = 300;
    private static final int TOPICS = 10_000;
    private static final String PREFIX = "flood";

    @Test
    void theNewMasterIsRoutedBeforeMostBrokersOfTheFlood() throws Exception {
        try (Lab lab = Lab.open("election-in-flood", Duration.ofMinutes(10));
                BrokerPorts ports = new BrokerPorts()) {
            List<RequestSource> registrations = registrations(ports);
            RaftnsCluster cluster = GroupTraffic.startNodes(lab, NODES, "-Xms2g", "-Xmx4g");
            GroupTraffic traffic = GroupTraffic.start(lab, cluster, OtherRelease.V5_5_1, 2, cluster.controllers());
            List<StockBroker> pair = traffic.group().brokers();
            StockBroker master = traffic.group().masterIn(traffic.group().awaitInSync());
            StockBroker slave = pair.get(1 - pair.indexOf(master));
            HostPort leader = cluster.awaitLeader(WAIT_LIMIT).address();

            try (Load load = Load.connect(
                    cluster.nodes().stream().map(RaftnsNode::address).toList(), BROKERS)) {
                FutureTask<FloodResult> flood =
                        new FutureTask<>(() -> load.flood(registrations, FloodTiming.STOCK, new CompletableFuture<>()));
                new Thread(flood, "flood").start();
                await("the first broker of the flood").atMost(WAIT_LIMIT).until(() -> routedOfTheFlood(leader) > 0);

                LOG.info("killing the master");
                master.process().kill();
                await("the new master's route")
                        .atMost(WAIT_LIMIT)
                        .untilAsserted(
                                () -> assertThat(route(leader, traffic.group().name()))
                                        .containsPattern("0\"?:\""
                                                + Pattern.quote(slave.address().toString())));
                long routed = routedOfTheFlood(leader);
                LOG.info("the new master is routed, and so are {} of the flood's {} brokers", routed, BROKERS);

                assertThat(routed).isLessThan(BROKERS / 2);
                assertThat(flood.get().finished()).isTrue();
            }
            traffic.awaitSends();
            traffic.assertNothingLost();
        }
    }

    private static List<RequestSource> registrations(BrokerPorts ports) {
        return IntStream.range(0, BROKERS)
                .mapToObj(broker -> BrokerTable.realistic(broker, PREFIX, TOPICS, ports.open()))
                .flatMap(table -> Frames.of(table.registration()).sources(NODES).stream())
                .toList();
    }

    private static long routedOfTheFlood(HostPort node) throws IOException {
        return Pattern.compile("readQueueNums")
                .matcher(route(node, BrokerTable.topic(PREFIX, 0)))
                .results()
                .count();
    }

    private static String route(HostPort node, String topic) throws IOException {
        return RawClient.route(node, topic, WAIT_LIMIT).body();
    }
}
