package io.github.raftns.namesrv.server.console;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.github.raftns.namesrv.server.http.RequestFailed;
import io.github.raftns.namesrv.server.http.Response;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.rpc.model.EncodedBody;

/**
 * Holds a member's successful reply to a native request.
 *
 * @param fromLeader whether this node took that member for the leader when it asked
 */
record Answer(Member member, boolean fromLeader, EncodedBody body) {
    record Relayed(
            String answeredBy,
            boolean fromLeader,
            @JsonUnwrapped Object content) {}

    <T> T parse(Parser<T> parser) {
        try {
            return parser.parseFrom(body.buffer());
        } catch (InvalidProtocolBufferException unreadable) {
            throw RequestFailed.unavailable("the reply of node " + member.id() + " at " + member.remoting()
                    + " is not readable: " + unreadable.getMessage());
        }
    }

    /** Returns the response that names the member, and then has the fields of the given record. */
    Response response(Object content) {
        return Response.json(new Relayed(member.id().value(), fromLeader, content));
    }
}
