/**
 * This layer decides what is written about brokers. {@code registration} takes their requests on any node,
 * {@code proposal} validates them on the leader, and {@code liveness} fences and expires brokers that fall silent. It
 * may use the layers from {@code request} down.
 */
package io.github.raftns.namesrv.broker;
