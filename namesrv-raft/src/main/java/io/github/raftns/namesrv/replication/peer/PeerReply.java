package io.github.raftns.namesrv.replication.peer;

/** Carries the response to a {@link PeerRequest}: protobuf bytes, or the reason why the request was refused unread. */
abstract class PeerReply extends Envelope {
    private static final long serialVersionUID = 1L;

    private String refusal;

    /** For Hessian alone, which fills the fields. */
    PeerReply() {}

    PeerReply(String refusal, byte[] content) {
        super(content);
        this.refusal = refusal;
    }

    /** Returns why the request was refused: empty if it was accepted, null if the received reply lacks the field. */
    String refusal() {
        return refusal;
    }

    /** Returns whether the received reply has all of its fields. */
    boolean isWhole() {
        return refusal != null;
    }
}
