package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.PropertiesFile;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.lab.traffic.RawResponse;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks that stock brokers with ACL and TLS accept the probes and notices of nodes that sign them and use TLS. */
@Tag(Group.COMPAT)
@Timeout(480)
final class SignedProbesE2E {
    private static final int NODES = 3;
    private static final int PERIODS = 2;
    private static final String TOPIC = "LabTopic";
    private static final Credentials ACCOUNT = new Credentials("raftns-nodes", "secret-of-the-nodes");
    private static final Credentials SUPER_USER = new Credentials("lab-admin", "lab-secret");
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** No address is exempt, and the account has no rights. */
    private static final String ACCOUNTS = """
            accounts:
              - accessKey: %s
                secretKey: %s
                admin: false
                defaultTopicPerm: DENY
                defaultGroupPerm: DENY
            """.formatted(ACCOUNT.accessKey(), ACCOUNT.secret());

    private Lab lab;
    private RaftnsCluster cluster;

    @BeforeEach
    void start() throws InterruptedException {
        lab = Lab.open("signed-probes");
        cluster = RaftnsCluster.start(
                lab,
                NODES,
                new ReadyzLeaderLookup(),
                Map.of(
                        "raft.accessPolicy", writePolicy(ACCOUNT.secret()).toString(),
                        "raft.brokerTls", "true",
                        "notifyMinBrokerIdChanged", "true"));
        cluster.awaitReady(TIMEOUT);
    }

    @AfterEach
    void close() throws IOException {
        lab.close();
    }

    @Test
    void aBrokerWithAclOneThatEnforcesTlsAnswersProbesAndLogsNothing() throws Exception {
        Files.writeString(BrokerLogs.rocketmqHome(lab).resolve("conf/plain_acl.yml"), ACCOUNTS);
        StockBroker broker = StockBroker.startWithTopics(
                lab,
                BrokerLogs.loggingMaster(lab, RocketmqVersion.V4_9_7, "broker-a", cluster.nameServers())
                        .with("aclEnable", "true")
                        .withFlag("-Dtls.server.mode=enforcing"),
                List.of(TOPIC));
        broker.awaitReady();
        Routes.awaitWritable(cluster, TOPIC, broker);

        BrokerLogs.assertNothingRecurs(List.of(broker), PERIODS);

        assertThat(broker.logged(Pattern.compile("AclException|insecure connection")))
                .isEmpty();
        assertThat(Ns.run(lab, cluster, "brokers").output())
                .contains("broker-a", "proven")
                .doesNotContain("cannot be fenced early");

        // This shows that probes recur, that the broker checks them, and that its log would tell.
        writePolicy("a-wrong-secret");
        broker.awaitLogged(Pattern.compile("Check signature failed for accessKey=" + ACCOUNT.accessKey()), 1, TIMEOUT);
    }

    @Test
    void aNoticePassesAclTwoOnceTheAccountMayUpdateTheCluster() throws Exception {
        StockBroker slave = StockBroker.start(
                lab,
                BrokerSpec.master(RocketmqVersion.V5_5_0, "broker-a", cluster.nameServers())
                        .asSlave(2)
                        .withFlag("-Dtls.server.mode=enforcing")
                        .withAclTwo(SUPER_USER));
        slave.awaitReady();
        for (RaftnsNode node : cluster.nodes()) {
            slave.awaitKnownTo(node.address());
        }
        String resource = "Cluster:" + slave.spec().cluster();
        administer(slave, "createUser", "-u", ACCOUNT.accessKey(), "-p", ACCOUNT.secret());

        registerBeside(slave, 1);
        slave.awaitLogged(
                Pattern.compile("User:" + ACCOUNT.accessKey() + " is Deny Action = Update .* " + resource
                        + " for request = " + RequestCode.MIN_BROKER_ID_CHANGED),
                1,
                TIMEOUT);
        assertThat(slave.logged(Pattern.compile("min broker id changed"))).isEmpty();

        administer(
                slave, "createAcl", "-s", "User:" + ACCOUNT.accessKey(), "-r", resource, "-a", "Update", "-d", "Allow");
        registerBeside(slave, 0);
        slave.awaitLogged(Pattern.compile("min broker id changed, prev -?\\d+, new 0\\b"), TIMEOUT);
    }

    private Path writePolicy(String secret) {
        return PropertiesFile.write(
                lab.directory("security").resolve("access.properties"),
                Map.of(
                        "mode",
                        "off",
                        "anonymous",
                        "reader",
                        "brokers.accessKey",
                        ACCOUNT.accessKey(),
                        "brokers.secret",
                        secret));
    }

    private void administer(StockBroker broker, String... command) throws InterruptedException {
        String[] words = Stream.concat(
                        Stream.of(command),
                        Stream.of(
                                "-n",
                                cluster.nameServers(),
                                "-b",
                                broker.address().toString()))
                .toArray(String[]::new);
        MqAdmin admin = new MqAdmin(lab, RocketmqVersion.V5_5_0, List.of("-Dtls.enable=true")).signWith(SUPER_USER);
        assertThat(admin.run(words).output()).contains(broker.address() + " success");
    }

    /**
     * Registers a replica with a smaller id, of which the leader notifies the slave. Nothing listens at its address.
     */
    private void registerBeside(StockBroker slave, int id) throws IOException {
        Map<String, String> fields = Map.of(
                "clusterName", slave.spec().cluster(),
                "brokerName", slave.spec().name(),
                "brokerId", Integer.toString(id),
                "brokerAddr", "127.0.0.1:" + lab.freePort());
        RawResponse answer =
                RawClient.ask(cluster.awaitLeader(TIMEOUT).address(), RequestCode.REGISTER_BROKER, fields, TIMEOUT);
        assertThat(answer.code()).as("%s", answer).isZero();
    }
}
