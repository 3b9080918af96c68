package io.github.raftns.namesrv.leadership;

import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.Epoch;
import java.util.List;
import java.util.Objects;

/**
 * What a follower heard of brokers since its last report. Ages, not times: clocks of nodes are never compared.
 *
 * @param from the reporting node
 * @param heard unmodifiable; may be empty, a report is also how leader and follower know of each other
 * @param hungUp registrations whose last channel on this node was closed by its peer, and that the leader of this term
 *     has not been told of; unmodifiable. A hint (design D11)
 */
public record HeartbeatReport(NodeId from, List<Heard> heard, List<HungUp> hungUp) {
    public HeartbeatReport {
        Objects.requireNonNull(from, "from");
        heard = List.copyOf(heard);
        hungUp = List.copyOf(hungUp);
    }

    /**
     * A registration that has no channel on the reporting node any more.
     *
     * @param ageMillis how long before the report was sent the last one closed
     */
    public record HungUp(BrokerKey broker, Epoch epoch, long ageMillis) {
        public HungUp {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(epoch, "epoch");
        }
    }

    /** @param ageMillis how long before the report was sent the broker was last heard */
    public record Heard(BrokerKey broker, Epoch epoch, long ageMillis) {
        public Heard {
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(epoch, "epoch");
        }
    }
}
