package io.github.raftns.namesrv.node.config;

/**
 * Holds the socket and thread settings of the remoting port.
 *
 * @param selectorThreads event loops that serve connections
 * @param writeBufferLow in bytes; 0 selects the default
 * @param writeBufferHigh in bytes; 0 selects the default
 */
public record SocketConfig(int backlog, int selectorThreads, int writeBufferLow, int writeBufferHigh) {}
