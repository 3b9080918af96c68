/**
 * Applies committed log entries to the state machine and publishes the result, in the same way on every node.
 *
 * <ol>
 *   <li>{@link ApplyLoop} receives the entries from JRaft and decodes them.
 *   <li>{@link HistoryCheck} skips those that the state already contains, as after a restart.
 *   <li>{@link ReplicatedState} holds the state machine and its store, to which each batch is written atomically.
 *   <li>{@link ApplyPublisher} then updates the {@link StateListener} (which builds the route view), the
 *       {@link DigestHistory} and the {@link AppliedIndexes}, and finally completes each {@link Proposal} of this node.
 * </ol>
 *
 * <p>{@link Snapshots} saves and loads snapshots, {@link LeadershipEvents} publishes leader changes, and
 * {@link FaultReporter} reports the fault that halts the node. {@link WatchedApply} and {@link WatchedStores} let the
 * watchdog see a stuck apply or write.
 *
 * <p>JRaft's apply thread owns the state (the starting thread does until the node has started). Outcomes and waiting
 * reads are completed on the completion thread, and snapshot checksums are computed on a worker.
 */
package io.github.raftns.namesrv.replication.apply;
