package io.github.raftns.namesrv.replication.leadership;

import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.List;
import java.util.Objects;

/**
 * Holds a member's reply to a {@link LivenessQuery}. It holds ages and not times, because clocks of different nodes are
 * never compared.
 *
 * @param from the member
 * @param observations at most one for each suspect, in any order; none where the member cannot tell; unmodifiable
 */
public record LivenessReply(NodeId from, List<Observation> observations) {
    public LivenessReply {
        Objects.requireNonNull(from, "from");
        observations = List.copyOf(observations);
    }

    /**
     * What the member knows of one registration.
     *
     * @param contactAgeMillis the least possible age of the last heartbeat of this epoch; -1 if there was none
     * @param contactAgeMaxMillis its greatest possible age, since it may have been delayed or forwarded
     * @param channels open connections to the member on which this registration was acknowledged
     * @param answers whether the broker answered a probe made for this query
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

        /** Creates an observation of a heartbeat whose age is known exactly. */
        public Observation(BrokerKey broker, Epoch epoch, long contactAgeMillis, int channels, boolean answers) {
            this(broker, epoch, contactAgeMillis, contactAgeMillis, channels, answers);
        }
    }
}
