package io.github.raftns.namesrv.replication.peer;

/** Reports a failure on another node, with the text that the node sent. */
final class RemoteFailure extends Exception {
    private static final long serialVersionUID = 1L;

    RemoteFailure(String text) {
        super(text, null, false, false);
    }
}
