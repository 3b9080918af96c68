package io.github.raftns.namesrv.replication.peer;

import com.alipay.sofa.jraft.rpc.Connection;
import com.alipay.sofa.jraft.rpc.RpcContext;
import com.alipay.sofa.jraft.rpc.RpcProcessor;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.impl.core.AppendEntriesRequestProcessor;
import java.util.concurrent.Executor;

/**
 * Runs JRaft's processor of appends and heartbeats on one thread of this node, with an instance for each connection.
 *
 * <p>JRaft would use a thread for each leader. When a connection closes, JRaft waits 15 s for that thread to end while
 * it holds a lock that the thread needs for its queued requests, and the node hears no leader meanwhile. With this
 * class, those threads get no requests, and a processor is simply dropped with its connection. JRaft's processor still
 * sends the replies in order, which keeps a leader from resending entries endlessly to a node whose disk hangs.
 */
final class AppendProcessor implements RpcProcessor<AppendEntriesRequest> {
    private static final String ATTRIBUTE = AppendProcessor.class.getName();

    private final Executor worker;

    /** @param worker one thread, because the node rejects entries that overtake earlier ones */
    AppendProcessor(Executor worker) {
        this.worker = worker;
    }

    @Override
    public String interest() {
        return AppendEntriesRequest.class.getName();
    }

    @Override
    public Executor executor() {
        return worker;
    }

    @Override
    public void handleRequest(RpcContext call, AppendEntriesRequest request) {
        Connection connection = call.getConnection();
        if (connection.getAttribute(ATTRIBUTE) == null) {
            connection.setAttribute(ATTRIBUTE, new AppendEntriesRequestProcessor(worker));
        }
        ((AppendEntriesRequestProcessor) connection.getAttribute(ATTRIBUTE)).handleRequest(call, request);
    }
}
