package io.github.raftns.e2e.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.QuietLog;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.LookupTimer;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers a stock broker whose topics exceed the usual frame limit, while a client looks up another broker's route.
 * By default the table is sent whole and one repeat is observed. With {@code -Draftns.full} it is also sent split, and
 * two repeats are observed.
 */
@Tag(Group.SCALE)
@Timeout(540)
final class LargeTableE2E {
    private static final Logger LOG = LoggerFactory.getLogger(LargeTableE2E.class);

    private static final int NODES = 3;
    private static final int TOPICS = 60_000;
    private static final int SAMPLE_STEP = 499;
    /** Long names, so that a whole table is larger than the usual limit of 16 MiB. */
    private static final String TOPIC =
            "a-department-of-the-enterprise.a-service-of-that-department.an-event-of-that-service-%05d";

    private static final int ALL_TOPICS = 206;
    private static final int PERIOD_MILLIS = 10_000;
    private static final int REPEATS = TestJvm.isFullForm() ? 2 : 1;
    private static final Duration QUIET = Duration.ofMillis((REPEATS + 1) * (long) PERIOD_MILLIS);

    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration REGISTRATION_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration QUIET_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Pattern FAT_TOPIC = Pattern.compile("an-event-of-that-service-\\d{5}\"");

    static Stream<Boolean> split() {
        return TestJvm.isFullForm() ? Stream.of(false, true) : Stream.of(false);
    }

    @ParameterizedTest(name = "enableSplitRegistration={0}")
    @MethodSource("split")
    void aBrokerWithSixtyThousandTopicsIsServedAndItsRepeatsAddNothingToTheLog(boolean split) throws Exception {
        LOG.info("enableSplitRegistration={}", split);
        try (Lab lab = Lab.open("fat-table-" + (split ? "split" : "whole"))) {
            RaftnsCluster cluster = RaftnsCluster.start(
                    lab,
                    NODES,
                    new ReadyzLeaderLookup(),
                    Map.of(),
                    split ? List.of() : List.of("-Dcom.rocketmq.remoting.frameMaxLength=67108864"));
            cluster.awaitReady(READY_TIMEOUT);
            StockBroker other = StockBroker.start(lab, spec("broker-other", cluster));
            other.awaitReady();
            for (RaftnsNode node : cluster.nodes()) {
                other.awaitKnownTo(node.address());
            }
            List<LookupTimer> lookups = new ArrayList<>();
            for (RaftnsNode node : cluster.nodes()) {
                // every broker has a topic of its own name
                lookups.add(LookupTimer.begin(
                        node.address(), "broker-other", other.address().toString()));
            }

            BrokerSpec fat = spec("broker-fat", cluster)
                    .with("enableSplitRegistration", Boolean.toString(split))
                    .withFlag("-Xmx1g")
                    .withFlag("-Dcom.rocketmq.remoting.frameMaxLength=" + (64 << 20));
            List<String> topics =
                    IntStream.range(0, TOPICS).mapToObj(TOPIC::formatted).toList();
            StockBroker broker = StockBroker.startWithTopics(lab, fat, topics);
            broker.awaitReady();
            for (RaftnsNode node : cluster.nodes()) {
                broker.awaitKnownTo(node.address());
                await("all topics at node " + node.id())
                        .atMost(REGISTRATION_TIMEOUT)
                        .pollInterval(POLL)
                        .until(() -> fatTopics(node) == TOPICS);
            }
            LOG.info("all nodes have {} topics", TOPICS);
            Map<Integer, Long> renewals = new QuietLog(cluster).awaitQuiet(QUIET, QUIET_TIMEOUT);
            assertThat(renewals.values()).allMatch(renewed -> renewed >= REPEATS * 2L);
            LOG.info("repeats add nothing");
            for (int i = 0; i < NODES; i++) {
                LookupTimer.Times times = lookups.get(i).end();
                LOG.info(
                        "lookups meanwhile at node {}: {}",
                        cluster.nodes().get(i).id(),
                        times);
                assertThat(times.count()).isPositive();
            }

            RaftnsNode first = cluster.nodes().get(0);
            for (RaftnsNode node : cluster.nodes()) {
                for (int i = 0; i < TOPICS; i += SAMPLE_STEP) {
                    String route = route(node, topics.get(i));
                    assertThat(route)
                            .as("route of topic %s by node %s", i, node.id())
                            .contains(broker.address().toString(), "\"perm\":6", "\"readQueueNums\":4")
                            .isEqualTo(route(first, topics.get(i)));
                }
            }
            ChildExit verified = Ns.verifyDeep(lab, cluster);
            assertThat(verified.output()).contains("equal on " + NODES + " nodes");
        }
    }

    private static BrokerSpec spec(String name, RaftnsCluster cluster) {
        return BrokerSpec.master(RocketmqVersion.V5_5_0, name, cluster.nameServers())
                .with("registerNameServerPeriod", Integer.toString(PERIOD_MILLIS));
    }

    private static long fatTopics(RaftnsNode node) throws IOException {
        String topics =
                RawClient.ask(node.address(), ALL_TOPICS, Map.of(), ASK_TIMEOUT).body();
        return FAT_TOPIC.matcher(topics).results().count();
    }

    private static String route(RaftnsNode node, String topic) throws IOException {
        return RawClient.route(node.address(), topic, ASK_TIMEOUT).body();
    }
}
