package io.github.raftns.namesrv.replication.peer;

import java.io.Serializable;

/** Carries the response to a {@link PeerRequest}: protobuf bytes, or the reason why the request was refused unread. */
abstract class PeerReply implements Serializable {
    private static final long serialVersionUID = 1L;

    private String refusal;
    private byte[] content;

    /** For Hessian alone, which fills the fields. */
    PeerReply() {}

    PeerReply(String refusal, byte[] content) {
        this.refusal = refusal;
        this.content = content;
    }

    /** Empty when the request was taken; null when the sender left it out. */
    String refusal() {
        return refusal;
    }

    /** Null when the sender left it out. */
    byte[] content() {
        return content;
    }

    /** Whether the sender left nothing out. */
    boolean isWhole() {
        return refusal != null && content != null;
    }
}
