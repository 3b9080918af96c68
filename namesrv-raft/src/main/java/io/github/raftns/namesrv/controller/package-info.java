/**
 * Validates writes on the Raft leader and proposes them to the log, as the controller does in Kafka's KRaft. Requests
 * come from {@code forwarding} on this node, and from {@code replication.peer} for other nodes.
 *
 * <p>A registration passes through these classes:
 *
 * <ol>
 *   <li>{@link Controller} admits it within the {@link ControllerLimits} as a {@link RegistrationJob}.
 *   <li>{@link RegistrationQueues} runs one job at a time for each broker name, and {@link ConcurrencyLimiter} lets
 *       only a few large jobs run at once.
 *   <li>{@link RegistrationEvaluator} runs the job. {@link RegistrationDifference} compares it with the current route view, and {@link NewProcessRule} decides
 *       whether its broker starts afresh. {@link NameConflict} and
 *       {@link ConflictLog} report two brokers that claim one name.
 *   <li>{@link EntrySplitter} cuts a large difference into log entries.
 *   <li>{@link StorageQuota} refuses an entry that would grow the state beyond its limit, as estimated by
 *       {@link StorageGrowth}, and passes the others to the Raft log.
 * </ol>
 *
 * <p>Every other command goes to {@link AdminCommandProcessor}, which uses {@link FinalOutcomes} and
 * {@link NoOpDetector} to keep duplicates out of the log.
 *
 * <p>The package has no threads of its own. Any thread may submit a request, and differences are computed on the worker
 * pool. A job belongs to one thread at a time; all other state is thread-safe.
 */
package io.github.raftns.namesrv.controller;
