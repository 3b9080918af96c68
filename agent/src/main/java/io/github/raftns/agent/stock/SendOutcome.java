package io.github.raftns.agent.stock;

/** Says what the end of a send shows about its broker. */
public enum SendOutcome {
    STORED,
    /** The broker was busy, full or unavailable, or gave no response. */
    FAILED,
    /** The broker objected to the message, its topic or its sender, which says nothing about the broker's health. */
    REJECTED
}
