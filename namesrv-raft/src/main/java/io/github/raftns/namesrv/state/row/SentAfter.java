package io.github.raftns.namesrv.state.row;

import io.github.raftns.rpc.model.LogIndex;
import java.util.Objects;

/**
 * Holds log indexes that are known to precede a registration. With them, a delayed registration can be refused if an
 * {@linkplain UnregisterRecord unregistration} or the broker's next process has overtaken it.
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
