package io.github.raftns.cli.command;

import io.github.raftns.rpc.model.Permission;

/** Formats the permission of a topic. */
public final class Permissions {
    private Permissions() {}

    /** Returns {@code rw}, {@code r-}, {@code -w} or {@code --}. */
    public static String text(Permission permission) {
        return (permission.isReadable() ? "r" : "-") + (permission.isWritable() ? "w" : "-");
    }
}
