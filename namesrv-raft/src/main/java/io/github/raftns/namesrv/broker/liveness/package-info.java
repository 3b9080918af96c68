/**
 * This package decides which registered brokers are alive, and removes or fences those that are not. Heartbeats, leases
 * and probe results stay in memory; only removals, fences and unfences enter the Raft log. See docs/design/liveness.md.
 *
 * <p>A heartbeat meets these classes in this order:
 *
 * <pre>
 * LivenessService              every node: receives heartbeats and disconnects, reports them to the leader
 *   HeartbeatBuffer            the latest heartbeat and disconnect of each broker
 *   ReachabilityTracker        which brokers answer this node's probes
 *   SharedAddresses            the addresses at which an answer may come from another broker
 *   LivenessQueryResponder     answers the leader's queries
 *   BrokerHeartbeatManager     the leader, for one term
 *     TrackedBroker            one broker's Lease, Silence, FailedProbes, Close and AddressUse
 *     ProbeScheduler           probes silent brokers
 *     LivenessRules            the pure function from BrokerFacts to what is due
 *     SelfPreservation         defers evictions when too many are due at once
 *     EvictionCoordinator      queries all members, confirms leadership, proposes
 *     Unfencer                 unfences brokers that are alive again
 *     RenewalConfirmer         tells nodes whether a suspect renewal is valid
 *     FormerProcessQuery       asks all members whether a broker's former process is still connected
 *     TransitionLog            log events and metrics
 * </pre>
 *
 * <p>One timer thread, the liveness thread ({@code owner} in the code), owns the state. Event loops and the threads of
 * the Raft port reach it through thread-safe buffers and tasks.
 */
package io.github.raftns.namesrv.broker.liveness;
