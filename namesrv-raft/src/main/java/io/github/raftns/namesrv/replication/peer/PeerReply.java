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

    /** Empty when the request was taken; null when the sender left it out. */
    String refusal() {
        return refusal;
    }

    /** Whether the sender left nothing out. */
    boolean isWhole() {
        return refusal != null;
    }
}
