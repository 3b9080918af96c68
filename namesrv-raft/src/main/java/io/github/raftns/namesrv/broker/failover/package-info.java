/**
 * Elects the masters of brokers in controller mode. {@code FailoverService} runs on every node: it takes the heartbeats
 * and passes requests to the leader. There {@code GroupObserver} gathers the {@code GroupFacts}, {@code FailoverLeader}
 * stores what the rules decide, and {@code MasterWatch} starts the changes that are due without a request.
 * {@code RequestRules}, {@code ElectionRules}, {@code MasterFailure}, {@code HoldRules} and {@code AdoptionRules} are
 * pure functions of those facts.
 *
 * <p>The failover thread owns all state but {@code ControllerHeartbeats} and {@code StartingReplicas}, which have
 * locks.
 */
package io.github.raftns.namesrv.broker.failover;
