/**
 * Keeps a broker registered with the cluster, through one registration instead of one for each node.
 * {@code BrokerRegistration} asks {@code RegistrationScheduler} which request is due, {@code BrokerTopics} tracks the
 * unacknowledged topics, {@code BrokerRequests} encodes the request, and {@code StatusNotifier} calls the listener.
 *
 * <p>Each registration guards its state with its own lock, and sends nothing while holding it. The package may use
 * {@code client.api}, {@code client.call}, {@code rpc.codec}, {@code rpc.message}, {@code rpc.model} and
 * {@code rpc.time}.
 */
package io.github.raftns.client.registration;
