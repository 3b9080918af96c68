package io.github.raftns.namesrv.node.config;

/** Says where a configuration key takes effect. */
enum Scope {
    /** The key applies to the node that reads the file, until it stops. */
    NODE("node"),
    /** The key applies to all nodes. The file sets a new cluster's value; after that the replicated value applies. */
    CLUSTER("cluster"),
    /** The key is a stock key that has no effect here. It is accepted so that an existing file works unchanged. */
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
