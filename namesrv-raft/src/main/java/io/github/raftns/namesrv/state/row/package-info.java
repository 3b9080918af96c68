/**
 * Defines the rows of the replicated state, such as {@link GroupRecord}, {@link ReplicaRecord} and {@link Event}, and
 * the values in them. A {@link RouteChange} says that a row was put or removed. All values are immutable, and use no
 * clock, thread, I/O, randomness or logger.
 */
package io.github.raftns.namesrv.state.row;
