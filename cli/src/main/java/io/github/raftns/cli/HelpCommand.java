package io.github.raftns.cli;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.node.FailureKind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Implements {@code ns help}, which does what {@code --help} does. */
@Command(name = "help", description = "Prints the usage of a command.", footer = "  ns help topics spread")
final class HelpCommand implements Callable<Integer> {
    @ParentCommand
    private NsContext ns;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "COMMAND", arity = "0..*", description = "The command, and any below it.")
    private List<String> words = new ArrayList<>();

    HelpCommand() {}

    @Override
    public Integer call() {
        CommandLine command = spec.root().commandLine();
        for (String word : words) {
            if (!command.getSubcommands().containsKey(word)) {
                ns.report(
                        new CliFailure(FailureKind.USAGE, UsageErrors.unknownCommand(word, command.getCommandSpec())));
                return CommandLine.ExitCode.USAGE;
            }
            command = command.getSubcommands().get(word);
        }
        command.usage(ns.out());
        return 0;
    }
}
