package io.github.raftns.cli.command;

import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Holds a name that a command takes either as its only parameter or as an option. */
abstract class NameArgument<T> {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    abstract Optional<T> ifGiven();

    public final T required() {
        return ifGiven()
                .orElseThrow(() ->
                        new ParameterException(command.commandLine(), "Missing required parameter: '" + label() + "'"));
    }

    final Optional<T> oneOf(Optional<T> parameter, Optional<T> option) {
        if (parameter.isPresent() && option.isPresent()) {
            throw new ParameterException(
                    command.commandLine(),
                    label() + " is given twice, as '" + parameter.get() + "' and '" + option.get() + "'");
        }
        return parameter.or(() -> option);
    }

    private String label() {
        return command.positionalParameters().get(0).paramLabel();
    }
}
