package io.github.raftns.cli;

import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.NsContext;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Implements {@code ns completion}, which prints a script that completes commands and options in a shell. */
@Command(
        name = "completion",
        description = {
            "Prints a script that completes commands and options in bash or zsh.",
            "Load it with: source <(ns completion bash)"
        },
        footer = {"  ns completion bash", "  ns completion zsh"})
final class CompletionCommand implements Callable<Integer> {
    /** Picocli writes one script for both shells. Under zsh, the script turns on the emulation of bash's completion. */
    enum Shell {
        BASH,
        ZSH;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @ParentCommand
    private NsContext ns;

    @Spec
    private CommandSpec spec;

    @Parameters(paramLabel = "SHELL", description = "One of ${COMPLETION-CANDIDATES}.")
    private Shell shell;

    CompletionCommand() {}

    @Override
    public Integer call() {
        String script = AutoComplete.bash(spec.root().name(), spec.root().commandLine());
        if (ns.json()) {
            Json.print(ns.out(), new Report(shell.toString(), script));
        } else {
            ns.out().println(script);
        }
        return 0;
    }

    private record Report(String shell, String script) {}
}
