/**
 * Gives applications that use RocketMQ's own Java client pushed routes, and moves them away from a silent NameServer.
 * {@code RaftnsAgent} is the entry point and the only API. See docs/design/agent.md.
 *
 * <p>Each loaded copy of the client gets an {@code InstanceTracker}. Its thread, {@code raftns-agent}, polls a {@code
 * ManagedInstance} for every running client instance, owns their state, and never waits for the network. Whatever waits
 * runs as a {@code BackgroundTask} on a {@code raftns-agent-worker} thread. The whole process shares one {@code
 * ServerMonitor} and one {@code AgentLog}, which are thread-safe.
 */
package io.github.raftns.agent;
