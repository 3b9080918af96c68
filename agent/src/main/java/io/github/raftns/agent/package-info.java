/**
 * Starts the agent, and connects its decisions ({@code decision}) with RocketMQ's classes ({@code stock}). Those two know
 * only the interfaces in {@code client}. {@code RaftnsAgent} is the only API. See docs/design/agent.md.
 */
package io.github.raftns.agent;
