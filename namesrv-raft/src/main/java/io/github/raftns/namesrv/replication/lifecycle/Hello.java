package io.github.raftns.namesrv.replication.lifecycle;

/**
 * Asks another node for its report, and gives it the sender's.
 *
 * @param digestIndex the log index at which the sender wants to compare state digests; 0 for none
 */
public record Hello(NodeReport sender, long digestIndex) {}
