package io.github.raftns.namesrv.replication.peer;

import com.alipay.remoting.Connection;
import com.alipay.remoting.ConnectionPool;
import com.alipay.remoting.DefaultConnectionManager;
import com.alipay.remoting.util.FutureTaskUtil;
import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.error.InvokeTimeoutException;
import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcClient;
import com.alipay.sofa.jraft.util.Endpoint;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this node's requests to its peers through bolt's client, subject to the node's {@link LinkFilter}. Over a cut
 * link nothing is sent and no answer arrives. Any thread.
 */
final class PeerClient implements RpcClient {
    private static final Logger LOG = LoggerFactory.getLogger(PeerClient.class);

    private final BoltRpcClient bolt;
    private final LinkFilter links;

    PeerClient(BoltRpcClient bolt, LinkFilter links) {
        this.bolt = bolt;
        this.links = links;
    }

    @Override
    public boolean init(RpcOptions options) {
        return bolt.init(options);
    }

    @Override
    public void shutdown() {
        bolt.shutdown();
    }

    @Override
    public boolean checkConnection(Endpoint peer) {
        return checkConnection(peer, false);
    }

    @Override
    public boolean checkConnection(Endpoint peer, boolean createIfAbsent) {
        if (!open(peer)) {
            return false;
        }
        forgetDeadPool(peer);
        return bolt.checkConnection(peer, createIfAbsent);
    }

    /**
     * A connection that ends while bolt 1.6.12 is still making it is put into the peer's pool afterwards, and as long
     * as there is a pool nobody dials: for ten minutes, until it expires. Whoever needs a peer checks first.
     */
    private void forgetDeadPool(Endpoint peer) {
        var pools = ((DefaultConnectionManager) bolt.getRpcClient().getConnectionManager()).getConnPools();
        var making = pools.get(peer.toString());
        ConnectionPool pool =
                making != null && making.isDone() ? FutureTaskUtil.getFutureTaskResult(making, LOG) : null;
        if (pool != null && pool.isAsyncCreationDone() && pool.getAll().stream().noneMatch(Connection::isFine)) {
            pools.remove(peer.toString(), making); // not one that has taken its place meanwhile
        }
    }

    @Override
    public void closeConnection(Endpoint peer) {
        bolt.closeConnection(peer);
    }

    @Override
    public void registerConnectEventListener(ReplicatorGroup replicators) {
        bolt.registerConnectEventListener(replicators);
    }

    @Override
    public Object invokeSync(Endpoint peer, Object request, InvokeContext context, long timeoutMs)
            throws InterruptedException, RemotingException {
        if (!open(peer)) {
            throw cut(peer);
        }
        Object answer = bolt.invokeSync(peer, request, context, timeoutMs);
        if (!open(peer)) {
            throw cut(peer);
        }
        if (answer instanceof Throwable failure) {
            throw new RemotingException(failure);
        }
        return answer;
    }

    @Override
    public void invokeAsync(
            Endpoint peer, Object request, InvokeContext context, InvokeCallback callback, long timeoutMs)
            throws InterruptedException, RemotingException {
        if (!open(peer)) {
            throw cut(peer);
        }
        bolt.invokeAsync(peer, request, context, new LinkedCallback(peer, callback), timeoutMs);
    }

    private boolean open(Endpoint peer) {
        return links.open(peer.toString());
    }

    private static InvokeTimeoutException cut(Endpoint peer) {
        return new InvokeTimeoutException("no link to " + peer);
    }

    /** Loses an answer that arrives over a link cut meanwhile; an answer that is none is a failure. */
    private final class LinkedCallback implements InvokeCallback {
        private final Endpoint peer;
        private final InvokeCallback callback;

        LinkedCallback(Endpoint peer, InvokeCallback callback) {
            this.peer = peer;
            this.callback = callback;
        }

        @Override
        public void complete(Object result, Throwable failure) {
            if (failure == null && !open(peer)) {
                callback.complete(null, cut(peer));
            } else if (result instanceof Throwable refused) {
                callback.complete(null, refused);
            } else {
                callback.complete(result, failure);
            }
        }

        @Override
        public Executor executor() {
            return callback.executor();
        }
    }
}
