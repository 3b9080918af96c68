/**
 * This package says which node leads, and defines the calls that nodes make to each other outside Raft. A write reaches
 * the leader in at most one hop.
 *
 * <p>A request reads the current {@code Leadership} from {@code LeadershipWatch}, travels through the
 * {@code Forwarder}, and arrives at the leader's {@code LeaderApi}. A follower's {@code HeartbeatReport} takes the
 * same way. A {@code LivenessQuery} goes from the leader to each member's {@code LivenessQueryHandler}. These
 * messages are generated from {@code liveness.proto}, and {@code LivenessMessages} validates them on receipt.
 *
 * <p>A read turns the freshness that it asks for into a {@code ReadPolicy}, and waits on the {@code ReadBarrier}.
 * {@code StateAudit} exposes the digests that {@code ns verify} compares.
 *
 * <p>The only state is one volatile value in {@code LeadershipWatch}, which replication writes and any thread reads.
 * The upper layers use Raft through these interfaces, so the simulation can replace it.
 */
package io.github.raftns.namesrv.replication.leadership;
