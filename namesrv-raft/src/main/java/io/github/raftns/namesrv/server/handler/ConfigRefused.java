package io.github.raftns.namesrv.server.handler;

/** Signals that a configuration update was rejected. The message is one line, meant for the sender of the update. */
public final class ConfigRefused extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean locked;

    private ConfigRefused(boolean locked, String message, Throwable cause) {
        super(message, cause);
        this.locked = locked;
    }

    /** Refuses a key that may never be changed remotely. */
    public static ConfigRefused locked(String key) {
        return new ConfigRefused(true, key + " is locked", null);
    }

    /** Refuses an invalid key or value. */
    public static ConfigRefused invalid(Exception problem) {
        return new ConfigRefused(false, problem.getMessage(), problem);
    }

    boolean isLocked() {
        return locked;
    }
}
