package io.github.raftns.rpc.transport;

import io.netty.channel.Channel;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;

/** Tells connections from this host from those of other hosts. A forwarder looks local, so this grants no rights. */
public final class LocalSockets {
    private LocalSockets() {}

    /**
     * Returns whether the connection comes from 127.0.0.1 or from the address that it leads to. A service mesh's
     * sidecar does not.
     */
    public static boolean isLocal(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress source
                && channel.localAddress() instanceof InetSocketAddress destination
                && (source.getAddress().equals(NetUtil.LOCALHOST4)
                        || source.getAddress().equals(destination.getAddress()));
    }
}
