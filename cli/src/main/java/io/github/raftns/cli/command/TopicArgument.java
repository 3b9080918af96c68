package io.github.raftns.cli.command;

import io.github.raftns.rpc.model.TopicName;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes a topic as a parameter, or after {@code -t} as {@code mqadmin} does. */
public final class TopicArgument extends NameArgument<TopicName> {
    @Parameters(paramLabel = "TOPIC", arity = "0..1", description = "The topic's name.")
    private Optional<TopicName> parameter = Optional.empty();

    @Option(
            names = {"-t", "--topic"},
            paramLabel = "TOPIC",
            description = "The same, as an option.")
    private Optional<TopicName> option = Optional.empty();

    @Override
    Optional<TopicName> ifGiven() {
        return oneOf(parameter, option);
    }
}
