package io.github.raftns.namesrv.request.access;

import java.util.Locale;

/** Says what a node does with the requests that its policy does not allow. */
public enum AccessMode {
    /** The node serves them without identifying the sender. */
    OFF,
    /** The node serves them, but logs and counts them like refusals. */
    AUDIT,
    ENFORCE;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
