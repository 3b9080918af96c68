package io.github.raftns.cli;

import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Implements {@code ns version}, which does what {@code --version} does. */
@Command(
        name = "version",
        description = "Prints the version of ns. For those of the nodes, see 'ns status'.",
        footer = "  ns version")
final class VersionCommand implements Callable<Integer> {
    @ParentCommand
    private NsContext ns;

    @Spec
    private CommandSpec spec;

    VersionCommand() {}

    @Override
    public Integer call() {
        String line = spec.root().version()[0];
        if (ns.json()) {
            Json.print(ns.out(), Map.of("version", line.substring(line.indexOf(' ') + 1)));
        } else {
            ns.print(line);
        }
        return 0;
    }
}
