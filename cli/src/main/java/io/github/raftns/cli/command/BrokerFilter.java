package io.github.raftns.cli.command;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Holds the option that limits a listing to one broker name. */
public final class BrokerFilter {
    @Option(
            names = {"-b", "--broker"},
            paramLabel = "NAME",
            description = "Only this broker name.")
    private Optional<String> name = Optional.empty();

    public Optional<String> name() {
        return name;
    }

    /** @throws CliFailure if the name is not among the known ones, so that a mistyped one gives no empty list */
    public Predicate<String> among(Stream<String> known) throws CliFailure {
        return Suggestions.filter("broker name", name, known);
    }
}
