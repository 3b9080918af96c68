package io.github.raftns.agent.client;

/** Says what the end of a send shows about its broker. */
public enum SendOutcome {
    STORED,
    /** The broker said that it is busy, full or unavailable. */
    REFUSED,
    /** The broker replied {@code SYSTEM_ERROR}: its own fault or, under the older ACL, a forbidden topic. */
    SYSTEM_ERROR,
    /** The send timed out or lost its connection, possibly because the application itself had paused. */
    UNANSWERED,
    /** The broker objected to the message, its topic or its sender, which says nothing about the broker's health. */
    MESSAGE_REJECTED
}
