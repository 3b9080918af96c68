package io.github.raftns.namesrv.node.config;

import io.github.raftns.rpc.model.NearNames;
import java.util.Collection;
import java.util.Optional;

/** Suggests the known key or variable that a mistyped one most likely stands for. */
final class NearestWord {
    private NearestWord() {}

    /** Prefers a word whose first part was left out, such as {@code raft.dataDir} for {@code dataDir}. */
    static Optional<String> of(String typed, Collection<String> words) {
        return words.stream()
                .filter(word -> word.endsWith("." + typed) || word.endsWith("_" + typed))
                .findFirst()
                .or(() -> NearNames.of(typed, words.stream(), 1).stream().findFirst());
    }

    /** Returns the suggestion to append to an "unknown key" message, or an empty string when there is none. */
    static String hint(Optional<String> nearest) {
        return nearest.map(word -> "; the nearest known one is " + word).orElse("");
    }
}
