package io.github.raftns.namesrv.command;

import io.github.raftns.rpc.model.LogIndex;
import java.util.Objects;

/**
 * Says how old a registration can be at most, so that the state machine can refuse one that an unregistration has
 * overtaken. See {@link UnregisterRecord}.
 *
 * @param node the index that the node had applied when it sent the registration to the leader
 * @param broker an index that was committed before the broker sent it; {@link LogIndex#NONE} if none is known
 */
public record SentAfter(LogIndex node, LogIndex broker) {
    public SentAfter {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(broker, "broker");
    }
}
