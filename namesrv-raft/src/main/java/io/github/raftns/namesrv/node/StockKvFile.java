package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.state.view.Configuration;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.ShellText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Notices a stock server's {@code kvConfig.json} that was never imported, without which ordered topics get other queues.
 * The file counts as imported when the cluster has all its keys, whatever their values.
 */
final class StockKvFile {
    private final Path file;
    private final Map<String, Set<String>> keys = new HashMap<>();
    private boolean unreadable;

    /** Reads the file, if there is one. */
    StockKvFile(Path file) {
        this.file = file;
        if (Files.isRegularFile(file)) {
            try (JsonParser json = new JsonFactory().createParser(ObjectReadContext.empty(), file)) {
                readKeys(json);
            } catch (JacksonException explainedByTheImport) {
                unreadable = true;
            }
        }
    }

    /**
     * The file has the form {@code {"configTable": {NAMESPACE: {KEY: VALUE}}}}. It is read token by token, because
     * loading the mapper would delay the node's start by up to half a second.
     */
    private void readKeys(JsonParser json) {
        while (json.nextToken() != null) {
            TokenStreamContext place = json.streamReadContext();
            if (json.currentToken() == JsonToken.PROPERTY_NAME && place.getNestingDepth() == 3) {
                keys.computeIfAbsent(place.getParent().currentName(), namespace -> new HashSet<>())
                        .add(json.currentName());
            }
        }
    }

    Set<String> namespaces() {
        return keys.keySet();
    }

    Optional<String> warning(Configuration cluster, HostPort node) {
        Map<String, Set<String>> stored = new HashMap<>();
        cluster.namespaces()
                .forEach(namespace ->
                        stored.put(namespace.value(), cluster.items(namespace).keySet()));
        boolean missing = unreadable
                ? stored.isEmpty()
                : keys.entrySet().stream()
                        .anyMatch(entry ->
                                !stored.getOrDefault(entry.getKey(), Set.of()).containsAll(entry.getValue()));
        return missing
                ? Optional.of("items of the stock server's " + file
                        + " are not in this cluster; rename the file if they are not needed, or run: "
                        + ShellText.command(
                                "ns import-kv -n " + ShellText.quoted(node.toString()),
                                file.toAbsolutePath().toString()))
                : Optional.empty();
    }
}
