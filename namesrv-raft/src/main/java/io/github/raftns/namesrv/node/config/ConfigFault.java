package io.github.raftns.namesrv.node.config;

/**
 * Signals a configuration that cannot be used. The one-line message says what is wrong, where, and what was expected.
 */
public final class ConfigFault extends Exception {
    private static final long serialVersionUID = 1L;

    public ConfigFault(String message) {
        super(message);
    }

    public ConfigFault(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns a copy of this fault whose message starts with the origin of the value. */
    ConfigFault at(ValueSource origin) {
        return new ConfigFault(origin + ": " + getMessage(), this);
    }
}
