package io.github.raftns.rpc.message;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Changes the configuration: {@code UPDATE_CONFIG} (code 318).
 *
 * @param properties as the body's text says, unescaped; sorted, unmodifiable
 */
public record UpdateConfigRequest(SortedMap<String, String> properties) implements Request {
    private static final int ENTRY_BYTES = 150;

    public UpdateConfigRequest {
        properties = Collections.unmodifiableSortedMap(new TreeMap<>(properties));
    }

    @Override
    public int retainedBytes() {
        return properties.entrySet().stream()
                .mapToInt(item ->
                        ENTRY_BYTES + (item.getKey().length() + item.getValue().length()) * Character.BYTES)
                .sum();
    }
}
