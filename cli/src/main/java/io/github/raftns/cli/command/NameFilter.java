package io.github.raftns.cli.command;

import io.github.raftns.cli.node.FailureKind;
import io.github.raftns.rpc.model.NearNames;
import io.github.raftns.rpc.model.Printable;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Holds an option that limits a listing to one name. */
abstract class NameFilter {
    private final String kind;
    private Optional<String> resolved = Optional.empty();

    NameFilter(String kind) {
        this.kind = kind;
    }

    abstract Optional<String> typed();

    /** Returns the name as it was typed, or after {@link #among} the known name that it stands for. */
    public final Optional<String> name() {
        return resolved.or(this::typed);
    }

    /** @throws CliFailure if the name is not among the known ones, so that a mistyped one gives no empty list */
    public final Predicate<String> among(Stream<String> known) throws CliFailure {
        if (typed().isEmpty()) {
            return _ -> true;
        }
        String wanted = typed().orElseThrow();
        List<String> names = known.toList();
        resolved = Printable.resolve(wanted, names);
        return resolved.orElseThrow(() -> new CliFailure(
                FailureKind.NOT_FOUND, "there is no " + kind + " '" + wanted + "'" + NearNames.question(wanted, names)))
                ::equals;
    }
}
