package io.github.raftns.namesrv.replication;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.InvokeCallback;
import com.alipay.sofa.jraft.rpc.InvokeContext;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.util.Endpoint;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** A client that blocks whoever speaks to one peer, as bolt may while it connects, and gives the others one answer. */
public final class StuckClient implements RpcClient {
    private final Endpoint dead;
    private final Object answer;
    private final CountDownLatch end = new CountDownLatch(1);
    private final AtomicInteger stuck = new AtomicInteger();
    private final AtomicInteger sent = new AtomicInteger();
    private volatile boolean opened;

    public StuckClient(Endpoint dead, Object answer) {
        this.dead = dead;
        this.answer = answer;
    }

    /** From now on the peer can be reached, also by those who wait. */
    public void open() {
        opened = true;
        end.countDown();
    }

    /** Messages that were sent, to whomever. */
    public int sent() {
        return sent.get();
    }

    /** Callers that are being blocked. */
    public int stuck() {
        return stuck.get();
    }

    @Override
    public boolean checkConnection(Endpoint peer) {
        return checkConnection(peer, false);
    }

    @Override
    public boolean checkConnection(Endpoint peer, boolean createIfAbsent) {
        if (!peer.equals(dead)) {
            return true;
        }
        stuck.incrementAndGet();
        try {
            end.await();
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } finally {
            stuck.decrementAndGet();
        }
        return opened;
    }

    @Override
    public void invokeAsync(
            Endpoint peer, Object request, InvokeContext context, InvokeCallback callback, long timeoutMs) {
        sent.incrementAndGet();
        callback.executor().execute(() -> callback.complete(answer, null));
    }

    @Override
    public Object invokeSync(Endpoint peer, Object request, InvokeContext context, long timeoutMs) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void closeConnection(Endpoint peer) {}

    @Override
    public void registerConnectEventListener(ReplicatorGroup replicators) {}

    @Override
    public boolean init(RpcOptions options) {
        return true;
    }

    @Override
    public void shutdown() {
        end.countDown();
    }
}
