package io.github.raftns.namesrv.replication.peer;

import java.io.Serializable;

/**
 * Carries a request from one node to another, for everything but JRaft's own messages. Travels as Hessian, so the
 * fields are plain and set by reflection; what it carries is protobuf. Made by {@link PeerForwarder}, read by a
 * {@link PeerProcessor}.
 */
abstract class PeerRequest implements Serializable {
    private static final long serialVersionUID = 1L;

    private String historyId;
    private byte[] content;

    /** For Hessian alone, which fills the fields. */
    PeerRequest() {}

    PeerRequest(String historyId, byte[] content) {
        this.historyId = historyId;
        this.content = content;
    }

    /** Null when the sender left it out. */
    String historyId() {
        return historyId;
    }

    /** Null when the sender left it out. */
    byte[] content() {
        return content;
    }
}
