/**
 * This package says which node leads, and defines the calls that nodes make to each other outside Raft. A write reaches
 * the leader in at most one hop.
 *
 * <p>A request reads the current {@code Leadership} from {@code LeadershipWatch}, travels through the
 * {@code Forwarder}, and arrives at the leader's {@code ControllerApi}. A follower's {@code HeartbeatReport} takes the
 * same way. A {@code LivenessQuery} goes from the leader to each member's {@code LivenessQueryHandler}.
 *
 * <p>The only state is one volatile value in {@code LeadershipWatch}, which replication writes and any thread reads.
 * The package may depend on {@code command}, {@code metrics} and {@code rpc.model}.
 */
package io.github.raftns.namesrv.leadership;
