/**
 * Holds {@link io.github.raftns.client.leader.AddressSource}, the public interface that tells the client where to look
 * for nodes. The package has no state; {@code client.cluster} polls the source from any thread.
 */
package io.github.raftns.client.leader;
