package io.github.raftns.client.node;

import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.ClientSecurity;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.tls.ClientTls;
import io.github.raftns.rpc.transport.EventLoops;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Connects to nodes; owns the connections and the threads under them. It knows no cluster: which node to ask, and which
 * next when one fails, is its caller's choice. Any thread.
 */
public final class NodeConnector implements AutoCloseable {
    private static final int IO_THREADS = 1;

    private final EventLoops loops = EventLoops.start("raftns-client", IO_THREADS);
    private final SystemTime time = new SystemTime("raftns-client-timer");
    private final RpcClient rpc;
    private final Duration timeout;
    private final boolean encrypted;

    /** @param timeout for connecting, and for each request on a connection */
    public NodeConnector(Duration timeout) {
        this(timeout, Optional.empty(), Optional.empty());
    }

    /** Does the same with TLS, a key that signs every request, or both. */
    public NodeConnector(Duration timeout, Optional<ClientTls> tls, Optional<Credentials> credentials) {
        this.timeout = timeout;
        this.encrypted = tls.isPresent();
        rpc = new RpcClient(loops, time, ClientLimits.defaults(), ClientSecurity.of(tls, credentials, time));
        rpc.warmUp();
    }

    /** The future ends within the timeout; one that fails does so with {@link CallFailed}. */
    public CompletableFuture<NodeConnection> connect(HostPort address) {
        return rpc.connect(address, timeout)
                .thenApply(connection -> new NodeConnection(address, connection, timeout, encrypted))
                .exceptionallyCompose(fault -> CompletableFuture.failedFuture(CallFailed.of(fault, timeout)));
    }

    /** The time of day, in milliseconds since 1970, to tell how old is what a node dates. */
    public long wallMillis() {
        return time.millis();
    }

    /** A monotonic time in nanoseconds, for deadlines. */
    public long nanoTime() {
        return time.nanoTime();
    }

    /** Closes every connection, what is unanswered fails, and ends the threads. Not on an event loop. */
    @Override
    public void close() {
        rpc.close();
        loops.close();
        time.close();
    }
}
