/**
 * Holds what a node, its console and {@code ns} must agree on when they show brokers, failover groups, events and
 * clients. It has no state, and any thread may use it.
 */
package io.github.raftns.rpc.inspect;
