package io.github.raftns.e2e.containers;

import io.github.raftns.lab.rocketmq.StockCredentials;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.tls.TemporaryAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the directories from which the Kubernetes page creates its Secrets. */
final class SecretFiles {
    private static final String PODS = "*.raftns-headless.mq.svc.cluster.local";
    private static final Credentials ADMIN = new Credentials("admin", "secret-of-the-admin");
    private static final Credentials BROKER = new Credentials("broker", "secret-of-the-brokers");
    private static final Credentials ADDRESS_WRITER = new Credentials("addresses", "secret-of-the-address-writer");
    private static final String POLICY = """
        mode=%s
        anonymous=reader
        members.key=nodes
        key.nodes.role=operator
        key.nodes.secret=secret-of-the-nodes
        key.broker.role=broker
        key.broker.secret=%s
        key.admin.role=admin
        key.admin.secret=%s
        """;

    private SecretFiles() {}

    static void write(Shell shell, String policyMode) throws IOException, GeneralSecurityException {
        Files.writeString(
                directory(shell, "policy").resolve("access.properties"),
                POLICY.formatted(policyMode, BROKER.secret(), ADMIN.secret()));
        StockCredentials.write(ADMIN, directory(shell, "ns").resolve("tools.yml"));
        issue(directory(shell, "raft-tls"), List.of(PODS));
        Stream<String> services = IntStream.range(0, 5).mapToObj(pod -> "raftns-" + pod + ".mq.svc.cluster.local");
        issue(directory(shell, "tls"), Stream.concat(Stream.of(PODS), services).toList());
    }

    /** Adds the keys of the example's broker pods to what {@link #write} has written. */
    static void addKeysOfBrokerPods(Shell shell) throws IOException {
        Files.writeString(
                shell.file("policy/access.properties"),
                """
            key.addresses.role=address-writer
            key.addresses.brokerNames=broker-a
            key.addresses.secret=%s
            """.formatted(ADDRESS_WRITER.secret()),
                StandardOpenOption.APPEND);
        StockCredentials.write(ADDRESS_WRITER, directory(shell, "addresses").resolve("tools.yml"));
        Files.writeString(
                directory(shell, "broker").resolve("key.conf"),
                "innerClientAuthenticationCredentials=" + StockCredentials.json(BROKER) + "\n");
    }

    private static Path directory(Shell shell, String name) throws IOException {
        return Files.createDirectories(shell.file(name));
    }

    private static void issue(Path directory, List<String> names) throws IOException, GeneralSecurityException {
        Instant now = Instant.now();
        TemporaryAuthority authority = new TemporaryAuthority(
                directory.getFileName().toString(), now.minus(Duration.ofDays(1)), now.plus(Duration.ofDays(90)));
        Files.writeString(directory.resolve("ca.crt"), authority.pem());
        authority.issue(names, directory.resolve("tls.crt"), directory.resolve("tls.key"));
    }
}
