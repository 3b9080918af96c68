package io.github.raftns.client.call;

import io.github.raftns.client.api.Stamp;
import io.github.raftns.rpc.message.FrameworkReplies;
import io.github.raftns.rpc.message.IncomingResponse;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.LogIndex;

/** Classifies a node's response by what the call must do next. */
enum ReplyKind {
    /** The response completes the call. */
    ANSWER,
    /** The node has not yet applied the log index that the read requires. */
    BEHIND,
    /** The node is overloaded; nothing was changed. */
    BUSY,
    /** Nobody knows yet whether the change was or will be made. */
    UNKNOWN,
    /** The node does not lead and did not reach the leader; nothing was changed. */
    NOT_LEADER,
    /** The node could not process the request. Another is tried, and this response counts if none does better. */
    UNABLE,
    /** The server belongs to another cluster, or is not a raftns node. Nothing was changed. */
    FOREIGN;

    /** @param needed the index that the node must have applied to answer a read */
    static ReplyKind of(Call.Kind kind, IncomingResponse answer, Stamp stamp, LogIndex needed) {
        return switch (answer.code()) {
            case ResponseCode.SYSTEM_BUSY ->
                kind == Call.Kind.READ || FrameworkReplies.saysNothingChanged(answer.remark()) ? BUSY : UNKNOWN;
            case ResponseCode.OUTCOME_UNKNOWN -> UNKNOWN;
            case ResponseCode.NOT_LEADER -> NOT_LEADER;
            case ResponseCode.BEHIND -> BEHIND;
            case ResponseCode.OTHER_CLUSTER -> FOREIGN;
            // during an upgrade, another node may support the request code
            case ResponseCode.REQUEST_CODE_NOT_SUPPORTED -> UNABLE;
            case ResponseCode.SYSTEM_ERROR -> kind == Call.Kind.READ ? UNABLE : ANSWER;
            default ->
                !stamp.isGiven()
                        ? FOREIGN
                        : kind == Call.Kind.READ && stamp.index().compareTo(needed) < 0 ? BEHIND : ANSWER;
        };
    }
}
