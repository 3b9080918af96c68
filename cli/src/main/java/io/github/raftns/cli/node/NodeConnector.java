package io.github.raftns.cli.node;

import io.github.raftns.rpc.auth.AdminToken;
import io.github.raftns.rpc.auth.Credentials;
import io.github.raftns.rpc.client.ClientLimits;
import io.github.raftns.rpc.client.ClientSecurity;
import io.github.raftns.rpc.client.ConnectionCache;
import io.github.raftns.rpc.client.RpcClient;
import io.github.raftns.rpc.client.RpcConnection;
import io.github.raftns.rpc.client.WebClient;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.tls.ClientTls;
import io.github.raftns.rpc.transport.EventLoops;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;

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

    /** Opens an uncached connection, or fails within the timeout. */
    public NodeConnection connect(HostPort address) throws CallFailed {
        return whenConnected(address, rpc.connect(address, timeout));
    }

    /** Makes a call over the cached connection to a node. After a failure, the next call connects again. */
    public <T> T call(HostPort address, NodeConnection.Call<T> request) throws CallFailed {
        ConnectionCache.Entry entry = connections.acquire(address, timeout);
        try {
            return request.sendTo(whenConnected(address, entry.connection().toCompletableFuture()));
        } catch (CallFailed failed) {
            entry.evict();
            throw failed;
        } finally {
            entry.release();
        }
    }

    /** Does the same as {@link #call}, but returns a failure as part of the answer. */
    public <T> Answer<T> ask(HostPort address, NodeConnection.Call<T> request) {
        try {
            return new Answer<>(address, call(address, request), null);
        } catch (CallFailed failed) {
            return new Answer<>(address, null, failed);
        }
    }

    private NodeConnection whenConnected(HostPort address, Future<RpcConnection> attempt) throws CallFailed {
        return new NodeConnection(
                address, CallFailed.await(attempt, timeout), timeout, encrypted, this::tokenSignature);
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
