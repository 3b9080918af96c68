package io.github.raftns.namesrv.replication.peer;

import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RpcClient;
import com.alipay.sofa.jraft.rpc.impl.BoltRaftRpcFactory;
import com.alipay.sofa.jraft.util.SPI;

/**
 * Gives each JRaft node the RPC client of its {@link PeerNodeOptions}, and puts {@link EnvelopeSerializer} in place of
 * Hessian. JRaft finds it as a service and makes the one instance of the process, which is why it is public; it has no
 * state.
 */
@SPI(priority = 10)
public final class PeerRpcFactory extends BoltRaftRpcFactory {
    static {
        EnvelopeSerializer.install();
    }

    @Override
    public ConfigHelper<RpcClient> defaultJRaftClientConfigHelper(RpcOptions options) {
        return options instanceof PeerNodeOptions node ? new ClientOf(node) : null;
    }

    @Override
    public RpcClient createRpcClient(ConfigHelper<RpcClient> helper) {
        return helper instanceof ClientOf owner ? owner.node().client() : super.createRpcClient(helper);
    }

    /** Tells {@link #createRpcClient} whose client it returns. */
    private record ClientOf(PeerNodeOptions node) implements ConfigHelper<RpcClient> {
        @Override
        public void config(RpcClient client) {}
    }
}
