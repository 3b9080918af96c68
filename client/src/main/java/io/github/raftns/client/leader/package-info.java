/** Holds {@link io.github.raftns.client.leader.AddressSource}, the released interface that tells the client where to look for nodes. */
package io.github.raftns.client.leader;
