package io.github.raftns.namesrv.leadership;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.List;
import java.util.Objects;

/**
 * A member's answer to an {@link LivenessQuery}. Ages, not times: clocks of nodes are never compared.
 *
 * @param from the member
 * @param observations at most one for each suspect, in any order; none where the member does not know the
 *     registration and so cannot say; unmodifiable
 */
public record LivenessReply(NodeId from, List<Observation> observations) {
    public LivenessReply {
        Objects.requireNonNull(from, "from");
        observations = List.copyOf(observations);
    }

    /**
     * @param contactAgeMillis how long before the answer this node last heard the broker under this epoch, at least; -1 =
     *     never
     * @param contactAgeMaxMillis the same at most: a word that was held, or told by another, may be older than it looks
     * @param channels connections open here on which this registration was acknowledged
     * @param answers whether the broker itself answered a dial made for this inquiry
     */
    public record Observation(
            BrokerKey broker,
            Epoch epoch,
            long contactAgeMillis,
            long contactAgeMaxMillis,
            int channels,
            boolean answers) {
        public Observation {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(epoch, "epoch");
        }

        /** Heard at exactly that time. */
        public Observation(BrokerKey broker, Epoch epoch, long contactAgeMillis, int channels, boolean answers) {
            this(broker, epoch, contactAgeMillis, contactAgeMillis, channels, answers);
        }
    }
}
