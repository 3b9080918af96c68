package io.github.raftns.store;

/**
 * Signals that the storage failed through a disk error, corruption or a full disk. It halts the node, since a node
 * that went on could diverge.
 */
public sealed class StoreFault extends RuntimeException permits FileTooNew {
    private static final long serialVersionUID = 1L;

    public StoreFault(String what, Throwable cause) {
        super(what, cause);
    }

    public StoreFault(String what) {
        super(what);
    }
}
