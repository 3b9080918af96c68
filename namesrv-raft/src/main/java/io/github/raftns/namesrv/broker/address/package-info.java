/**
 * Knows which broker is at an address now. Addresses move between brokers, as those of containers do, and a broker
 * checks neither whose log it copies nor whose notice it obeys. So a stored address is given to a broker, or sent a
 * notice, only if the broker of that row has been heard from it.
 *
 * <p>Both ports record their brokers' requests in {@code BrokerContacts}, and {@code AddressVerifier} compares it with
 * the rows. Both are thread-safe. {@code BoundedMap} limits the memory of this and of similar records.
 */
package io.github.raftns.namesrv.broker.address;
