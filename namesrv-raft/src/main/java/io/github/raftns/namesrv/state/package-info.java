/**
 * This layer is the deterministic state: {@code machine} applies the entries that {@code command} defines, and
 * {@code view} holds the result for readers. It knows neither Raft nor the network.
 */
package io.github.raftns.namesrv.state;
