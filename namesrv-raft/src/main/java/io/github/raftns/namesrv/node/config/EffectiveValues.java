package io.github.raftns.namesrv.node.config;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Shows the value of every key that has one, and where it came from. Secrets are masked. Immutable. */
public final class EffectiveValues {
    private final SortedMap<String, Assignment> byKey = new TreeMap<>();

    EffectiveValues(Collection<Assignment> assignments) {
        assignments.forEach(assignment -> byKey.put(assignment.key(), assignment));
    }

    /** Returns the values without the TLS properties, which the stock server does not show either. */
    SortedMap<String, String> withoutTls() {
        SortedMap<String, String> values = new TreeMap<>();
        byKey.forEach((key, assignment) -> {
            if (!key.startsWith(TlsProperties.PREFIX)) {
                values.put(key, Secrets.masked(key, assignment.text()));
            }
        });
        return values;
    }

    /** Returns one line for each key, the TLS properties included, with the origin as a comment. */
    public List<String> linesWithOrigins() {
        return byKey.values().stream()
                .map(assignment -> assignment + "  # " + assignment.origin())
                .toList();
    }

    /** Returns the option, system property or variable that sets a key and so overrides the node's file. */
    Optional<String> override(String key) {
        return Optional.ofNullable(byKey.get(key)).map(Assignment::origin).flatMap(ValueSource::overrideOfFile);
    }
}
