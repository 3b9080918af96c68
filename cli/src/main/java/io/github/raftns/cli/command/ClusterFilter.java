package io.github.raftns.cli.command;

import io.github.raftns.cli.node.FailureKind;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Holds the option that limits a listing to one cluster. */
public final class ClusterFilter extends NameFilter {
    @Option(
            names = {"-c", "--cluster"},
            paramLabel = "NAME",
            description = "Only this cluster.")
    private Optional<String> name = Optional.empty();

    public ClusterFilter() {
        super("cluster");
    }

    @Override
    Optional<String> typed() {
        return name;
    }

    /** Returns the failure for a broker name that exists, but in another cluster. */
    public CliFailure lacks(String broker) {
        return new CliFailure(
                FailureKind.NOT_FOUND,
                broker + " is not in the cluster " + name.orElseThrow() + "; leave --cluster out");
    }
}
