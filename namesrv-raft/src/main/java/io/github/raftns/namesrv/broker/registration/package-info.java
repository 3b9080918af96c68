/**
 * Handles the requests that brokers send to any node, leader or follower: register, unregister, heartbeat and data
 * version query. It acknowledges locally whatever changes nothing, and submits the rest to the leader.
 *
 * <p>A {@code REGISTER_BROKER} request meets these classes in order:
 *
 * <ol>
 *   <li>{@code RegisterBrokerHandler} answers an unchanged repeat by its fingerprint, unless {@code
 *       LeaseRenewals} requires the leader's confirmation.
 *   <li>{@code BrokerRequestQueues} makes it wait for the broker's earlier requests.
 *   <li>{@code StaleRequestGuard} rejects the request if its sender went away during a pause of this node.
 *   <li>{@code TableOffers} lets a follower leave a new broker's table to the leader.
 *   <li>{@code RegistrationProcessor} parses the body and diffs it against the route view.
 *   <li>{@code RegistrationSubmitter} hands the diff to the {@code WriteSubmitter}, which takes it to the leader.
 *   <li>{@code TopicReconciler} records the report. {@code OmittedTopics} finds the topics that three tables have
 *       omitted, and {@code TopicRemover} removes them.
 *   <li>{@code RegistrationReplies} replies once this node has applied the result.
 * </ol>
 *
 * <p>{@code UnregisterBrokerHandler}, {@code HeartbeatHandler} and {@code QueryDataVersionHandler} handle the other
 * three requests.
 *
 * <p>Handlers start on the connection's event loop, which owns the per-connection state. Parsing and diffing run on
 * worker threads. Caches and queues are shared between those threads and are thread-safe; none of them is replicated or
 * stored. See docs/design/write-path.md.
 */
package io.github.raftns.namesrv.broker.registration;
