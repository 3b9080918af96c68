package io.github.raftns.rpc.transport;

import io.netty.channel.Channel;
import io.netty.util.NetUtil;
import java.net.InetSocketAddress;

/** Tells a process of this host from a service mesh's sidecar, which passes other hosts' connections on from 127.0.0.6. */
public final class LocalSockets {
    private LocalSockets() {}

    /** Returns whether the connection is to a loopback address, from the source that the kernel chooses for one. */
    public static boolean isLocal(Channel channel) {
        return channel.remoteAddress() instanceof InetSocketAddress source
                && channel.localAddress() instanceof InetSocketAddress destination
                && destination.getAddress().isLoopbackAddress()
                && (source.getAddress().equals(NetUtil.LOCALHOST4)
                        || source.getAddress().equals(destination.getAddress()));
    }
}
