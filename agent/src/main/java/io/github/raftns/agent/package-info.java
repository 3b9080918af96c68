/**
 * Gives applications that use RocketMQ's own Java client pushed routes, and moves them away from a silent NameServer.
 * {@code RaftnsAgent} is the entry point and the only API. See docs/design/agent.md.
 *
 * <p>Each loaded copy of the client gets an {@code InstanceTracker}. Its thread, {@code raftns-agent}, polls a {@code
 * ManagedInstance} for every running client instance, owns their state, and never waits for the network. Whatever waits
 * runs as a {@code BackgroundTask} on a {@code raftns-agent-worker} thread. The whole process shares one {@code
 * ServerMonitor}, one {@code BrokerMonitor} and one {@code AgentStatus}, which are thread-safe. The application's own
 * threads report the end of a send to a {@code BrokerHealth}, and run a {@code QueueChoice}.
 */
package io.github.raftns.agent;
