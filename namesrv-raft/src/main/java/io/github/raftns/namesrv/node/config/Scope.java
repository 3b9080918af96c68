package io.github.raftns.namesrv.node.config;

/** Says where a configuration key takes effect. */
enum Scope {
    /** On the node that reads the file, until it stops. */
    NODE("node"),
    /** On the whole cluster. The file sets the value of a new cluster; after that the replicated value applies. */
    CLUSTER("cluster"),
    /**
     * Nowhere: a key of the stock server without a counterpart here, accepted so that an existing file can be used as
     * it is.
     */
    NONE("no effect");

    private final String text;

    Scope(String text) {
        this.text = text;
    }

    /** Returns the scope as docs/reference/configuration.md writes it. */
    String text() {
        return text;
    }
}
