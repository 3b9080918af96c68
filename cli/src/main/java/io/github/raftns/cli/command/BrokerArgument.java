package io.github.raftns.cli.command;

import io.github.raftns.rpc.model.BrokerName;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes a broker name as a parameter, or after {@code -b} as {@code mqadmin} does. */
public final class BrokerArgument extends NameArgument<BrokerName> {
    @Parameters(paramLabel = "NAME", arity = "0..1", description = "The broker name.")
    private Optional<BrokerName> parameter = Optional.empty();

    @Option(
            names = {"-b", "--broker"},
            paramLabel = "NAME",
            description = "The same, as an option.")
    private Optional<BrokerName> option = Optional.empty();

    @Override
    public Optional<BrokerName> ifGiven() {
        return oneOf(parameter, option);
    }
}
