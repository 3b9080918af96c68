package io.github.raftns.e2e.compat;

import static io.github.raftns.e2e.it.BrokerScenario.client;
import static io.github.raftns.e2e.it.BrokerScenario.exchangeMessages;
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
import io.github.raftns.lab.rocketmq.MatrixBroker;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers stock brokers of both versions with one cluster, in every header format and form of registration. By
 * default it runs a selection in which each version, format and form occurs. {@code -Draftns.full} runs all
 * combinations.
 */
@Tag(Group.COMPAT)
@Timeout(600)
final class BrokerMatrixE2E {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerMatrixE2E.class);

    private static final int NODES = 3;
    private static final String KEPT = "Kept-";
    private static final String DELETED = "Deleted-";
    private static final int ALL_TOPICS = 206;
    private static final int CODE_NO_SUCH_TOPIC = 17;
    private static final int REPEATS = 2;
    /** Time for the repeats of the slowest, which begins its period at any moment of it. */
    private static final Duration QUIET = Duration.ofMillis((REPEATS + 1) * (long) MatrixBroker.PERIOD_MILLIS);

    private static final Duration READY_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration ADMIN_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(45);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration QUIET_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration ASK_TIMEOUT = Duration.ofSeconds(5);
    private static final Pattern LISTED = Pattern.compile("\"([^\"]+)\"(?=[,\\]])");

    @Test
    void everyKindOfBrokerIsServedAndItsRepeatsAddNothingToTheLog() throws Exception {
        List<MatrixBroker> kinds = (TestJvm.isFullForm() ? MatrixBroker.all() : MatrixBroker.few()).toList();
        LOG.info("brokers: {}", kinds.stream().map(MatrixBroker::name).toList());
        try (Lab lab = Lab.open("broker-matrix")) {
            RaftnsCluster cluster = RaftnsCluster.start(lab, NODES, new ReadyzLeaderLookup());
            cluster.awaitReady(READY_TIMEOUT);
            List<StockBroker> brokers = new ArrayList<>();
            for (MatrixBroker kind : kinds) {
                brokers.add(StockBroker.start(lab, kind.spec(cluster.nameServers())));
            }
            for (StockBroker broker : brokers) {
                broker.awaitReady();
                for (RaftnsNode node : cluster.nodes()) {
                    broker.awaitKnownTo(node.address());
                }
            }
            LOG.info("all brokers are known to all nodes");

            admin(
                    lab,
                    cluster,
                    kinds,
                    "created",
                    "updateTopic -r 4 -w 4 -t " + KEPT,
                    "updateTopic -r 4 -w 4 -t " + DELETED);
            for (MatrixBroker kind : kinds) {
                awaitRoute(cluster, KEPT + kind.name(), route -> route.body().contains("\"readQueueNums\":4"));
                awaitRoute(cluster, DELETED + kind.name(), route -> route.code() == 0);
            }
            admin(lab, cluster, kinds, "changed", "updateTopic -r 6 -w 6 -t " + KEPT, "deleteTopic -t " + DELETED);
            for (MatrixBroker kind : kinds) {
                awaitRoute(cluster, KEPT + kind.name(), route -> route.body().contains("\"readQueueNums\":6"));
                awaitRoute(cluster, DELETED + kind.name(), route -> route.code() == CODE_NO_SUCH_TOPIC);
            }
            LOG.info("topics are created, changed and deleted");
            for (RocketmqVersion version : RocketmqVersion.values()) {
                List<String> topics = kinds.stream()
                        .filter(kind -> kind.version() == version)
                        .map(kind -> KEPT + kind.name())
                        .toList();
                exchangeMessages(lab, client(version, cluster.nameServers()), topics);
            }
            LOG.info("messages arrive");

            repeatsAddNothing(cluster, kinds);
            LOG.info("repeats add nothing");
            everyNodeAnswersTheSame(cluster, brokers);
            ChildExit verified = Ns.verifyDeep(lab, cluster);
            assertThat(verified.output()).contains("equal on " + NODES + " nodes");
        }
    }

    /**
     * Runs commands of {@code mqadmin} for every broker, with the version of that.
     *
     * @param commands each ends with the beginning of the topic's name
     */
    private static void admin(Lab lab, RaftnsCluster cluster, List<MatrixBroker> kinds, String name, String... commands)
            throws InterruptedException {
        List<AdminBatch> batches = new ArrayList<>();
        for (RocketmqVersion version : RocketmqVersion.values()) {
            List<List<String>> lines = kinds.stream()
                    .filter(kind -> kind.version() == version)
                    .flatMap(kind -> Stream.of(commands)
                            .map(command -> command + kind.name() + " -c "
                                    + kind.spec("").cluster() + " -n " + cluster.nameServers()))
                    .map(line -> List.of(line.split(" ", -1)))
                    .toList();
            Path home = lab.directory("mqadmin-" + version.number() + "-" + name);
            batches.add(AdminBatch.start(lab, version, home, lines));
        }
        for (AdminBatch batch : batches) {
            assertThat(batch.awaitAnswers(ADMIN_TIMEOUT)).allSatisfy(answer -> {
                assertThat(answer.end()).as("%s", answer.lines()).isEqualTo("returned");
                assertThat(answer.lines()).noneMatch(line -> line.contains("Exception") || line.contains("failed"));
            });
        }
    }

    private static void awaitRoute(RaftnsCluster cluster, String topic, Predicate<RawResponse> wanted) {
        for (RaftnsNode node : cluster.nodes()) {
            await("route of " + topic + " by node " + node.id())
                    .atMost(REGISTRATION_TIMEOUT)
                    .pollInterval(POLL)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> wanted.test(route(node, topic)));
        }
    }

    private static void repeatsAddNothing(RaftnsCluster cluster, List<MatrixBroker> kinds) throws InterruptedException {
        Map<Integer, Long> renewals = new QuietLog(cluster).awaitQuiet(QUIET, QUIET_TIMEOUT);
        long repeating =
                kinds.stream().filter(MatrixBroker::repeatsItsRegistration).count();
        assertThat(renewals)
                .allSatisfy((node, count) -> assertThat(count)
                        .as("registrations that node %s answered meanwhile", node)
                        .isGreaterThanOrEqualTo(REPEATS * repeating));
    }

    private static void everyNodeAnswersTheSame(RaftnsCluster cluster, List<StockBroker> brokers) throws IOException {
        RaftnsNode first = cluster.nodes().get(0);
        String brokersByFirst =
                RawClient.clusterInfo(first.address(), ASK_TIMEOUT).body();
        List<String> topics = topics(first);
        for (RaftnsNode node : cluster.nodes()) {
            assertThat(RawClient.clusterInfo(node.address(), ASK_TIMEOUT).body())
                    .as("brokers by node %s", node.id())
                    .isEqualTo(brokersByFirst);
            assertThat(topics(node)).as("topics by node %s", node.id()).isEqualTo(topics);
            for (String topic : topics) {
                assertThat(route(node, topic).body())
                        .as("route of %s by node %s", topic, node.id())
                        .isEqualTo(route(first, topic).body());
            }
        }
        for (StockBroker broker : brokers) {
            String name = broker.spec().name();
            assertThat(route(first, KEPT + name).body())
                    .contains(broker.address().toString(), "\"readQueueNums\":6", "\"writeQueueNums\":6");
            assertThat(route(first, DELETED + name).code()).isEqualTo(CODE_NO_SUCH_TOPIC);
            // its own topics too, and not only the ones that were asked for: none got lost in a part
            assertThat(broker.topics()).contains(KEPT + name);
            for (String topic : broker.topics()) {
                assertThat(route(first, topic).body())
                        .as("route of %s", topic)
                        .contains("\"brokerName\":\"" + name + "\"");
            }
        }
    }

    private static RawResponse route(RaftnsNode node, String topic) throws IOException {
        return RawClient.route(node.address(), topic, ASK_TIMEOUT);
    }

    private static List<String> topics(RaftnsNode node) throws IOException {
        String body =
                RawClient.ask(node.address(), ALL_TOPICS, Map.of(), ASK_TIMEOUT).body();
        return LISTED.matcher(body)
                .results()
                .map(found -> found.group(1))
                .sorted()
                .toList();
    }
}
