/**
 * Decides when a node founds a cluster, joins one, heals, or must wait, and keeps Raft's configuration in line with the
 * replicated membership. See docs/design/lifecycle.md. It knows neither JRaft nor files, so the simulation runs it too.
 *
 * <p>{@link NodeLifecycle} works in rounds. In each, the {@link ReportCollector} exchanges a {@link NodeReport} with
 * every known node, which gives a {@link MemberReports}. From that alone:
 *
 * <ul>
 *   <li>{@link LifecycleRules} and {@link FoundingRules} choose this node's next {@link Step};
 *   <li>{@link DigestCheck} compares this node's state with the others';
 *   <li>{@link ElectionCheck} starts an election that Raft's pre-vote would prevent for ever;
 *   <li>on the leader, {@link MembershipReconciler} admits nodes and changes Raft's configuration;
 *   <li>{@link MemberCommands} and {@link RecoveryPlanner} answer the operator's commands;
 *   <li>{@link LifecycleStatus} says whether the node may serve, and what the operator should know.
 * </ul>
 *
 * <p>One timer thread of its own runs all of this and owns the state. It may block on the disk and on the start and
 * stop of the {@link RaftRuntime}. Requests from other nodes are answered from the last published report, on any
 * thread.
 */
package io.github.raftns.namesrv.replication.lifecycle;
