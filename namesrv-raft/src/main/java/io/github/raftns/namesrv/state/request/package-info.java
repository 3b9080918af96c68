/**
 * Defines what a node asks the leader to write. The leader turns a {@link LeaderRequest} into a command. All values are
 * immutable, and use no clock, thread, I/O, randomness or logger.
 */
package io.github.raftns.namesrv.state.request;
