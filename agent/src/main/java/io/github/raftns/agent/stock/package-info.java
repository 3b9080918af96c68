/**
 * Implements the interfaces of {@code client} for RocketMQ's Java client and its proxy. Everything goes through
 * reflection, because the agent's class loader cannot see the libraries inside a Spring Boot jar or a web application, and
 * because classes moved between 4.x and 5.x. {@code BoundParts} lists the {@code Binding}s of each part.
 */
package io.github.raftns.agent.stock;
