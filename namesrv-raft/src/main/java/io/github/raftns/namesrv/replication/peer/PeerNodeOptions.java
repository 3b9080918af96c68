package io.github.raftns.namesrv.replication.peer;

import com.alipay.sofa.jraft.option.NodeOptions;

/**
 * Extends JRaft's node options with what the process-wide {@link PeerRpcFactory} must know about this node. Written
 * once, before the node starts.
 */
public final class PeerNodeOptions extends NodeOptions {
    private final LinkFilter links;
    private final int frameBytesMax;

    public PeerNodeOptions(LinkFilter links, int frameBytesMax) {
        this.links = links;
        this.frameBytesMax = frameBytesMax;
    }

    LinkFilter links() {
        return links;
    }

    int frameBytesMax() {
        return frameBytesMax;
    }
}
