/**
 * Elects the masters of brokers in controller mode. {@code FailoverService} runs on every node: it keeps the heartbeats
 * and passes requests to the leader. There {@code FailoverLeader} gathers the {@code GroupFacts} and stores what the
 * rules decide, and {@code MasterWatch} starts the changes that nobody asks for. {@code RequestRules}, {@code
 * ElectionRules} and {@code AdoptionRules} are pure functions of those facts.
 *
 * <p>The failover thread owns all state but the {@code HeartbeatTable}, which has a lock.
 */
package io.github.raftns.namesrv.broker.failover;
