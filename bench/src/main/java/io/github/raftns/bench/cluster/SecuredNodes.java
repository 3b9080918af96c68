package io.github.raftns.bench.cluster;

import io.github.raftns.lab.node.NodePlace;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.tls.PrivateFiles;
import io.github.raftns.rpc.tls.TemporaryAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Holds the settings and flags of nodes with every security feature on. The policy is enforced, but anonymous callers may
 * do what brokers do, so that a benchmark signs only the requests whose signature it measures.
 */
public record SecuredNodes(Map<String, String> settings, List<String> flags) {
    /** Protects nothing, as the nodes listen only on loopback and allow anonymous callers the same. */
    public static final Credentials BROKER_KEY = new Credentials("broker", "of the benchmarks");

    /** Writes the certificates and the policy into a directory, for the user who owns that. */
    static SecuredNodes in(Path directory) {
        Path authority = directory.resolve("ca.pem");
        Path certificate = directory.resolve("node.pem");
        Path key = directory.resolve("node.key");
        Path policy = directory.resolve("access.properties");
        try {
            Instant now = Instant.now();
            TemporaryAuthority issuer =
                    new TemporaryAuthority("benchmarks", now.minusSeconds(60), now.plus(Duration.ofDays(30)));
            PrivateFiles.replace(authority, issuer.pem());
            issuer.issue(List.of(NodePlace.LOOPBACK.host()), certificate, key);
            PrivateFiles.replace(
                    policy,
                    "mode=enforce\nanonymous=broker\nkey.broker.role=broker\nkey.broker.secret=" + BROKER_KEY.secret());
            for (Path file : List.of(authority, certificate, key, policy)) {
                Files.setOwner(file, Files.getOwner(directory));
            }
        } catch (GeneralSecurityException | IOException failure) {
            throw new IllegalStateException(
                    "the certificates and the policy cannot be written to " + directory, failure);
        }
        return new SecuredNodes(
                Map.of(
                        "raft.accessPolicy", policy.toString(),
                        "raft.tls.mode", "enforcing",
                        "raft.tls.certPath", certificate.toString(),
                        "raft.tls.keyPath", key.toString(),
                        "raft.tls.trustCertPath", authority.toString(),
                        "raft.httpTls", "permissive",
                        "raft.hostSharePercent", "25"),
                List.of(
                        "-Dtls.test.mode.enable=false",
                        "-Dtls.server.certPath=" + certificate,
                        "-Dtls.server.keyPath=" + key,
                        "-Dtls.server.trustCertPath=" + authority,
                        "-Dtls.server.need.client.auth=optional",
                        "-Dtls.server.authClient=true"));
    }
}
