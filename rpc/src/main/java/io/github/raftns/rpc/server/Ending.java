package io.github.raftns.rpc.server;

/**
 * Tells the handler which side closed a connection.
 *
 * @param byPeer whether the other side began the close, with an end of its stream or a reset; false for every close
 *     that this server decided on, whatever the other side did after that, and for connections that the network gave up
 */
public record Ending(boolean byPeer) {}
