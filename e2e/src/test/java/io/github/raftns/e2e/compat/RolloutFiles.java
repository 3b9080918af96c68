package io.github.raftns.e2e.compat;

import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.PropertiesFile;
import io.github.raftns.lab.rocketmq.StockCredentials;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.tls.PrivateFiles;
import io.github.raftns.rpc.tls.TemporaryAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Writes the certificates, TLS files and access policy of {@link AccessRolloutE2E}. The nodes share the policy and the
 * file of trusted authorities, and each has a certificate of its own.
 */
final class RolloutFiles {
    /** The name in the certificate of the broker that cannot sign. */
    static final String BROKER_CERTIFICATE = "broker-b.example";

    private static final String POLICY = """
            mode=%s
            anonymous=%s
            key.ops.role=operator
            key.app.role=reader
            key.broker-a.role=broker
            key.broker-a.brokerPrefixes=broker-a
            cert.broker-b.example.role=broker
            cert.broker-b.example.brokerPrefixes=broker-b
            """;

    private final Path directory;

    RolloutFiles(Path directory) {
        this.directory = directory;
    }

    static TemporaryAuthority newAuthority(String name) throws GeneralSecurityException {
        Instant now = Instant.now();
        return new TemporaryAuthority(name, now.minus(Duration.ofDays(1)), now.plus(Duration.ofDays(365)));
    }

    Path authorities() {
        return directory.resolve("ca.pem");
    }

    void trust(TemporaryAuthority... trusted) throws GeneralSecurityException, IOException {
        StringBuilder bundle = new StringBuilder();
        for (TemporaryAuthority authority : trusted) {
            bundle.append(authority.pem());
        }
        PrivateFiles.replace(authorities(), bundle.toString());
    }

    /** @param keys the first with a name gives its {@code secret}, and another one its {@code secondSecret} */
    void writePolicy(String mode, String anonymous, List<Credentials> keys) throws IOException {
        StringBuilder text = new StringBuilder(POLICY.formatted(mode, anonymous));
        Set<String> named = new HashSet<>();
        for (Credentials key : keys) {
            text.append("key.%s.%s=%s\n"
                    .formatted(key.accessKey(), named.add(key.accessKey()) ? "secret" : "secondSecret", key.secret()));
        }
        PrivateFiles.replace(policy(), text.toString());
    }

    /**
     * Returns the flag that makes each node read the TLS file in its working directory instead of the one in {@code
     * /etc}. That file is empty until {@link #writeTlsFile}.
     */
    static String emptyTlsFiles(Lab lab, int nodes) {
        for (int id = 1; id <= nodes; id++) {
            PropertiesFile.write(lab.directory("raftns-" + id).resolve("tls.properties"), Map.of());
        }
        return "-Dtls.config.file=tls.properties";
    }

    void issue(TemporaryAuthority authority, RaftnsNode node) throws GeneralSecurityException, IOException {
        authority.issue(List.of(node.ports().name()), certificate(node), key(node));
    }

    void writeTlsFile(RaftnsNode node) {
        PropertiesFile.write(
                node.home().resolve("tls.properties"),
                Map.of(
                        "tls.test.mode.enable",
                        "false",
                        "tls.server.certPath",
                        certificate(node).toString(),
                        "tls.server.keyPath",
                        key(node).toString(),
                        "tls.server.need.client.auth",
                        "optional",
                        "tls.server.authClient",
                        "true",
                        "tls.server.trustCertPath",
                        authorities().toString()));
    }

    /** Returns the keys of the rolling restart. */
    Map<String, String> nodeKeys() {
        return Map.of("raft.accessPolicy", policy().toString(), "raft.hostSharePercent", "25");
    }

    /**
     * Writes the broker's certificate, and returns its TLS file. Without test mode, a stock broker needs a certificate
     * for its own port too.
     *
     * @param verifiesNodes must be false while the nodes are in test mode
     */
    Path issueToBroker(TemporaryAuthority authority, boolean verifiesNodes)
            throws GeneralSecurityException, IOException {
        Path certificate = directory.resolve("broker.pem");
        Path key = directory.resolve("broker.key");
        authority.issue(List.of(BROKER_CERTIFICATE), certificate, key);
        return PropertiesFile.write(
                directory.resolve("broker-tls.properties"),
                Map.of(
                        "tls.test.mode.enable", "false",
                        "tls.server.certPath", certificate.toString(),
                        "tls.server.keyPath", key.toString(),
                        "tls.client.certPath", certificate.toString(),
                        "tls.client.keyPath", key.toString(),
                        "tls.client.authServer", Boolean.toString(verifiesNodes),
                        "tls.client.trustCertPath", authorities().toString()));
    }

    /** Returns a file from which a producer, a consumer or {@code ns} reads this key. */
    Path credentials(Credentials key) {
        return StockCredentials.write(key, directory.resolve(key.accessKey() + ".yml"));
    }

    private Path policy() {
        return directory.resolve("access.properties");
    }

    private static Path certificate(RaftnsNode node) {
        return node.home().resolve("node.pem");
    }

    private static Path key(RaftnsNode node) {
        return node.home().resolve("node.key");
    }
}
