/**
 * Knows which broker is at an address now. Addresses move between brokers, as those of containers do, and a broker
 * checks neither that its master nor that a notice belongs to its own group. So a node gives a stored address to a
 * broker, or sends a notice there, only if the broker that is stored with that address has been heard from it.
 *
 * <p>The remoting port and the controller port record requests in {@code BrokerContacts}, which {@code AddressVerifier}
 * compares with the route table. Both classes are thread-safe. {@code BoundedMap} limits the memory of such records.
 */
package io.github.raftns.namesrv.broker.address;
