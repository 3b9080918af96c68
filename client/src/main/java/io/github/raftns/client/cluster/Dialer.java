package io.github.raftns.client.cluster;

import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcException;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Opens connections to nodes. Tests replace it with an in-memory network. Calls return at once, on any thread. */
@FunctionalInterface
@SuppressWarnings("FutureReturnValueIgnored") // outcomes go to futures that others hold
public interface Dialer {
    /** Fails with {@link RpcException} when there is no connection within the timeout. */
    CompletableFuture<Transport> dial(HostPort address, Duration timeout);

    /** Returns a TCP dialer that tries all addresses of a host name. The caller must still close {@code rpc}. */
    static Dialer over(RpcClient rpc) {
        return (address, timeout) -> {
            CompletableFuture<Transport> dialled = new CompletableFuture<>();
            rpc.connect(address, timeout).whenComplete((connection, problem) -> {
                if (problem == null) {
                    dialled.complete(new TcpTransport(connection));
                } else {
                    dialled.completeExceptionally(problem);
                }
            });
            return dialled;
        };
    }
}
