package io.github.raftns.namesrv.replication.peer;

/** Carries a request to another node's {@link PeerProcessor}, for everything but JRaft's own messages. */
abstract class PeerRequest extends Envelope {
    private static final long serialVersionUID = 1L;

    private String historyId;

    /** For Hessian alone, which fills the fields. */
    PeerRequest() {}

    PeerRequest(String historyId, byte[] content) {
        super(content);
        this.historyId = historyId;
    }

    /** Returns null if the received request lacks the field. */
    String historyId() {
        return historyId;
    }
}
