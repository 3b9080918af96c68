/**
 * Defines the commands of the Raft log. The leader passes a {@link Command} to a {@link Proposer}. Applying its entry
 * yields an {@code Outcome} for the sender, and a {@code RouteChange} for each changed row. All values are immutable,
 * and use no clock, thread, I/O, randomness or logger.
 */
package io.github.raftns.namesrv.state.command;
