package io.github.raftns.cli.command;

import io.github.raftns.client.ClientOptions;
import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.tls.ClientTls;
import io.github.raftns.rpc.tls.TlsFault;
import io.github.raftns.rpc.tls.TlsOptions;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** Holds the TLS and signing options for connections to nodes. Secrets come only from files, never from arguments. */
public final class SecurityOptions {
    @Option(
            names = "--credentials",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${env:NS_CREDENTIALS}",
            description = "Sign with the accessKey and secretKey of this file, which is like RocketMQ's tools.yml."
                    + " Default: NS_CREDENTIALS")
    private Path credentials;

    @Option(
            names = "--token-file",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${env:NS_TOKEN_FILE}",
            description = "Be an admin with this copy of admin-token from a node's data directory, or with cluster.pem."
                    + " Default: NS_TOKEN_FILE, or else the token of a node on this host, if you may read it")
    private Path tokenFile;

    @Option(
            names = "--tls",
            scope = ScopeType.INHERIT,
            description = "Use TLS, and trust the JDK's authorities. Every option --tls-... implies it.")
    private boolean tls;

    @Option(
            names = "--tls-ca",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${env:NS_TLS_CA}",
            description = "Trust only the authorities in this PEM file. Default: NS_TLS_CA")
    private Path authorities;

    @Option(
            names = "--tls-cert",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${env:NS_TLS_CERT}",
            description = "Show this certificate, in PEM. Default: NS_TLS_CERT")
    private Path certificate;

    @Option(
            names = "--tls-key",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            defaultValue = "${env:NS_TLS_KEY}",
            description = "The key of that certificate, in PEM. Default: NS_TLS_KEY")
    private Path key;

    @Option(
            names = "--tls-server-name",
            scope = ScopeType.INHERIT,
            paramLabel = "NAME",
            defaultValue = "${env:NS_TLS_SERVER_NAME}",
            description =
                    "Expect this name in each node's certificate instead of its host. Default: NS_TLS_SERVER_NAME")
    private String serverName;

    @Option(
            names = "--tls-no-verify",
            scope = ScopeType.INHERIT,
            description = "Accept any certificate, such as that of a node in TLS test mode.")
    private boolean unverified;

    private Loaded loaded; // null until the files are read
    private Optional<AdminToken> token = Optional.empty();

    /** Holds what the files contain. */
    public record Loaded(Optional<TlsOptions> options, Optional<ClientTls> tls, Optional<Credentials> credentials) {
        public ClientOptions applyTo(ClientOptions client) {
            ClientOptions encrypted = options.map(client::withTls).orElse(client);
            return credentials.map(encrypted::withCredentials).orElse(encrypted);
        }

        /** Returns whether the caller presents an access key or a client certificate. */
        public boolean identifies() {
            return credentials.isPresent()
                    || options.flatMap(TlsOptions::certificate).isPresent();
        }
    }

    SecurityOptions() {}

    /** Reads the file only once, since it may be a pipe. */
    Optional<AdminToken> givenToken() throws CliFailure {
        if (token.isEmpty() && given(tokenFile).isPresent()) {
            token = Optional.of(AdminTokens.read(tokenFile));
        }
        return token;
    }

    /** Reads the files at the first call, so that a wrong one is reported before any node is asked. */
    Loaded load() throws CliFailure {
        if (loaded == null) {
            loaded = load(tlsOptions(), given(credentials));
        }
        return loaded;
    }

    static Loaded load(Optional<TlsOptions> options, Optional<Path> credentials) throws CliFailure {
        try {
            return new Loaded(
                    options,
                    options.isPresent() ? Optional.of(new ClientTls(options.get())) : Optional.empty(),
                    credentials.isPresent() ? Optional.of(CredentialsFile.read(credentials.get())) : Optional.empty());
        } catch (TlsFault wrong) {
            throw new CliFailure(wrong.getMessage());
        }
    }

    private Optional<TlsOptions> tlsOptions() throws CliFailure {
        if (given(certificate).isPresent() != given(key).isPresent()) {
            throw new CliFailure("--tls-cert and --tls-key belong together; give both or neither");
        }
        boolean implied = Stream.of(authorities, certificate, serverName)
                .anyMatch(value -> given(value).isPresent());
        return tls || unverified || implied
                ? Optional.of(new TlsOptions(
                        !unverified, given(authorities), given(serverName), given(certificate), given(key)))
                : Optional.empty();
    }

    /** A variable that is set but empty counts as absent. */
    private static <T> Optional<T> given(T value) {
        return Optional.ofNullable(value).filter(text -> !text.toString().isEmpty());
    }
}
