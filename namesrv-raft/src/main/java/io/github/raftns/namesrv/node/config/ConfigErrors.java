package io.github.raftns.namesrv.node.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Holds the mistakes that leave a node less safe than its configuration seems to say. A node with data starts despite
 * them, so that an upgrade does not end it, but logs them and fails {@code ns status}.
 *
 * @param mistypedKeys misspelt keys for security, bootstrap, takeover or restore, which stop a first start
 * @param missingPeers also stops a first start
 * @param ignoredDemands TLS settings that have no effect, as in the stock server
 */
public record ConfigErrors(
        List<String> mistypedKeys, Optional<MissingPeers> missingPeers, List<String> ignoredDemands) {
    public ConfigErrors {
        mistypedKeys = List.copyOf(mistypedKeys);
        ignoredDemands = List.copyOf(ignoredDemands);
    }

    /** Returns one line for each mistake. */
    public List<String> all() {
        return Stream.of(
                        mistypedKeys.stream(),
                        missingPeers.map(MissingPeers::asError).stream(),
                        ignoredDemands.stream())
                .flatMap(errors -> errors)
                .toList();
    }

    /** Returns why a node without data must not start, and what to do. */
    public Optional<String> firstStartRefusal() {
        return mistypedKeys.stream()
                .findFirst()
                .map(error -> error + ". A first start must not miss that setting, so correct or remove the name")
                .or(() -> missingPeers.map(MissingPeers::asRefusal));
    }
}
