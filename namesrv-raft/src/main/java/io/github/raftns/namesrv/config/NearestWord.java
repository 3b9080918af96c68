package io.github.raftns.namesrv.config;

import io.github.raftns.rpc.model.NearNames;
import java.util.Collection;

/** Suggests the known key that a mistyped one most likely stands for. */
final class NearestWord {
    private NearestWord() {}

    /** Returns the suggestion to append to an "unknown key" message, or an empty string when no key is close. */
    static String hint(String typed, Collection<String> words) {
        return NearNames.of(typed, words.stream(), 1).stream()
                .map(nearest -> "; the nearest known one is " + nearest)
                .findFirst()
                .orElse("");
    }
}
