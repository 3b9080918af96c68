package io.github.raftns.e2e.linearizability;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Describes a read that fits no order of the operations that began before it ended.
 *
 * @param register whose
 * @param read the first such; the fault may lie in a write before it
 * @param possible all that the register can have held during the read
 * @param before the latest operations that began before its end, itself included, in order of their begin
 */
public record Violation(String register, Operation read, Set<Optional<String>> possible, List<Operation> before) {
    public Violation {
        possible = Set.copyOf(possible);
        before = List.copyOf(before);
    }

    @Override
    public String toString() {
        return register + ": " + read + "; it can only have held "
                + possible.stream()
                        .map(value -> value.orElse("nothing"))
                        .sorted()
                        .collect(Collectors.joining(" or "))
                + before.stream().map(each -> "\n    " + each).collect(Collectors.joining());
    }
}
