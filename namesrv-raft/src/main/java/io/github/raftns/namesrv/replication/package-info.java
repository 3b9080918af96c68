/**
 * Runs this node's member of the Raft group on SOFAJRaft. This package and its subpackages are the only code that
 * imports SOFAJRaft, its RPC library bolt, and Hessian.
 *
 * <p>{@link RaftReplication} starts and stops everything. A write enters through {@link LogProposer}, waits in the
 * {@link ProposalWindow}, and goes to JRaft through {@link LiveNode}. Once it is committed, the subpackage
 * {@code apply} applies it, and {@link CommitNotifier} has the followers do the same at once.
 * {@link RaftReadBarrier} makes reads wait for an index or a ReadIndex. In the background,
 * {@link LeaderStall} transfers the leadership away from a stuck disk and {@link SnapshotTrigger} triggers snapshots.
 * The subpackage {@code peer} has the RPC between nodes, {@code config} the settings and {@code disk} the data
 * directory. The other subpackages of this layer do not know JRaft.
 *
 * <p>JRaft's apply thread owns the state (the starting thread does until the node has started). Outcomes and waiting
 * reads are completed on one completion thread. Work that may block (connecting, snapshot checksums, leadership
 * transfer) has workers of its own.
 */
package io.github.raftns.namesrv.replication;
