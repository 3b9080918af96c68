package io.github.raftns.namesrv.server.console;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.github.raftns.namesrv.server.http.RequestFailed;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.rpc.model.EncodedBody;
import tools.jackson.core.JsonGenerator;

/**
 * Holds a member's successful reply to a native request.
 *
 * @param fromLeader whether this node took that member for the leader when it asked
 */
record Answer(Member member, boolean fromLeader, EncodedBody body) {
    <T> T parse(Parser<T> parser) {
        try {
            return parser.parseFrom(body.buffer());
        } catch (InvalidProtocolBufferException unreadable) {
            throw RequestFailed.unavailable("the reply of node " + member.id() + " at " + member.remoting()
                    + " is not readable: " + unreadable.getMessage());
        }
    }

    void writeSource(JsonGenerator json) {
        json.writeStringProperty("answeredBy", member.id().value());
        json.writeBooleanProperty("fromLeader", fromLeader);
    }
}
