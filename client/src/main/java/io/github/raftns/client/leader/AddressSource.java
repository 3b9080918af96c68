package io.github.raftns.client.leader;

import io.github.raftns.rpc.model.HostPort;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Supplies the addresses at which the client looks for nodes, at the start and when no known node responds. Examples
 * are a fixed list, DNS, and a list served over HTTP. The list need not be complete, since nodes report the other
 * members.
 *
 * <p>A source looks addresses up only when it is called, and needs no cache. The client polls it at the start,
 * periodically, and more often while no node responds. Each poll has a deadline, and the last good result stays in use
 * if a poll fails, hangs, throws or finds nothing.
 */
@FunctionalInterface
public interface AddressSource extends AutoCloseable {
    /**
     * Starts a lookup, and should return at once. While a call blocks, polls fail at their deadline and no further call
     * is made.
     *
     * @return the addresses, in any order. A host may be a name; all its addresses are then tried when it is connected
     *     to. If the future fails, the client keeps the last addresses
     */
    CompletableFuture<List<HostPort>> addresses();

    /** Releases the source's resources. It is called once, when the client is closed. */
    @Override
    default void close() {}

    static AddressSource fixed(List<HostPort> addresses) {
        List<HostPort> all = List.copyOf(addresses);
        return () -> CompletableFuture.completedFuture(all);
    }
}
