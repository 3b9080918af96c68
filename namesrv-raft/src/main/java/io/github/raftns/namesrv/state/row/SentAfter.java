package io.github.raftns.namesrv.state.row;

import io.github.raftns.rpc.model.LogIndex;
import java.util.Objects;

/**
 * Says how old a registration can be at most, so that one can be refused that an {@linkplain UnregisterRecord
 * unregistration} or its broker's next process has overtaken.
 *
 * @param node the index that the node had applied when the registration arrived, or when it later probed the sender
 * @param broker an index that was committed before the broker sent it; {@link LogIndex#NONE} if none is known
 */
public record SentAfter(LogIndex node, LogIndex broker) {
    public SentAfter {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(broker, "broker");
    }
}
