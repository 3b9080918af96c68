package io.github.raftns.namesrv.replication.peer;

import java.io.Serializable;

/**
 * Carries a request from one node to another, for everything but JRaft's own messages. Travels as Hessian, so the
 * fields are plain and set by reflection; what it carries is protobuf. Made by {@link PeerForwarder}, read by a
 * {@link PeerProcessor}.
 */
abstract class PeerRequest implements Serializable {
    private static final long serialVersionUID = 1L;

    private String clusterId;
    private byte[] content;

    /** For Hessian alone, which fills the fields. */
    PeerRequest() {}

    PeerRequest(String clusterId, byte[] content) {
        this.clusterId = clusterId;
        this.content = content;
    }

    /** Null when the sender left it out. */
    String clusterId() {
        return clusterId;
    }

    /** Null when the sender left it out. */
    byte[] content() {
        return content;
    }
}
