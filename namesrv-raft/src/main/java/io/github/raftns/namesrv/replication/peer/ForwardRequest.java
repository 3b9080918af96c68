package io.github.raftns.namesrv.replication.peer;

/** Carries an encoded {@code LeaderRequest} from a follower to the leader. */
final class ForwardRequest extends PeerRequest {
    private static final long serialVersionUID = 1L;

    /** For Hessian alone, which fills the fields. */
    private ForwardRequest() {}

    ForwardRequest(String historyId, byte[] content) {
        super(historyId, content);
    }
}
