package io.github.raftns.namesrv.state.command;

/**
 * Marks a log index at which the nodes' states can be compared, and changes nothing. Every node keeps a read handle on
 * its state at this entry's index for a while, so that all digests can be recomputed and compared at one index.
 */
public record CompareState() implements Command {}
