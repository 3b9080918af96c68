package io.github.raftns.namesrv.replication.peer;

import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.rpc.RpcClient;

/** Extends JRaft's node options with the client that the process-wide {@link PeerRpcFactory} must give this node. */
public final class PeerNodeOptions extends NodeOptions {
    private final RpcClient client;

    public PeerNodeOptions(RpcClient client) {
        this.client = client;
    }

    RpcClient client() {
        return client;
    }
}
