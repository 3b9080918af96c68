/**
 * Measures what a fault costs applications with RocketMQ's own client, and how soon they follow a change of routes. An
 * {@code Outage} applies one {@code Event} to a {@code Deployment} for each kind of server, and an {@code Observation}
 * turns the sends and reads of applications into figures.
 *
 * <p>The main thread owns all state. Each {@code RouteChange} polls on a thread of its own. Times are those of the wall
 * clock, which the applications share with this process.
 */
package io.github.raftns.bench.outage;
