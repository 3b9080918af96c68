package io.github.raftns.cli.command.verify;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the holders of a value that differ from the majority. Only voters count towards the majority, but every holder
 * is compared with it. Without a majority, all of them differ.
 */
final class Majority {
    private Majority() {}

    /** Returns the value that more than half of the voting holders have. */
    static <H, V> Optional<V> of(Map<H, V> held, Predicate<H> votes) {
        List<V> values = held.keySet().stream().filter(votes).map(held::get).toList();
        Map<V, Integer> counts = new HashMap<>();
        for (V value : values) {
            int count = counts.merge(value, 1, Integer::sum);
            if (count * 2 > values.size()) {
                return Optional.of(value);
            }
        }
        return Optional.empty();
    }

    /** Returns the holders that differ from the majority, or all if there is no majority, or none if all agree. */
    static <H, V> List<H> odd(Map<H, V> held, Predicate<H> votes) {
        if (held.values().stream().distinct().count() <= 1) {
            return List.of();
        }
        Optional<V> majority = of(held, votes);
        return held.entrySet().stream()
                .filter(entry -> majority.isEmpty() || !majority.get().equals(entry.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
