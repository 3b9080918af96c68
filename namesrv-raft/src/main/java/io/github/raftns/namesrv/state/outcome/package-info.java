/**
 * Defines the outcome of a write, which the sender receives and a session's row stores. All values are immutable, and
 * use no clock, thread, I/O, randomness or logger.
 */
package io.github.raftns.namesrv.state.outcome;
