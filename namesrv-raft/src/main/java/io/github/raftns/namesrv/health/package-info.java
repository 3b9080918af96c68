/**
 * Looks after the node itself: whether its parts make progress, whether its disk has room, and what the service manager
 * is told.
 *
 * <p>Owns no thread: looks run on timers that the composition root gives it. May know {@code observe} and {@code
 * rpc.time}.
 */
package io.github.raftns.namesrv.health;
