package io.github.raftns.namesrv.state.row;

import io.github.raftns.namesrv.state.cluster.NodeId;
import java.util.Objects;

/**
 * Says when, at whose request and why the leader proposed a command. It decides nothing, and only goes into the
 * {@link Event}s of the command.
 *
 * @param timeMillis by the leader's wall clock
 * @param requester the address of the request, with its caller under an access policy, or the node that decided
 * @param reason what only the leader knows of the cause, as a part of a sentence; may be empty
 */
public record Origin(long timeMillis, String requester, String reason) {
    /** The origin of commands without events: sessions, comparison entries, purges, and all entries of format 1. */
    public static final Origin NONE = new Origin(0, "", "");

    public Origin {
        Objects.requireNonNull(requester, "requester");
        Objects.requireNonNull(reason, "reason");
    }

    /** Returns the origin of a command that the leader has decided on by itself. */
    public static Origin decidedBy(NodeId leader, long timeMillis, String reason) {
        return new Origin(timeMillis, "node " + leader, reason);
    }
}
