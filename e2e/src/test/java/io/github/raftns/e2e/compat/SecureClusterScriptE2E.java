package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.Scripts;
import io.github.raftns.lab.rocketmq.BrokerSpec;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.rocketmq.StockBroker;
import io.github.raftns.lab.rocketmq.StockCredentials;
import io.github.raftns.testkit.FreePorts;
import io.github.raftns.testkit.Group;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code bin/cluster start --secure}, and gives the files that it names to stock brokers and {@code mqadmin}. */
@Tag(Group.COMPAT)
@Timeout(360)
final class SecureClusterScriptE2E {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String BROKER_KEY = "innerClientAuthenticationCredentials";
    private static final String PROVIDER_KEY = "authenticationMetadataProvider";

    @TempDir
    private Path scratch;

    private Lab lab;

    @BeforeEach
    void open() {
        lab = Lab.open("secure-cluster-script");
    }

    @AfterEach
    void close() throws IOException, InterruptedException {
        try {
            assertThat(cluster("stop").code()).isZero();
        } finally {
            lab.close();
        }
    }

    @Test
    void thePrintedSettingsLetBrokersAndMqadminInAndSurviveARestart() throws Exception {
        int port = FreePorts.clusterBase(3);
        String nameServers = "127.0.0.1:%d;127.0.0.1:%d;127.0.0.1:%d".formatted(port, port + 1, port + 2);

        Scripts.Result started = cluster("start", "--secure", "--port", Integer.toString(port));

        assertThat(started.err()).isEmpty();
        assertThat(started.code()).isZero();
        String secret = read("access.properties").getProperty("key.operator.secret");
        assertThat(started.out())
                .containsPattern(" enforce +[0-9a-f]{8} +enforcing")
                .contains(nameServers, file("broker.conf"), file("broker-tls.properties"), file("operator.yml"))
                .doesNotContain(secret);
        assertThat(Files.getPosixFilePermissions(Path.of(file("."))))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(argumentsAndEnvironmentOfNodeOne())
                .contains("java")
                .doesNotContain(secretsOf(read("access.properties")));

        StockBroker.start(
                lab,
                BrokerSpec.master(RocketmqVersion.V5_5_0, "signing", nameServers)
                        .with(BROKER_KEY, read("broker.conf").getProperty(BROKER_KEY))
                        .with(PROVIDER_KEY, read("broker.conf").getProperty(PROVIDER_KEY)));
        StockBroker.start(
                lab,
                BrokerSpec.master(RocketmqVersion.V4_9_7, "certified", nameServers)
                        .withFlag("-Dtls.server.mode=permissive")
                        .withFlag("-Dtls.enable=true")
                        .withFlag("-Dtls.config.file=" + file("broker-tls.properties")));
        await("both brokers")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(events(nameServers))
                        .contains("key broker at 127.0.0.1:", "certificate broker at 127.0.0.1:"));
        assertThat(new Scripts(scratch)
                        .run("ns", "member", "list", "-n", nameServers)
                        .out())
                .as("with the token that ns finds")
                .contains("voter");
        assertThat(new Scripts(scratch)
                        .run(
                                "ns",
                                "member",
                                "list",
                                "-n",
                                nameServers,
                                "--credentials",
                                file("admin.yml"),
                                "--tls-ca",
                                file("ca.pem"))
                        .code())
                .isZero();

        MqAdmin admin = new MqAdmin(lab, RocketmqVersion.V5_5_0).signWith(StockCredentials.SAMPLE);
        assertThat(putKv(admin, nameServers)).contains("CODE: 16", "the role operator is needed");
        Files.copy(Path.of(file("operator.yml")), admin.toolsFile(), StandardCopyOption.REPLACE_EXISTING);
        assertThat(putKv(admin, nameServers)).contains("success");

        assertThat(cluster("stop").code()).isZero();
        Scripts.Result again = cluster("start");

        assertThat(again.code()).as(again.err()).isZero();
        assertThat(again.out()).contains("The cluster is secured");
        assertThat(read("access.properties")).containsEntry("key.operator.secret", secret);
    }

    @Test
    void anOpenClusterIsNotSecuredAfterwards() throws Exception {
        String port = Integer.toString(FreePorts.clusterBase(1));
        assertThat(cluster("start", "--nodes", "1", "--port", port).code()).isZero();

        Scripts.Result refused = cluster("start", "--secure");

        assertThat(refused.code()).isOne();
        assertThat(refused.err()).contains("was created without --secure");
        assertThat(Path.of(file("."))).doesNotExist();
    }

    @Test
    void aClusterWithAMistypedPolicyKeyIsNotCalledSecured() throws Exception {
        String port = Integer.toString(FreePorts.clusterBase(1));
        assertThat(cluster("start", "--secure", "--nodes", "1", "--port", port).code())
                .isZero();
        assertThat(cluster("stop").code()).isZero();
        Path file = scratch.resolve("cluster/node-1/node.properties");
        Files.writeString(file, Files.readString(file).replace("accessPolicy", "acessPolicy"));

        Scripts.Result started = cluster("start");

        assertThat(started.code()).isOne();
        assertThat(started.out()).contains("raft.accessPolicy").doesNotContain("is secured");
    }

    private String events(String nameServers) throws IOException, InterruptedException {
        return new Scripts(scratch)
                .run("ns", "events", "-n", nameServers, "--credentials", file("admin.yml"), "--tls-ca", file("ca.pem"))
                .out();
    }

    private static String putKv(MqAdmin admin, String nameServers) {
        return admin.outputOnceAnswered(
                TIMEOUT, "updateKvConfig", "-n", nameServers, "-s", "lab", "-k", "k", "-v", "v");
    }

    private String argumentsAndEnvironmentOfNodeOne() throws IOException {
        String pid = Files.readString(scratch.resolve("cluster/node-1/pid")).split(" ", 2)[0];
        return Files.readString(Path.of("/proc", pid, "cmdline")) + Files.readString(Path.of("/proc", pid, "environ"));
    }

    private static List<String> secretsOf(Properties policy) {
        return policy.stringPropertyNames().stream()
                .filter(name -> name.endsWith(".secret"))
                .map(policy::getProperty)
                .toList();
    }

    private Properties read(String name) throws IOException {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(Path.of(file(name)))) {
            properties.load(reader);
        }
        return properties;
    }

    private String file(String name) {
        return scratch.resolve("cluster/secure").resolve(name).toString();
    }

    private Scripts.Result cluster(String... words) throws IOException, InterruptedException {
        return new Scripts(scratch).cluster("cluster", words);
    }
}
