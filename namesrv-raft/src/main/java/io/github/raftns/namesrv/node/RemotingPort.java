package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.node.NodeAssembly.Port;
import io.github.raftns.rpc.server.RpcServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens and closes the port on which a node serves brokers and clients, and with it the controller and outer ports.
 * The port opens at most once, and never after
 * it has been closed. Thread-safe; the socket is bound on a worker thread.
 */
final class RemotingPort {
    private static final Logger LOG = LoggerFactory.getLogger(NameServerNode.class); // where operators find the events
    private static final Duration DRAIN_MAX = Duration.ofSeconds(5);

    private final NodeAssembly parts;
    private final NameServerNode.FatalErrorHandler fatal;
    private final CompletableFuture<Void> opened = new CompletableFuture<>();
    private final Object lock = new Object();
    private final Map<Port, RpcServer> servers; // written under lock
    private volatile boolean closed; // written under lock

    RemotingPort(NodeAssembly parts, NameServerNode.FatalErrorHandler fatal) {
        this.parts = parts;
        this.fatal = fatal;
        this.servers = parts.servers;
    }

    /** Completes when the port is open, or exceptionally when it is closed first. */
    CompletableFuture<Void> opened() {
        return opened;
    }

    boolean hasOpened() {
        return opened.isDone() && !opened.isCompletedExceptionally();
    }

    boolean isClosed() {
        return closed;
    }

    /** Opens the port once {@code event} completes, and logs {@code reason}. A failure is fatal to the node. */
    void openAfter(CompletionStage<Void> event, String reason) {
        event.thenRunAsync(() -> open(reason), parts.workers).exceptionally(failure -> {
            if (!closed) {
                fatal.fault("the remoting port cannot be opened: " + failure, failure);
            }
            return null;
        });
    }

    private void open(String reason) {
        try {
            if (!listen(reason)) {
                return;
            }
        } catch (IOException taken) {
            // Reported outside the lock, which the thread that closes the node needs.
            fatal.fault(
                    "listenPort" + (parts.config.failover().isOn() ? " or raft.controllerPort" : "")
                            + (parts.config.outer().isOn() ? " or raft.outerPort" : "") + ": " + taken.getMessage(),
                    taken);
            return;
        }
        opened.complete(null);
        if (parts.context.options().warmUp()) {
            WarmUp.start(parts);
        }
    }

    /** Returns false when the port is already open or has been closed. */
    private boolean listen(String reason) throws IOException {
        synchronized (lock) {
            if (closed || !servers.isEmpty()) {
                return false;
            }
            InetSocketAddress address = new InetSocketAddress(
                    parts.config.bindAddress(), parts.config.self().remoting().port());
            servers.put(Port.MAIN, parts.bindServer(address, parts.metrics, parts.security.access, parts.takeover));
            if (parts.config.failover().isOn()) {
                servers.put(
                        Port.CONTROLLER,
                        parts.bindController(parts.config.failover().port()));
            }
            if (parts.config.outer().isOn()) {
                servers.put(Port.OUTER, parts.bindOuter());
            }
            parts.core.portsOpened();
            LOG.info(
                    "event=serving node={} address={} index={} reason=\"{}\"",
                    parts.config.self().id(),
                    address,
                    parts.views.view().at().index(),
                    reason);
            return true;
        }
    }

    /**
     * Closes the ports for good, and passes the servers of the open ones to {@code closeServers}.
     *
     * @return false when it had been closed before
     */
    boolean close(Consumer<List<RpcServer>> closeServers) {
        List<RpcServer> open;
        synchronized (lock) {
            if (closed) {
                return false;
            }
            closed = true;
            open = List.copyOf(servers.values());
        }
        opened.completeExceptionally(new IllegalStateException("the node is closed"));
        closeServers.accept(open);
        return true;
    }

    /**
     * Stops accepting, gives pending requests a few seconds to be answered, and closes all connections.
     *
     * <p>A port can take a second to close, so all close together. Otherwise, when a whole site shuts down, the node
     * could miss a slave's unregistration but still get its heartbeats, and would elect it as the new master.
     */
    static void drainAndClose(List<RpcServer> servers) {
        try {
            CompletableFuture.allOf(servers.stream()
                            .map(server -> server.closeGracefully(DRAIN_MAX))
                            .toArray(CompletableFuture<?>[]::new))
                    .get(DRAIN_MAX.toMillis() * 2, TimeUnit.MILLISECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException stuck) {
            LOG.warn("connections did not close in time", stuck);
        }
        servers.forEach(RpcServer::close);
    }
}
