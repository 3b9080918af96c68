package io.github.raftns.namesrv.replication.peer;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowResponse;
import com.google.protobuf.Message;

/**
 * Delivers a {@code TimeoutNow} request, as in a leadership transfer, to the local node. It is JRaft's only public way
 * to start an election without a pre-vote, and only a follower that is a voter acts on it.
 */
public final class TimeoutNow {
    private TimeoutNow() {}

    public static void deliverTo(NodeImpl node) {
        // The request must name the current term, which JRaft tells when it refuses another.
        if (deliver(node, 0) instanceof TimeoutNowResponse refusal) {
            deliver(node, refusal.getTerm());
        }
    }

    /** Returns JRaft's refusal, or null if it has accepted the request. */
    private static Message deliver(NodeImpl node, long term) {
        String self = node.getNodeId().getPeerId().toString();
        TimeoutNowRequest request = TimeoutNowRequest.newBuilder()
                .setGroupId(node.getGroupId())
                .setServerId(self)
                .setPeerId(self)
                .setTerm(term)
                .build();
        return node.handleTimeoutNowRequest(request, new RpcRequestClosure(null) {
            @Override
            public void sendResponse(Message accepted) {
                // The request came from this node, so nobody waits for a response.
            }
        });
    }
}
