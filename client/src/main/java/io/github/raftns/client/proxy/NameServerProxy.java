package io.github.raftns.client.proxy;

import io.github.raftns.client.call.Caller;
import io.github.raftns.rpc.server.RpcServer;
import io.github.raftns.rpc.server.ServerLimits;
import io.github.raftns.rpc.time.MonotonicClock;
import io.github.raftns.rpc.transport.EventLoops;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Listens for stock RocketMQ clients and answers them through the native client; see
 * {@code NameServerClient.serveStockClients}. Any thread.
 */
public final class NameServerProxy implements AutoCloseable {
    private static final long LAST_ROUTES_BYTES_MAX = 32L << 20;

    /** How long closing waits, beyond the timeout of a request, for the last responses to be written. */
    private static final Duration FLUSH_TIME = Duration.ofSeconds(1);

    private final List<RpcServer> servers;
    private final LastRoutes lastRoutes;
    private final Duration drainMax;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    private NameServerProxy(List<RpcServer> servers, LastRoutes lastRoutes, Duration drainMax) {
        this.servers = List.copyOf(servers);
        this.lastRoutes = lastRoutes;
        this.drainMax = drainMax;
    }

    /**
     * Holds the client's components that a proxy uses and does not close.
     *
     * @param changes applies a repeated change once
     * @param timeout for each answer
     */
    public record Ports(Caller calls, Caller changes, MonotonicClock clock, EventLoops loops, Duration timeout) {}

    /**
     * @param addresses at least one
     * @throws IOException when one of them cannot be bound; then it listens on none
     */
    public static NameServerProxy start(List<InetSocketAddress> addresses, Ports ports) throws IOException {
        LastRoutes lastRoutes = new LastRoutes(ports.clock(), LAST_ROUTES_BYTES_MAX);
        Relay relay = new Relay(ports.calls(), ports.changes(), lastRoutes, ports.timeout());
        Duration drainMax = ports.timeout().plus(FLUSH_TIME);
        ServerLimits limits = ServerLimits.defaults()
                .withDrainMax(drainMax)
                .withUnreadBytesMax(Runtime.getRuntime().maxMemory() / 4 / addresses.size());
        List<RpcServer> servers = new ArrayList<>();
        try {
            for (InetSocketAddress address : addresses) {
                servers.add(RpcServer.bind(address, relay, limits, ports.loops()));
            }
        } catch (IOException taken) {
            servers.forEach(RpcServer::close);
            throw taken;
        }
        return new NameServerProxy(servers, lastRoutes, drainMax);
    }

    /** The port it listens on, of the first address. */
    public int port() {
        return servers.get(0).port();
    }

    /** Clears the cached routes, because another cluster has replaced this one. */
    public void forget() {
        lastRoutes.clear();
    }

    /** Runs the task once this proxy was closed, at once if it was already. */
    @SuppressWarnings("FutureReturnValueIgnored") // nothing depends on the task's outcome
    public void onEnd(Runnable task) {
        ended.thenRun(task);
    }

    /**
     * Stops listening, answers pending requests and closes the connections. It blocks: never call it on the event loop.
     */
    @Override
    public void close() {
        CompletableFuture.allOf(servers.stream()
                        .map(server -> server.closeGracefully(drainMax))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
        ended.complete(null);
    }
}
