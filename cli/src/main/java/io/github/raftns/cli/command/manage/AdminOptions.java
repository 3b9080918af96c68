package io.github.raftns.cli.command.manage;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Holds the options of every command that manages the cluster, and opens an {@link AdminCaller} with them. */
public final class AdminOptions {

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
        return new AdminCaller(ns(), ns().addresses(), httpAddresses, wait);
    }
}
