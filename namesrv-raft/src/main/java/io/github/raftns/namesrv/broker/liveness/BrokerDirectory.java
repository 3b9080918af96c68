package io.github.raftns.namesrv.broker.liveness;

import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Lists the registered brokers according to this node's route view. Any thread; never blocks. */
public interface BrokerDirectory {
    Snapshot take();

    /** All registered brokers at one log index. */
    record Snapshot(LogIndex at, List<Registered> brokers) {
        public Snapshot {
            Objects.requireNonNull(at, "at");
            brokers = List.copyOf(brokers);
        }
    }

    /** The registration that holds that name and id now, if any. */
    Optional<Registered> find(BrokerKey broker);

    /** The log index that {@link #take} would read now, so that an unchanged list can be skipped. */
    LogIndex at();

    /**
     * What liveness needs to know of one registration.
     *
     * @param address where the broker listens
     * @param version the data version that it registered last
     * @param timeoutMillis the heartbeat timeout that it announced; 0 if none
     * @param fence why it is fenced, or null; it keeps its epoch and its lease, and a heartbeat unfences it
     */
    record Registered(
            BrokerKey broker,
            Epoch epoch,
            BrokerAddress address,
            ClusterName cluster,
            DataVersion version,
            long timeoutMillis,
            FenceCause fence) {
        public Registered {
            Objects.requireNonNull(address, "address");
            Objects.requireNonNull(cluster, "cluster");
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(epoch, "epoch");
            Objects.requireNonNull(version, "version");
        }

        public boolean fenced() {
            return fence != null;
        }
    }
}
