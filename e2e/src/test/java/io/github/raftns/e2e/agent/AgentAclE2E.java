package io.github.raftns.e2e.agent;

import static io.github.raftns.e2e.it.AgentScenario.assertStartedOnce;
import static io.github.raftns.e2e.it.AgentScenario.awaitAllConsumed;
import static io.github.raftns.e2e.it.AgentScenario.awaitSendsTo;
import static io.github.raftns.e2e.it.AgentScenario.awaitState;
import static io.github.raftns.e2e.it.AgentScenario.sendsSince;
import static io.github.raftns.e2e.it.AgentScenario.startReady;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.it.AgentScenario;
import io.github.raftns.e2e.it.BrokerScenario;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.rocketmq.ApplicationSpec;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.ConsumeMode;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.Send;
import io.github.raftns.lab.rocketmq.SendMode;
import io.github.raftns.lab.rocketmq.StockApplication;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockHome;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.testkit.Group;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the agent with brokers under both kinds of ACL, as a user who may use one topic and one group. */
@Tag(Group.COMPAT)
@Timeout(420)
final class AgentAclE2E {
    private static final String ALLOWED = "orders";
    private static final String FORBIDDEN = "payments";
    private static final Credentials SUPER_USER = new Credentials("administrator", "secret-of-the-administrator");
    private static final Credentials USER = new Credentials("application", "secret-of-the-application");
    private static final String ACCOUNTS = """
            accounts:
            - accessKey: application
              secretKey: secret-of-the-application
              admin: false
              defaultTopicPerm: DENY
              topicPerms:
              - orders=PUB
            """;

    @Test
    void aTopicThatTheOlderAclRefusesWithASystemErrorAvoidsNothing() throws Exception {
        try (Lab lab = Lab.open("agent-older-acl")) {
            RaftnsCluster cluster = TwoBrokers.startCluster(lab, 1);
            Path home = lab.directory("acl-home");
            StockHome.addLogbackFiles(home);
            Files.writeString(home.resolve("conf/plain_acl.yml"), ACCOUNTS);
            UnaryOperator<BrokerSpec> withAcl =
                    spec -> spec.with("aclEnable", "true").withFlag("-Drocketmq.home.dir=" + home);
            startBrokers(lab, cluster, RocketmqVersion.V4_9_7, withAcl);
            StockApplication application = startReady(lab, producers(cluster));
            awaitState(
                    application,
                    "the agent's first polls",
                    () -> application.agentLog().stream().anyMatch(line -> line.contains("gets pushed routes")));
            long watched = System.currentTimeMillis();

            awaitState(
                    application,
                    "many refusals",
                    () -> sendsSince(application, FORBIDDEN, watched).stream()
                                    .filter(send -> send.failure().contains("Send [3] times"))
                                    .count()
                            > 100);
            awaitSendsTo(application, ALLOWED, "broker-a", "broker-b");
            assertThat(application.agentLog()).noneMatch(line -> line.contains("refuses"));
        }
    }

    @Test
    void underAclTwoAForbiddenTopicAvoidsNothingAndProbesAndHeartbeatsGetThrough() throws Exception {
        try (Lab lab = Lab.open("agent-acl")) {
            RaftnsCluster cluster = TwoBrokers.startCluster(lab, 1);
            String node = cluster.nameServers();
            StockBroker b = startBrokers(lab, cluster, RocketmqVersion.V5_5_0, spec -> spec.withAclTwo(SUPER_USER));
            MqAdmin admin = new MqAdmin(lab, RocketmqVersion.V5_5_0).signWith(SUPER_USER);
            for (String command : List.of(
                    "createUser -u application -p " + USER.secret(),
                    "createAcl -s User:application -r Topic:orders,Group:orders -a Pub,Sub -d Allow")) {
                assertThat(admin.outputOnceAnswered(
                                AgentScenario.TIMEOUT, (command + " -c LabCluster -n " + node).split(" ")))
                        .contains("success");
            }
            StockApplication application =
                    startReady(lab, producers(cluster).consuming(ConsumeMode.PUSH, ALLOWED, ALLOWED));
            awaitSendsTo(application, ALLOWED, "broker-a", "broker-b");
            awaitAllConsumed(application, application);
            assertThat(sendsSince(application, FORBIDDEN, 0)).isNotEmpty().allMatch(Send::failed);
            assertThat(application.agentLog()).noneMatch(line -> line.contains("refuses"));

            b.process().pause();
            awaitSendsTo(application, ALLOWED, "broker-a");
            b.process().resume();
            awaitSendsTo(application, ALLOWED, "broker-a", "broker-b");

            // After its restart, the broker can know the producer only from the agent.
            b.process().terminate(AgentScenario.TIMEOUT);
            b.process().restart();
            awaitSendsTo(application, ALLOWED, "broker-a", "broker-b");
            assertThat(admin.outputOnceAnswered(
                            AgentScenario.TIMEOUT,
                            "producer",
                            "-n",
                            node,
                            "-b",
                            b.address().toString()))
                    .contains("lab-producer-0");
            assertStartedOnce(application);
        }
    }

    private static ApplicationSpec producers(RaftnsCluster cluster) {
        return ApplicationSpec.of("4.9.7", cluster.nameServers())
                .withoutTimers()
                .withAgent()
                .signingWith(USER)
                .sending(SendMode.SYNC, ALLOWED, 20)
                .sending(SendMode.SYNC, FORBIDDEN, 20);
    }

    /** Returns {@code broker-b}. Only {@code broker-a} has the forbidden topic, as is usual for that of traces. */
    private static StockBroker startBrokers(
            Lab lab, RaftnsCluster cluster, RocketmqVersion version, UnaryOperator<BrokerSpec> withAcl)
            throws InterruptedException {
        Function<String, BrokerSpec> spec =
                name -> withAcl.apply(BrokerSpec.master(version, name, cluster.nameServers()));
        StockBroker a = StockBroker.startWithTopics(lab, spec.apply("broker-a"), List.of(ALLOWED, FORBIDDEN));
        StockBroker b = StockBroker.startWithTopics(lab, spec.apply("broker-b"), List.of(ALLOWED));
        BrokerScenario.awaitRegistered(a, cluster);
        return BrokerScenario.awaitRegistered(b, cluster);
    }
}
