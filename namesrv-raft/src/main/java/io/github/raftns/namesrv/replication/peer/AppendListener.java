package io.github.raftns.namesrv.replication.peer;

import com.alipay.sofa.jraft.ReplicatorGroup;
import com.alipay.sofa.jraft.util.Endpoint;

/** Learns from JRaft's RPC client how replication proceeds. Called on JRaft's threads; must not block. */
public interface AppendListener {
    /** Passes the node's replicators, once, while the node starts. */
    void started(ReplicatorGroup group);

    /** Called before a request with log entries is sent. Returns what to run if the peer answers it. */
    Runnable appendSent(Endpoint peer);

    /** Called after JRaft has processed the reply to a request that carried log entries. */
    void appendAnswered();
}
