package io.github.raftns.namesrv.handler;

/** A change of the configuration that is not made. The message is one line for whoever asked for it. */
public final class ConfigRefused extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean locked;

    private ConfigRefused(boolean locked, String message, Throwable cause) {
        super(message, cause);
        this.locked = locked;
    }

    /** The key is one that nobody may change. */
    public static ConfigRefused locked(String key) {
        return new ConfigRefused(true, key + " is locked", null);
    }

    /** Key or value are wrong. */
    public static ConfigRefused invalid(Exception problem) {
        return new ConfigRefused(false, problem.getMessage(), problem);
    }

    boolean isLocked() {
        return locked;
    }
}
