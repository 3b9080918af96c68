package io.github.raftns.e2e.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.lab.node.Ns;
import io.github.raftns.lab.node.NsProxy;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.ChildExit;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.PropertiesFile;
import io.github.raftns.lab.rocketmq.MqAdmin;
import io.github.raftns.lab.rocketmq.RocketmqVersion;
import io.github.raftns.lab.traffic.RawClient;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.testkit.Group;
import io.github.raftns.testkit.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Connects stock clients with {@code tls.enable=true}, and our own tools, to a node that is configured with stock's TLS
 * properties.
 */
@Tag(Group.COMPAT)
@Timeout(240)
final class StockTlsE2E {
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration RENEWAL_TIMEOUT = Duration.ofSeconds(20);
    private static final String ENCRYPT = "-Dtls.enable=true";

    /** The node's own answer, which no transport could make up. */
    private static final String NO_SUCH_TOPIC = "CODE: 17";

    /** What the client says of any connection that does not come up or is closed. */
    private static final String NOT_CONNECTED = "org.apache.rocketmq.remoting.exception.Remoting";

    private Lab lab;
    private Path files;

    @BeforeEach
    void open() {
        lab = Lab.open("stock-tls");
        files = lab.directory("tls");
    }

    @AfterEach
    void close() throws IOException {
        lab.close();
    }

    @ParameterizedTest
    @MethodSource("io.github.raftns.e2e.Rounds#eldestVersion")
    void aClientThatTrustsAnyCertificateIsServedByANodeWithoutTlsProperties(RocketmqVersion version) throws Exception {
        HostPort node = start(List.of()).address();

        assertServed(version, List.of(ENCRYPT), node.toString());
        assertServed(version, List.of(), node.toString());
    }

    @ParameterizedTest
    @MethodSource("io.github.raftns.e2e.Rounds#latestVersion")
    void aClientThatVerifiesIsServedUnderTheCertificateInUse(RocketmqVersion version) throws Exception {
        Path trustedFirst = makeCertificate("first");
        Path properties = PropertiesFile.write(
                files.resolve("tls.properties"),
                Map.of(
                        "tls.test.mode.enable", "false",
                        "tls.server.certPath", files.resolve("server.pem").toString(),
                        "tls.server.keyPath", files.resolve("server.key").toString()));
        RaftnsNode node = start(List.of("-Dtls.server.mode=enforcing", "-Dtls.config.file=" + properties));
        String address = node.address().toString();

        assertServed(version, verifying(trustedFirst), address);
        assertThat(answer(version, List.of(), address)).contains(NOT_CONNECTED).doesNotContain(NO_SUCH_TOPIC);

        Path trustedSecond = makeCertificate("second");
        await("the new certificate")
                .atMost(RENEWAL_TIMEOUT)
                .until(() -> node.meters().certificatesRenewed() == 1);
        assertServed(version, verifying(trustedSecond), address);
        assertThat(answer(version, verifying(trustedFirst), address))
                .contains(NOT_CONNECTED)
                .doesNotContain(NO_SUCH_TOPIC);
    }

    @Test
    void nsAndItsProxyReachANodeThatEnforcesTls() throws Exception {
        RaftnsCluster cluster =
                RaftnsCluster.start(lab, 1, new ReadyzLeaderLookup(), Map.of(), List.of("-Dtls.server.mode=enforcing"));
        cluster.awaitReady(READY_TIMEOUT);

        ChildExit encrypted = Ns.run(lab, cluster, "--tls-no-verify", "status");
        assertThat(encrypted.code()).as(encrypted.output()).isZero();
        ChildExit plain = Ns.run(lab, cluster, "status");
        assertThat(plain.code()).as(plain.output()).isOne();

        NsProxy proxy = NsProxy.start(lab, cluster.nameServers(), "--tls-no-verify");
        proxy.awaitReady();
        await("the node's answer through the proxy")
                .atMost(READY_TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(
                        () -> RawClient.route(proxy.address(), "NoSuchTopic", Routes.ASK_TIMEOUT)
                                .code(),
                        code -> code == ResponseCode.TOPIC_NOT_EXIST);
    }

    private RaftnsNode start(List<String> flags) throws InterruptedException {
        RaftnsNode.Ports ports = new RaftnsNode.Ports(1, lab.freePort(), lab.freePort(), lab.freePort());
        RaftnsNode node = RaftnsNode.start(lab, UUID.randomUUID(), ports, List.of(ports), Map.of(), flags);
        await("a node that serves").atMost(READY_TIMEOUT).until(node::isReady);
        return node;
    }

    /** Puts an RSA certificate of that name where the node looks; returns a copy for clients to trust. */
    private Path makeCertificate(String name) throws IOException, GeneralSecurityException, InterruptedException {
        Path file = files.resolve(name + ".p12");
        String password = "password";
        List<String> keytool = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        keytool.addAll(List.of("-genkeypair", "-keyalg", "RSA", "-alias", name, "-dname", "CN=" + name));
        keytool.addAll(List.of("-keystore", file.toString(), "-storepass", password));
        Command.run(keytool);
        KeyStore store = KeyStore.getInstance(file.toFile(), password.toCharArray());
        Pem.write(files.resolve("server.key"), (PrivateKey) store.getKey(name, password.toCharArray()));
        Pem.write(files.resolve("server.pem"), store.getCertificate(name));
        return Pem.write(files.resolve(name + ".pem"), store.getCertificate(name));
    }

    private static List<String> verifying(Path trusted) {
        return List.of(
                ENCRYPT,
                "-Dtls.test.mode.enable=false",
                "-Dtls.client.authServer=true",
                "-Dtls.client.trustCertPath=" + trusted);
    }

    private void assertServed(RocketmqVersion version, List<String> flags, String nameServer) {
        assertThat(new MqAdmin(lab, version, flags)
                        .outputOnceAnswered(
                                READY_TIMEOUT.multipliedBy(2), "topicRoute", "-n", nameServer, "-t", "NoSuchTopic"))
                .contains(NO_SUCH_TOPIC);
    }

    /** Returns what {@code mqadmin} prints when it asks for the route of a topic that does not exist. */
    private String answer(RocketmqVersion version, List<String> flags, String nameServer) throws InterruptedException {
        return new MqAdmin(lab, version, flags)
                .run("topicRoute", "-n", nameServer, "-t", "NoSuchTopic")
                .output();
    }
}
