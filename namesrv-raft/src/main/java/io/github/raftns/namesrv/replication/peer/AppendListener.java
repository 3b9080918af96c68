package io.github.raftns.namesrv.replication.peer;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.util.Endpoint;

/** Learns from JRaft's RPC client how replication proceeds. Called on JRaft's threads; must not block. */
public interface AppendListener {
    /** For a client that does not replicate. */
    AppendListener NONE = new AppendListener() {};

    /** Passes the node's replicators, once, while the node starts. */
    default void started(ReplicatorGroup group) {}

    /** Called before a request with log entries is sent. Returns what to run if the peer answers it. */
    default Runnable appendSent(Endpoint peer) {
        return () -> {};
    }

    /** Called after JRaft has processed the reply to a request that carried log entries. */
    default void appendAnswered() {}
}
