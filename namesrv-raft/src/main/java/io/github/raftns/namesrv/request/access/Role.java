package io.github.raftns.namesrv.request.access;

import java.util.Locale;

/** Names a set of {@link Privilege}s. Every role but {@code none} may read, and {@code admin} may do everything. */
public enum Role {
    NONE,
    READER,
    BROKER,
    ADDRESS_WRITER,
    OPERATOR,
    ADMIN;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
