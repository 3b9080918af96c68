package io.github.raftns.cli.node;

import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.ClientSecurity;
import io.github.raftns.rpc.client.ConnectionCache;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcException;
import io.github.raftns.rpc.client.WebClient;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.Futures;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.tls.ClientTls;
import io.github.raftns.rpc.transport.EventLoops;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Connects to nodes, and owns the connections and their threads. It has no failover: the caller chooses which node to
 * ask, and which to try after a failure. It is thread-safe.
 */
public final class NodeConnector implements AutoCloseable {
    private static final int IO_THREADS = 1;

    private final EventLoops loops = EventLoops.start("raftns-client", IO_THREADS);
    private final SystemTime time = new SystemTime("raftns-client-timer");
    private final RpcClient rpc;
    private final ConnectionCache connections;
    private final NodeHttp http;
    private final Duration timeout;
    private final boolean encrypted;
    private volatile Optional<AdminToken> token = Optional.empty();

    /**
     * Creates a connector that may use TLS, and a key that signs every request.
     *
     * @param timeout for connecting, and for each request on a connection
     */
    public NodeConnector(Duration timeout, Optional<ClientTls> tls, Optional<Credentials> credentials) {
        this.timeout = timeout;
        this.encrypted = tls.isPresent();
        rpc = new RpcClient(loops, time, ClientLimits.defaults(), ClientSecurity.of(tls, credentials, time));
        connections = new ConnectionCache(rpc, time);
        http = new NodeHttp(
                new WebClient(loops, time, rpc.resolver()), timeout, tls, credentials, this::tokenSignature);
        rpc.warmUp();
    }

    /** Opens an uncached connection, or fails with {@link CallFailed} within the timeout. */
    public CompletableFuture<NodeConnection> connect(HostPort address) {
        return rpc.connect(address, timeout)
                .thenApply(
                        connection -> new NodeConnection(address, connection, timeout, encrypted, this::tokenSignature))
                .exceptionallyCompose(fault -> CompletableFuture.failedFuture(CallFailed.of(fault, timeout)));
    }

    /** Sends a request over the cached connection to a node. Failing to connect is a {@link CallFailed} too. */
    public <T> CompletableFuture<T> call(HostPort address, Function<NodeConnection, CompletableFuture<T>> request) {
        return connections
                .call(
                        address,
                        timeout,
                        connection -> request.apply(
                                new NodeConnection(address, connection, timeout, encrypted, this::tokenSignature)))
                .exceptionallyCompose(fault -> CompletableFuture.failedFuture(
                        Futures.cause(fault) instanceof RpcException ? CallFailed.of(fault, timeout) : fault));
    }

    /** Signs all further requests with the admin token too. */
    public void signWith(AdminToken admin) {
        token = Optional.of(admin);
    }

    private Optional<String> tokenSignature(int code, EncodedBody body) {
        return token.map(admin -> admin.sign(code, body.buffer(), time.millis()));
    }

    /** Signs a request with the admin token, if there is one. */
    interface TokenSigner {
        Optional<String> signature(int code, EncodedBody body);
    }

    public NodeHttp http() {
        return http;
    }

    /** Returns the wall-clock time in milliseconds, to compute the age of a node's timestamps. */
    public long wallMillis() {
        return time.millis();
    }

    /** Returns a monotonic time in nanoseconds, for deadlines. */
    public long nanoTime() {
        return time.nanoTime();
    }

    /** Closes all connections, which fails pending requests, and ends the threads. Never call it on an event loop. */
    @Override
    public void close() {
        rpc.close();
        loops.close();
        time.close();
    }
}
