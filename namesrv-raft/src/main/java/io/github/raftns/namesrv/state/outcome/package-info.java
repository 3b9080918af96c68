/**
 * Defines how a write has ended. The sender gets this, and the row of a session stores it. All values are immutable,
 * and use no clock, thread, I/O, randomness or logger.
 */
package io.github.raftns.namesrv.state.outcome;
