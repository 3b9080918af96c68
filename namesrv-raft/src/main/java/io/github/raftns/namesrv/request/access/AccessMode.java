package io.github.raftns.namesrv.request.access;

import java.util.Locale;

/** Says what a node does with the requests that its policy does not allow. */
public enum AccessMode {
    /** It serves them, and does not find out who sends them. */
    OFF,
    /** It serves them, and reports them as it would report refusals. */
    AUDIT,
    ENFORCE;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
