package io.github.raftns.namesrv.replication.peer;

import com.alipay.remoting.Connection;
import com.alipay.remoting.ConnectionPool;
import com.alipay.remoting.DefaultConnectionManager;
import com.alipay.remoting.LifeCycleException;
import com.alipay.remoting.util.FutureTaskUtil;
import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcClient;
import com.alipay.sofa.jraft.util.Endpoint;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this node's requests to its peers through bolt's client. JRaft sends while it holds its lock for an election,
 * so this class never waits for DNS or a connection: without them a call fails at once, and a dial begins in the
 * background. Over a link that the {@link LinkFilter} has cut, nothing is sent and no answer arrives. Any thread.
 *
 * <p>It removes a dead connection pool through bolt's internals, because bolt's own close call would also abort a dial
 * and switch reconnecting off.
 */
final class PeerClient {
    private static final Logger LOG = LoggerFactory.getLogger(PeerClient.class);

    private final BoltRpcClient bolt;
    private final Function<Endpoint, Optional<HostPort>> addresses;
    private final AddressResolver resolver;
    private final LinkFilter links;

    /** @param addresses gives the Raft address for an endpoint, which may be the name of a peer */
    PeerClient(
            com.alipay.remoting.rpc.RpcClient client,
            Function<Endpoint, Optional<HostPort>> addresses,
            AddressResolver resolver,
            LinkFilter links) {
        this.bolt = new BoltRpcClient(client);
        this.addresses = addresses;
        this.resolver = resolver;
        this.links = links;
    }

    /** Bolt must not redial by itself, as it would go on dialling an address that a peer has left. */
    boolean start() {
        RpcOptions own = new RpcOptions();
        own.setEnableBoltReconnect(false);
        boolean started = bolt.init(own);
        BoltThreads.configure();
        return started;
    }

    void shutdown() {
        bolt.shutdown();
    }

    boolean checkConnection(Endpoint peer, boolean createIfAbsent) {
        return connection(peer, createIfAbsent).isPresent();
    }

    private Optional<Endpoint> connection(Endpoint peer, boolean dial) {
        return address(peer).flatMap(resolver::now).filter(socket -> {
            forgetDeadPool(socket);
            try {
                return !isDialling(socket) && bolt.checkConnection(socket, dial);
            } catch (LifeCycleException shutDown) {
                return false;
            } catch (OutOfMemoryError noThread) {
                // Otherwise bolt would consider the dial in progress for ever, and never dial again.
                connections().getConnPools().remove(socket.toString());
                LOG.debug("no thread could be started to dial {}", socket, noThread);
                return false;
            }
        });
    }

    /** Bolt makes a check wait for a dial that another thread has begun. */
    private boolean isDialling(Endpoint socket) {
        var making = connections().getConnPools().get(socket.toString());
        return making != null && !making.isDone();
    }

    private DefaultConnectionManager connections() {
        return (DefaultConnectionManager) bolt.getRpcClient().getConnectionManager();
    }

    /** Dials on the calling thread, unlike all other methods, so that a refused connection is known at once. */
    boolean dial(Endpoint peer, Duration timeout) {
        Optional<Endpoint> socket =
                address(peer).flatMap(found -> resolver.soon(found).join());
        try {
            if (socket.isPresent()) {
                forgetDeadPool(socket.get());
                bolt.getRpcClient().getConnection(socket.get().toString(), (int) timeout.toMillis());
            }
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (com.alipay.remoting.exception.RemotingException | LifeCycleException unreachable) {
            LOG.debug("no connection to {}", peer, unreachable);
        }
        return checkConnection(peer, false);
    }

    private Optional<HostPort> address(Endpoint peer) {
        return addresses.apply(peer).filter(address -> links.open(address.toString()));
    }

    /**
     * Removes a pool that holds only dead connections; call it before each use of a peer. Bolt 1.6.12 pools a
     * connection even if it closed while being set up, and then does not dial again until the pool expires after ten
     * minutes.
     */
    private void forgetDeadPool(Endpoint socket) {
        var pools = connections().getConnPools();
        var making = pools.get(socket.toString());
        ConnectionPool pool =
                making != null && making.isDone() ? FutureTaskUtil.getFutureTaskResult(making, LOG) : null;
        if (pool != null && pool.isAsyncCreationDone() && pool.getAll().stream().noneMatch(Connection::isFine)) {
            pools.remove(socket.toString(), making); // not one that has taken its place meanwhile
        }
    }

    void closeConnection(Endpoint peer) {
        addresses.apply(peer).flatMap(resolver::now).ifPresent(bolt::closeConnection);
    }

    /** Returns whether TCP is retransmitting unacknowledged data to this peer. Always false except on Linux. */
    boolean isRetransmitting(Endpoint peer) {
        return connection(peer, false)
                .map(socket -> connections().get(socket.toString()))
                .filter(connection -> DialledConnections.isRetransmitting(connection.getChannel()))
                .isPresent();
    }

    Object invokeSync(Endpoint peer, Object request, InvokeContext context, long timeoutMs)
            throws InterruptedException, RemotingException {
        Endpoint socket = connection(peer, true).orElseThrow(() -> notConnected(peer));
        Object answer = bolt.invokeSync(socket, request, context, timeoutMs);
        if (address(peer).isEmpty()) {
            throw notConnected(peer);
        }
        if (answer instanceof Throwable failure) {
            throw new RemotingException(failure);
        }
        return answer;
    }

    void invokeAsync(Endpoint peer, Object request, InvokeContext context, InvokeCallback callback, long timeoutMs)
            throws InterruptedException, RemotingException {
        Endpoint socket = connection(peer, true).orElseThrow(() -> notConnected(peer));
        bolt.invokeAsync(socket, request, context, new LinkedCallback(peer, callback), timeoutMs);
    }

    private static InvokeTimeoutException notConnected(Endpoint peer) {
        return new InvokeTimeoutException("no connection to " + peer);
    }

    /** Fails the call if the link was cut before the reply arrived, or if the reply is an error. */
    private final class LinkedCallback implements InvokeCallback {
        private final Endpoint peer;
        private final InvokeCallback callback;

        LinkedCallback(Endpoint peer, InvokeCallback callback) {
            this.peer = peer;
            this.callback = callback;
        }

        @Override
        public void complete(Object result, Throwable failure) {
            if (failure == null && address(peer).isEmpty()) {
                callback.complete(null, notConnected(peer));
            } else if (result instanceof Throwable refused) {
                callback.complete(null, refused);
            } else {
                callback.complete(result, failure);
            }
        }

        @Override
        public Executor executor() {
            return Objects.requireNonNullElseGet(callback.executor(), BoltThreads::callbackPool);
        }
    }
}
