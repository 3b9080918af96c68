package io.github.raftns.cli;

import io.github.raftns.rpc.model.NearNames;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Builds the one-line error for a wrong command line, with suggestions. */
final class UsageErrors {
    private UsageErrors() {}

    static String of(ParameterException wrong) {
        CommandSpec command = wrong.getCommandLine().getCommandSpec();
        // picocli reports a mistyped required option as missing, so the unmatched arguments come first.
        Optional<String> unmatched =
                wrong.getCommandLine().getUnmatchedArguments().stream().findFirst();
        if (unmatched.filter(typed -> typed.startsWith("-")).isPresent()) {
            String option = unmatched.get().split("=", -1)[0];
            return "unknown option '" + option + "'" + seeHelp(command)
                    + NearNames.question(nearOptions(option, command));
        }
        if (unmatched.isPresent() && !command.subcommands().isEmpty()) {
            return unknownCommand(unmatched.get(), command);
        }
        if (unmatched.isPresent()
                && command.positionalParameters().isEmpty()
                && command.findOption("--topic") != null) {
            return "'" + unmatched.get() + "' needs an option before it, such as --topic" + seeHelp(command);
        }
        return wrong.getMessage()
                        .lines()
                        .findFirst()
                        .orElse("")
                        .strip()
                        .replaceFirst("positional parameter at index \\S+ \\((\\S+)\\)", "$1")
                + seeHelp(command);
    }

    static String unknownCommand(String typed, CommandSpec parent) {
        return MqadminCommands.answer(typed)
                .filter(answer -> parent.parent() == null)
                .orElseGet(() -> "unknown command '" + typed + "'" + seeHelp(parent)
                        + NearNames.question(typed, parent.subcommands().keySet()));
    }

    private static String seeHelp(CommandSpec command) {
        return "; see '" + command.qualifiedName() + " --help'";
    }

    /** Returns the long options that resemble the typed one, ignoring dashes. A single letter gets none. */
    private static List<String> nearOptions(String typed, CommandSpec command) {
        String word = typed.replaceFirst("^-+", "");
        List<String> known = command.optionsMap().keySet().stream()
                .filter(name -> word.length() > 1 && name.startsWith("--"))
                .map(name -> name.substring(2))
                .toList();
        return NearNames.of(word, known).stream().map(name -> "--" + name).toList();
    }
}
