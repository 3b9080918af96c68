package io.github.raftns.rpc.model;

import java.util.stream.IntStream;

/** Holds a topic's permission bits as on the wire: 4 read, 2 write, 1 inherit, 8 priority. */
public record Permission(int bits) {
    private static final int READ = 4;
    private static final int WRITE = 2;
    private static final Permission[] KNOWN =
            IntStream.range(0, 16).mapToObj(Permission::new).toArray(Permission[]::new);

    /** Returns a shared instance for the usual bits, so that hundreds of thousands of topics need none each. */
    public static Permission of(int bits) {
        return bits >= 0 && bits < KNOWN.length ? KNOWN[bits] : new Permission(bits);
    }

    public boolean isReadable() {
        return (bits & READ) != 0;
    }

    public boolean isWritable() {
        return (bits & WRITE) != 0;
    }

    public Permission withoutWrite() {
        return isWritable() ? of(bits & ~WRITE) : this;
    }
}
