package io.github.raftns.cli.command;

import java.util.Optional;
import picocli.CommandLine.Option;

/** Holds the option that limits a listing to one broker name. */
public final class BrokerFilter extends NameFilter {
    @Option(
            names = {"-b", "--broker"},
            paramLabel = "NAME",
            description = "Only this broker name.")
    private Optional<String> name = Optional.empty();

    public BrokerFilter() {
        super("broker name");
    }

    @Override
    Optional<String> typed() {
        return name;
    }
}
