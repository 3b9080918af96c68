package io.github.raftns.e2e.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.e2e.Figures;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.TestJvm;
import io.github.raftns.lab.traffic.ManyAgents;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.ListeningBroker;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks that a node answers ten thousand applications with the agent, and that all learn of a fence within 2 s, or
 * three times that in the short form. All topics are unordered, so the fence changes their routes.
 *
 * <p>The time runs from the leader's decision until the last application has looked up the last of its topics. The
 * node's CPU time depends on the machine, so only the long form bounds it.
 */
@Tag(Group.SCALE)
@Timeout(300)
final class AgentConnectionsE2E {
    private static final int AGENTS = 10_000;
    private static final List<String> TOPICS = List.of("orders", "payments", "refunds");
    private static final int ROUNDS = 3;
    private static final int CHECKS_PER_ROUND = 7 * AGENTS;
    private static final double CORES_MAX = 0.6;
    private static final Duration LEARNING_MAX = Duration.ofSeconds(TestJvm.isFullForm() ? 2 : 6);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String HANGING = "hanging";
    private static final String READ_ONLY = "\"brokerName\":\"" + HANGING + "\",\"perm\":4";

    private final Figures figures = new Figures("agent-connections");

    @Test
    void tenThousandAgentsAreAnsweredAndAllLearnOfAFence() throws Exception {
        try (Lab lab = Lab.open("agent-connections")) {
            RaftnsNode node = WatchersE2E.startNode(lab);
            node.nameUnorderedTopics("*");
            try (Broker healthy = new Broker(node, "healthy");
                    Broker hanging = new Broker(node, HANGING);
                    ManyAgents agents = new ManyAgents(TOPICS)) {
                healthy.register();
                hanging.register();
                await("the first probes")
                        .atMost(TIMEOUT)
                        .until(() -> hangingRow(node).getPathProven());
                agents.connect(node.address(), AGENTS);
                // The JIT compiler of a new process is busy for about 20 s under this load.
                measureCores(node, agents, "warm-up", 1);
                measureCores(node, agents, "warm-up", 2);

                for (int round = 1; round <= ROUNDS; round++) {
                    double cores = measureCores(node, agents, "nothing changes", round);
                    if (TestJvm.isFullForm()) {
                        assertThat(cores).as("the cores that the node uses").isLessThan(CORES_MAX);
                    }
                }
                for (int round = 1; round <= ROUNDS; round++) {
                    healthy.register();
                    assertThat(measureFence(node, agents, hanging, round))
                            .as("the time until all have the new routes")
                            .isLessThan(LEARNING_MAX);
                }
            }
        }
    }

    private double measureCores(RaftnsNode node, ManyAgents agents, String scenario, int round) {
        long startNanos = System.nanoTime();
        Duration cpuBefore = cpu(node);
        long checksBefore = agents.answeredChecks();
        await("the checks").atMost(TIMEOUT).until(() -> agents.answeredChecks() >= checksBefore + CHECKS_PER_ROUND);
        double seconds = (System.nanoTime() - startNanos) / 1e9;
        double cores = cpu(node).minus(cpuBefore).toNanos() / 1e9 / seconds;
        double rate = (agents.answeredChecks() - checksBefore) / seconds;
        figures.value(scenario, "cores", cores);
        figures.round(scenario, round, String.format(Locale.ROOT, "%.2f cores at %.0f checks a second", cores, rate));
        assertThat(rate).as("checks answered a second").isGreaterThan(0.95 * AGENTS / ManyAgents.CHECK_SECONDS);
        return cores;
    }

    private Duration measureFence(RaftnsNode node, ManyAgents agents, Broker hanging, int round)
            throws IOException, InterruptedException {
        agents.expect(route -> route.contains(READ_ONLY));
        hanging.hang();
        agents.awaitAll();
        long learnedMillis = System.currentTimeMillis();
        BrokerRow row = hangingRow(node);
        assertThat(row.getFenced()).as("%s", row).isTrue();
        Duration time = Duration.ofMillis(learnedMillis - row.getFencedSinceMillis());
        figures.time("a fence", "until all have the new routes", time);
        figures.round("a fence", round, "all had the new routes after " + time.toMillis() + " ms");

        agents.expect(route -> route.contains(HANGING) && !route.contains(READ_ONLY));
        hanging.register();
        agents.awaitAll();
        return time;
    }

    private static BrokerRow hangingRow(RaftnsNode node) throws IOException {
        return RawClient.brokers(node.address(), TIMEOUT).getBrokersList().stream()
                .filter(row -> row.getName().equals(HANGING))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the user and system time of all threads, those of the compiler and the collector included. */
    private static Duration cpu(RaftnsNode node) {
        return ProcessHandle.of(node.pid())
                .flatMap(process -> process.info().totalCpuDuration())
                .orElseThrow();
    }

    /** Simulates a broker that has all topics, and answers probes from each registration until it hangs. */
    private static final class Broker implements AutoCloseable {
        private final ListeningBroker port = new ListeningBroker();
        private final Socket connection;
        private final Brokers table;

        Broker(RaftnsNode node, String name) throws IOException {
            table = Brokers.broker(name).at(port.address()).with(TOPICS.toArray(String[]::new));
            connection = new Socket(node.address().host(), node.address().port());
            connection.setSoTimeout((int) TIMEOUT.toMillis());
        }

        void register() throws IOException {
            port.answeringWith(ResponseCode.SUCCESS);
            WatchersE2E.register(connection, table);
        }

        void hang() {
            port.answering(false);
        }

        @Override
        public void close() throws IOException {
            connection.close();
            port.close();
        }
    }
}
