package io.github.raftns.cli.command;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Holds the option that limits a listing to one cluster. */
public final class ClusterFilter {
    @Option(
            names = {"-c", "--cluster"},
            paramLabel = "NAME",
            description = "Only this cluster.")
    private Optional<String> name = Optional.empty();

    public Optional<String> name() {
        return name;
    }

    /** @throws CliFailure if the name is not among the known ones, so that a mistyped one gives no empty list */
    public Predicate<String> among(Stream<String> known) throws CliFailure {
        return Suggestions.filter("cluster", name, known);
    }

    /** Returns the failure for a broker name that exists, but in another cluster. */
    public CliFailure lacks(String broker) {
        return new CliFailure(broker + " is not in the cluster " + name.orElseThrow() + "; leave --cluster out");
    }
}
