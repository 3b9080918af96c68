package io.github.raftns.namesrv.replication.peer;

/** Carries a node's report, or a command of the operator that another node must carry out. */
final class LifecycleRequest extends PeerRequest {
    private static final long serialVersionUID = 1L;

    /** For Hessian alone, which fills the fields. */
    private LifecycleRequest() {}

    /** Names no history, since nodes of different histories must hear of each other. */
    LifecycleRequest(byte[] content) {
        super("", content);
    }
}
