package io.github.raftns.client.cli;

import io.github.raftns.rpc.model.Permission;

/** Shows the permission of a topic. */
final class Permissions {
    private Permissions() {}

    /** Returns {@code rw}, {@code r-}, {@code -w} or {@code --}. */
    static String text(Permission permission) {
        return (permission.isReadable() ? "r" : "-") + (permission.isWritable() ? "w" : "-");
    }
}
