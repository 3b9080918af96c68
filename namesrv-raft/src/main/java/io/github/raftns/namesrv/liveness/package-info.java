/**
 * Who is alive: leases held by the leader, what followers heard, whose channels were closed, who answers at its own
 * address, and the verdicts that follow: expiry and fence.
 *
 * <p>Owns all of that; nothing of it enters the log but verdicts. One owner, the timer thread of {@link
 * io.github.raftns.namesrv.liveness.LivenessService}, alone touches it; event loops and the Raft port reach it through
 * lock-free inboxes and tasks. May know {@code command}, {@code leadership}, {@code probe}, {@code read}, {@code
 * observe}, {@code rpc.model} and {@code rpc.time}.
 *
 * <pre>
 * LivenessService    every node: what comes in, reports, testimonies, doubts (D8), paths (D12)
 *   LagAwareProber silence counts only if this node was listening
 *   Office        a leader in one term: judges
 *     LeaseTable    how long each may be silent (L1 b)
 *     Vitals        what was seen of each
 *     Examiner      asks the silent (D12)
 *     SelfPreservation     holds back when too many would go at once (D13)
 *     Docket        brings a verdict: members are asked, leadership is confirmed, then it is proposed
 * </pre>
 */
package io.github.raftns.namesrv.liveness;
