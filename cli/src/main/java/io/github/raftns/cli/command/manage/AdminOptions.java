package io.github.raftns.cli.command.manage;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.TextFile;
import io.github.raftns.rpc.model.HostPort;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Holds the options of every command that manages the cluster, and opens an {@link AdminCaller} with them. */
public final class AdminOptions {
    private static final int TOKEN_BYTES_MAX = 1024;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            defaultValue = "${env:NS_TOKEN_FILE}",
            description = "A copy of admin-token from the data directory of a node in --address. "
                    + "Not needed by an admin, or where loopback is trusted. Default: NS_TOKEN_FILE")
    private Path tokenFile;

    @Option(
            names = "--wait",
            paramLabel = "time",
            defaultValue = "60s",
            description = "How long to repeat the request while it is pending or there is no leader."
                    + " Default: ${DEFAULT-VALUE}")
    private Duration wait;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    AdminOptions() {}

    NsContext ns() {
        return (NsContext) command.root().userObject();
    }

    /** Opens a caller that uses only the remoting ports. */
    AdminCaller open() throws CliFailure {
        return open(List.of());
    }

    /** Opens a caller that turns to the given HTTP ports when no remoting port accepts a connection. */
    AdminCaller open(List<HostPort> httpAddresses) throws CliFailure {
        String token = token();
        return new AdminCaller(ns(), ns().addresses(), httpAddresses, token, wait);
    }

    private String token() throws CliFailure {
        if (tokenFile == null || tokenFile.toString().isEmpty()) {
            return "";
        }
        String advice = "give a copy of admin-token from a node's data directory";
        String token = TextFile.read(tokenFile, "token file", TOKEN_BYTES_MAX, advice)
                .text()
                .strip();
        if (token.isEmpty() || token.lines().count() > 1) {
            throw new CliFailure(tokenFile + " does not hold a token; " + advice);
        }
        return token;
    }
}
