/**
 * Delivers a write from any node to the Raft leader, and retries it through elections.
 *
 * <ol>
 *   <li>{@link WriteSubmitter} is the entry point for the request handlers.
 *   <li>{@link PendingWrite} tracks one write. It calls the local {@code LeaderApi} if this node is the leader, and
 *       otherwise forwards the write over the Raft port and waits until this node has applied it too.
 *   <li>{@link RetryPolicy} says whether a write may be sent again when its outcome is unknown.
 *   <li>{@link RetryScheduler} retries waiting writes when the leader changes, and at a short interval.
 * </ol>
 *
 * <p>{@link SubmitLimits} holds the timeouts. The package has no threads of its own, and its state is thread-safe. The
 * first attempt runs on the caller's thread, retries on the proposal thread, and deadlines on the timer thread.
 */
package io.github.raftns.namesrv.replication.forwarding;
