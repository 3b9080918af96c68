package io.github.raftns.bench.lab.node;

import com.alipay.sofa.jraft.error.RemotingException;
import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.ProtobufMsgFactory;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.TimeoutNowResponse;
import com.alipay.sofa.jraft.util.Endpoint;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;

/**
 * Makes a node start an election at once, with the message that a leader sends when it transfers leadership. (JRaft's
 * command service, which would ask the leader to do so, is closed on our nodes.) The leader goes on until it learns of
 * the new term. Owned by the test thread.
 */
public final class LeadershipTransfer implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 5_000;

    static {
        // without it the client knows no way to write JRaft's messages
        ProtobufMsgFactory.load();
    }

    private final RpcClient client = RpcFactoryHelper.rpcFactory().createRpcClient();
    private final String group;

    public LeadershipTransfer(RaftnsCluster cluster) {
        if (!client.init(new RpcOptions())) {
            throw new IllegalStateException("JRaft's client did not start");
        }
        this.group = "raftns-" + cluster.nodes().get(0).clusterId();
    }

    /** Returns once the node has agreed to start the election; it need not lead yet. */
    public void from(RaftnsNode leader, RaftnsNode node) throws InterruptedException {
        TimeoutNowRequest request = TimeoutNowRequest.newBuilder()
                .setGroupId(group)
                .setServerId(leader.raftAddress().toString())
                .setPeerId(node.raftAddress().toString())
                .setTerm(leader.events().term())
                .build();
        Endpoint raftPort =
                new Endpoint(node.raftAddress().host(), node.raftAddress().port());
        try {
            Object answer = client.invokeSync(raftPort, request, TIMEOUT_MILLIS);
            if (!(answer instanceof TimeoutNowResponse taken) || !taken.getSuccess()) {
                throw new IllegalStateException("node " + node.id() + " refused to start an election: " + answer);
            }
        } catch (RemotingException failure) {
            throw new IllegalStateException(
                    "node " + node.id() + " did not get the request to start an election", failure);
        }
    }

    @Override
    public void close() {
        client.shutdown();
    }
}
