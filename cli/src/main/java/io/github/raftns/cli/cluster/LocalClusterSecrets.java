package io.github.raftns.cli.cluster;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.FileProblems;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.tls.PrivateFiles;
import io.github.raftns.rpc.tls.TemporaryAuthority;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Properties;

/**
 * Writes the certificates, the access policy and the callers' credentials for {@code bin/cluster start --secure}. Their
 * directory appears complete or not at all, and only its owner can read it. No secret is printed. Runs on the main
 * thread.
 */
final class LocalClusterSecrets {
    private static final Duration VALIDITY = Duration.ofDays(365);

    /** The certificates stay valid if the clock is set back by less than this. */
    private static final Duration BACKDATING = Duration.ofDays(1);

    private static final int SECRET_BYTES = 24;

    /** All nodes have the same host, so they share one certificate. */
    private static final List<String> NODE_NAMES = List.of("127.0.0.1", "localhost");

    /** This name must not be the host of a node, whose Raft port may trust this authority if 0.7.0 has set it up. */
    private static final String BROKER_NAME = "broker";

    /** A RocketMQ 5.5.0 broker with an access key needs this provider to start, even if it checks no caller. */
    private static final String AUTHENTICATION_METADATA_PROVIDER =
            "org.apache.rocketmq.auth.authentication.provider.LocalAuthenticationMetadataProvider";

    private final SecureRandom random = new SecureRandom();
    private final Path directory;
    private final Path staging;

    private LocalClusterSecrets(Path directory) throws IOException {
        this.directory = directory;
        staging = Files.createTempDirectory(directory.getParent(), directory.getFileName() + ".new-");
    }

    /** Creates the directory, which lies beside the working directories of the nodes. */
    static void create(Path directory) throws CliFailure {
        try {
            new LocalClusterSecrets(directory).writeAll();
        } catch (IOException failure) {
            throw new CliFailure(directory + " cannot be created: " + FileProblems.text(failure));
        } catch (GeneralSecurityException failure) {
            throw new CliFailure(directory + " cannot be created: " + failure.getMessage());
        }
    }

    private void writeAll() throws IOException, GeneralSecurityException {
        try {
            writeCertificates();
            writeNodeTls();
            writeBrokerTls();
            writePolicyAndCredentials();
            Files.move(staging, directory, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            if (Files.exists(staging)) {
                deleteStaging();
            }
        }
    }

    private void deleteStaging() throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(staging)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
        Files.delete(staging);
    }

    private void writeCertificates() throws IOException, GeneralSecurityException {
        Instant now;
        try (SystemTime time = new SystemTime("raftns-timer")) {
            now = Instant.ofEpochMilli(time.millis());
        }
        TemporaryAuthority authority =
                new TemporaryAuthority("raftns local cluster", now.minus(BACKDATING), now.plus(VALIDITY));
        write("ca.pem", authority.pem());
        authority.issue(NODE_NAMES, staging.resolve("node.pem"), staging.resolve("node.key"));
        authority.issue(List.of(BROKER_NAME), staging.resolve("broker.pem"), staging.resolve("broker.key"));
    }

    private void writeNodeTls() throws IOException {
        write("node-tls.properties", """
                # The remoting and HTTP ports of all nodes. Paths start at a node's directory.
                tls.test.mode.enable=false
                tls.server.certPath=../%1$s/node.pem
                tls.server.keyPath=../%1$s/node.key
                tls.server.need.client.auth=optional
                tls.server.authClient=true
                tls.server.trustCertPath=../%1$s/ca.pem
                """.formatted(directory.getFileName()));
    }

    /** Outside test mode, a stock broker also needs a certificate for its own port. */
    private void writeBrokerTls() throws IOException {
        Properties tls = new Properties();
        tls.setProperty("tls.test.mode.enable", "false");
        for (String side : List.of("tls.client.", "tls.server.")) {
            tls.setProperty(side + "certPath", directory.resolve("broker.pem").toString());
            tls.setProperty(side + "keyPath", directory.resolve("broker.key").toString());
        }
        tls.setProperty("tls.client.authServer", "true");
        tls.setProperty("tls.client.trustCertPath", directory.resolve("ca.pem").toString());
        ByteArrayOutputStream escaped = new ByteArrayOutputStream();
        tls.store(escaped, " The tls.config.file of a broker that shows a certificate.");
        write("broker-tls.properties", escaped.toString(StandardCharsets.ISO_8859_1));
    }

    private void writePolicyAndCredentials() throws IOException {
        Credentials broker = newKey("broker");
        Credentials operator = newKey("operator");
        Credentials admin = newKey("admin");
        write(
                "access.properties",
                """
                # The access policy of all nodes. A change needs no restart.
                mode=enforce
                anonymous=reader
                cert.%s.role=broker
                """.formatted(BROKER_NAME)
                        + policyLines(broker, "broker")
                        + policyLines(operator, "operator")
                        + policyLines(admin, "admin"));
        // This text is appended to a broker's file, whose last line may lack a line break.
        write(
                "broker.conf",
                "\ninnerClientAuthenticationCredentials={\"accessKey\":\"%s\",\"secretKey\":\"%s\"}\n%s=%s\n"
                        .formatted(
                                broker.accessKey(),
                                broker.secret(),
                                "authenticationMetadataProvider",
                                AUTHENTICATION_METADATA_PROVIDER));
        for (Credentials key : List.of(operator, admin)) {
            // Without quotes, YAML would read some secrets as numbers.
            write(
                    key.accessKey() + ".yml",
                    "accessKey: %s\nsecretKey: \"%s\"\n".formatted(key.accessKey(), key.secret()));
        }
    }

    private static String policyLines(Credentials key, String role) {
        return "key.%1$s.role=%2$s\nkey.%1$s.secret=%3$s\n".formatted(key.accessKey(), role, key.secret());
    }

    private Credentials newKey(String name) {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        return new Credentials(name, HexFormat.of().formatHex(secret));
    }

    private void write(String name, String text) throws IOException {
        PrivateFiles.replace(staging.resolve(name), text);
    }
}
