package io.github.raftns.namesrv.replication.peer;

/**
 * Decides whether this node may talk to a peer. In production it always may; tests use it to cut links in both
 * directions without touching the machine's network. Thread-safe.
 */
@FunctionalInterface
public interface LinkFilter {
    LinkFilter OPEN = peer -> true;

    /** @param peer host and port of the peer's Raft address */
    boolean open(String peer);
}
