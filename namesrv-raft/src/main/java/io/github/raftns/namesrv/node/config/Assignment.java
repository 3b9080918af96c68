package io.github.raftns.namesrv.node.config;

import java.util.Optional;

/**
 * Holds a key with the text that one source gives it.
 *
 * @param unreadable the fault to report if the text is needed, when the file's encoding is unknown
 */
record Assignment(String key, String text, ValueSource origin, Optional<ConfigFault> unreadable) {
    Assignment(String key, String text, ValueSource origin) {
        this(key, text, origin, Optional.empty());
    }

    /** Returns the line that {@code mqnamesrv -p} prints for it, with a secret masked. */
    @Override
    public String toString() {
        return key + "=" + Secrets.masked(key, text);
    }
}
