package io.github.raftns.namesrv.leadership;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.List;
import java.util.Objects;

/**
 * A member's answer to an {@link LivenessQuery}. Ages, not times: clocks of nodes are never compared.
 *
 * @param from the member
 * @param statements at most one for each suspect, in any order; none where the member does not know the
 *     registration and so cannot say; unmodifiable
 */
public record LivenessReply(NodeId from, List<Statement> statements) {
    public LivenessReply {
        Objects.requireNonNull(from, "from");
        statements = List.copyOf(statements);
    }

    /**
     * @param heardAgeMillis how long before the answer this node last heard the broker under this epoch, at least; -1 =
     *     never
     * @param heardOldestMillis the same at most: a word that was held, or told by another, may be older than it looks
     * @param channels connections open here on which this registration was acknowledged
     * @param answers whether the broker itself answered a dial made for this inquiry
     */
    public record Statement(
            BrokerKey broker, Epoch epoch, long heardAgeMillis, long heardOldestMillis, int channels, boolean answers) {
        public Statement {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(epoch, "epoch");
        }

        /** Heard at exactly that time. */
        public Statement(BrokerKey broker, Epoch epoch, long heardAgeMillis, int channels, boolean answers) {
            this(broker, epoch, heardAgeMillis, heardAgeMillis, channels, answers);
        }
    }
}
