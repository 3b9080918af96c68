package io.github.raftns.namesrv.node.config;

import java.util.List;
import java.util.stream.Stream;

/**
 * Holds the mistakes that leave a node less safe than its configuration seems to say. A node with data starts despite
 * them, so that an upgrade does not end it, but logs them and fails {@code ns status}.
 *
 * @param mistypedKeys near misses of keys for security, bootstrap or restore, which stop a first start
 * @param ignoredDemands TLS settings that have no effect, as in the stock server
 */
public record ConfigErrors(List<String> mistypedKeys, List<String> ignoredDemands) {
    public ConfigErrors {
        mistypedKeys = List.copyOf(mistypedKeys);
        ignoredDemands = List.copyOf(ignoredDemands);
    }

    public List<String> all() {
        return Stream.concat(mistypedKeys.stream(), ignoredDemands.stream()).toList();
    }
}
