package io.github.raftns.namesrv.replication.peer;

/** Carries the response to a {@link LifecycleRequest}. */
final class LifecycleReply extends PeerReply {
    private static final long serialVersionUID = 1L;

    /** For Hessian alone, which fills the fields. */
    private LifecycleReply() {}

    LifecycleReply(String refusal, byte[] content) {
        super(refusal, content);
    }
}
