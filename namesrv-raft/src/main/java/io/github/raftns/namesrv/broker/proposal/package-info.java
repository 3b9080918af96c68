/**
 * Validates writes on the Raft leader and proposes them to the log. Requests come from {@code forwarding} on this
 * node, and from {@code replication.peer} for other nodes.
 *
 * <p>A registration passes through these classes:
 *
 * <ol>
 *   <li>{@link ProposalManager} admits it within the {@link ProposalLimits}.
 *   <li>{@link BrokerNameQueues} runs one registration or unregistration at a time for each broker name.
 *   <li>{@link RegistrationEvaluator} gathers its {@link RegistrationFacts}, and carries out what the
 *       {@link RegistrationRules} decide. Those compare it with the route view by {@link RegistrationDifference}.
 *       {@link NameConflict} and {@link ConflictLog} report two brokers that claim one name.
 *   <li>{@link StorageQuota} refuses an entry that would grow the state beyond its limit, as estimated by
 *       {@link StorageGrowth}, and passes the others to the Raft log.
 * </ol>
 *
 * <p>Every other command goes to {@link AdminCommandProcessor}, which uses {@link FinalOutcomes} and
 * {@link NoOpDetector} to keep duplicates out of the log.
 *
 * <p>Any thread may submit a request. The proposal thread owns all state, except that any thread may read
 * {@link RefusedBrokers} and {@link ConflictLog}, and use {@link PendingTables}.
 */
package io.github.raftns.namesrv.broker.proposal;
