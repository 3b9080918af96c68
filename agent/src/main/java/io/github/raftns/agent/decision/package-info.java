/**
 * Decides what the agent does to a client. It uses no reflection, starts no thread and is given its clock.
 *
 * <p>One thread for each copy of the client polls its {@code ManagedInstances}, owns their state, and never waits for the
 * network. Whatever waits runs on a worker. The whole process shares one thread-safe {@code AgentState}. The
 * application's own threads report the end of a send to its {@code BrokerMonitor}, and run a {@code QueueChoice}.
 */
package io.github.raftns.agent.decision;
