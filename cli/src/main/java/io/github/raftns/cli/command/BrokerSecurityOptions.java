package io.github.raftns.cli.command;

import io.github.raftns.cli.node.BrokerConnector;
import io.github.raftns.rpc.tls.TlsOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Holds the TLS and signing options for connections to brokers. The options for nodes never apply to brokers. */
public final class BrokerSecurityOptions {
    /** A broker registers a changed topic before it replies, and may wait 24 s for a NameServer that hangs. */
    private static final Duration LONG_TIMEOUT_MIN = Duration.ofSeconds(30);

    @Option(
            names = "--broker-credentials",
            paramLabel = "FILE",
            description =
                    "Sign requests to brokers with the admin's key in this file, which is like RocketMQ's tools.yml.")
    private Optional<Path> credentials = Optional.empty();

    @Option(names = "--broker-tls", description = "Use TLS towards brokers. Every option --broker-tls-... implies it.")
    private boolean tls;

    @Option(names = "--broker-tls-ca", paramLabel = "FILE", description = "As --tls-ca, for brokers.")
    private Optional<Path> authorities = Optional.empty();

    @Option(names = "--broker-tls-cert", paramLabel = "FILE", description = "As --tls-cert, for brokers.")
    private Optional<Path> certificate = Optional.empty();

    @Option(names = "--broker-tls-key", paramLabel = "FILE", description = "As --tls-key, for brokers.")
    private Optional<Path> key = Optional.empty();

    @Option(names = "--broker-tls-server-name", paramLabel = "NAME", description = "As --tls-server-name, for brokers.")
    private Optional<String> serverName = Optional.empty();

    @Option(names = "--broker-tls-no-verify", description = "As --tls-no-verify, for brokers.")
    private boolean unverified;

    BrokerSecurityOptions() {}

    /** Returns a connector with a longer timeout, for a command that changes a broker or reads its whole tables. */
    public BrokerConnector longTimeoutConnector(Duration timeout) throws CliFailure {
        return connector(Collections.max(List.of(timeout, LONG_TIMEOUT_MIN)));
    }

    public BrokerConnector connector(Duration timeout) throws CliFailure {
        if (certificate.isPresent() != key.isPresent()) {
            throw new CliFailure("--broker-tls-cert and --broker-tls-key belong together; give both or neither");
        }
        boolean encrypted =
                tls || unverified || authorities.isPresent() || certificate.isPresent() || serverName.isPresent();
        SecurityOptions.Loaded loaded = SecurityOptions.load(
                encrypted
                        ? Optional.of(new TlsOptions(!unverified, authorities, serverName, certificate, key))
                        : Optional.empty(),
                credentials);
        return new BrokerConnector(timeout, loaded.tls(), loaded.credentials());
    }
}
