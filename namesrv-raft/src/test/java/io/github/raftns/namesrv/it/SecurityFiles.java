package io.github.raftns.namesrv.it;

import io.github.raftns.namesrv.request.access.Role;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.tls.PrivateFiles;
import io.github.raftns.rpc.tls.TemporaryAuthority;
import io.github.raftns.rpc.tls.TlsOptions;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocketFactory;

/** Writes the certificates, policy and credentials of a secured cluster into one directory. */
final class SecurityFiles {
    /** Has a key for each role, named after it, and a certificate that is an admin's. */
    static final String IDENTITIES = Stream.of(Role.values())
                    .map(role -> "key.%1$s.role=%1$s\nkey.%1$s.secret=%2$s\nkey.%1$s.requireTls=false\n"
                            .formatted(role, key(role).secret()))
                    .collect(Collectors.joining())
            + "key.address-writer.brokerNames=a\nmembers.key=operator\ncert.root.example.role=admin\n";

    private final Path directory;
    private final TemporaryAuthority authority;

    SecurityFiles(Path directory) throws GeneralSecurityException, IOException {
        this.directory = Files.createDirectories(directory);
        Instant now = Instant.now();
        authority = new TemporaryAuthority(
                directory.getFileName().toString(), now.minus(Duration.ofDays(2)), now.plus(Duration.ofDays(365)));
        PrivateFiles.replace(file("ca.pem"), authority.pem());
        issue("127.0.0.1", Duration.ofDays(300));
    }

    static Credentials key(Role role) {
        return new Credentials(role.toString(), "secret-of-" + role);
    }

    Path file(String name) {
        return directory.resolve(name);
    }

    /** Writes {@code host.pem} and {@code host.key}, and returns the options of a client that shows them. */
    TlsOptions issue(String host, Duration validFor) throws GeneralSecurityException, IOException {
        authority.issue(List.of(host), Instant.now().plus(validFor), file(host + ".pem"), file(host + ".key"));
        return trusting().withCertificate(file(host + ".pem"), file(host + ".key"));
    }

    TlsOptions trusting() {
        return TlsOptions.trusting(file("ca.pem"));
    }

    /** Writes the policy, and returns the setting that names it. */
    Map<String, String> policy(String text) throws IOException {
        PrivateFiles.replace(file("policy"), text);
        return Map.of("raft.accessPolicy", file("policy").toString());
    }

    /** Returns a file for {@code ns --credentials}. */
    String credentials(Role role) throws IOException {
        return Files.writeString(
                        file(role + ".yml"),
                        "accessKey: " + role + "\nsecretKey: " + key(role).secret() + "\n")
                .toString();
    }

    /** Returns the settings of a remoting port that verifies the certificates which clients choose to show. */
    Map<String, String> remotingTls(String mode) {
        return Map.of(
                "tls.server.mode",
                mode,
                "tls.test.mode.enable",
                "false",
                "tls.server.certPath",
                file("127.0.0.1.pem").toString(),
                "tls.server.keyPath",
                file("127.0.0.1.key").toString(),
                "tls.server.trustCertPath",
                file("ca.pem").toString(),
                "tls.server.need.client.auth",
                "optional",
                "tls.server.authClient",
                "true");
    }

    Map<String, String> raftTls() {
        return Map.of(
                "raft.tls.certPath", file("127.0.0.1.pem").toString(),
                "raft.tls.keyPath", file("127.0.0.1.key").toString(),
                "raft.tls.trustCertPath", file("ca.pem").toString());
    }

    static Map<String, String> all(List<Map<String, String>> settings) {
        Map<String, String> all = new TreeMap<>();
        settings.forEach(all::putAll);
        return all;
    }

    /** Returns a factory of sockets that behave as a client with these options, apart from checking host names. */
    static SSLSocketFactory sockets(TlsOptions options) throws IOException {
        SslContextBuilder builder = SslContextBuilder.forClient().sslProvider(SslProvider.JDK);
        options.authorities()
                .ifPresentOrElse(
                        file -> builder.trustManager(file.toFile()),
                        () -> builder.trustManager(InsecureTrustManagerFactory.INSTANCE));
        options.certificate()
                .ifPresent(chain -> builder.keyManager(
                        chain.toFile(), options.key().orElseThrow().toFile()));
        return ((JdkSslContext) builder.build()).context().getSocketFactory();
    }
}
