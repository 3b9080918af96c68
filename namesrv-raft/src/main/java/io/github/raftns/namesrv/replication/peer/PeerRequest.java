package io.github.raftns.namesrv.replication.peer;

/**
 * Carries a request from one node to another, for everything but JRaft's own messages. Made by {@link PeerForwarder},
 * read by a {@link PeerProcessor}.
 */
abstract class PeerRequest extends Envelope {
    private static final long serialVersionUID = 1L;

    private String historyId;

    /** For Hessian alone, which fills the fields. */
    PeerRequest() {}

    PeerRequest(String historyId, byte[] content) {
        super(content);
        this.historyId = historyId;
    }

    /** Null when the sender left it out. */
    String historyId() {
        return historyId;
    }
}
