/**
 * Gives typed access to RocketMQ's own Java client. Everything goes through reflection, because the agent's class loader
 * cannot see the libraries inside a Spring Boot jar or a web application, and because classes moved between 4.x and 5.x.
 *
 * <p>{@code ClientMembers} lists every field and method that is used. {@code ClientLibrary} finds the {@code
 * ClientInstance}s of one class loader, and each of those has a {@code RemotingClient} with its {@code Connection}s. A
 * {@code PendingSends} watches an instance's sends, and {@code TopicQueues} changes its choice of a queue.
 *
 * <p>RocketMQ's proxy is a second kind of {@code Client}. The classes whose names begin with {@code Proxy} do the same
 * for it.
 *
 * <p>The package starts no thread. Its classes are thread-safe unless they say otherwise, and a method that can wait for
 * the network says so.
 */
package io.github.raftns.agent.stock;
