package io.github.raftns.namesrv.liveness;

import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Port: the registered brokers as this node's view shows them. Any thread; never blocks. */
public interface BrokerDirectory {
    Snapshot take();

    /** The roll at one index: one consistent cut. */
    record Snapshot(LogIndex at, List<Registered> brokers) {
        public Snapshot {
            Objects.requireNonNull(at, "at");
            brokers = List.copyOf(brokers);
        }
    }

    /** The registration that holds that name and id now, if any. */
    Optional<Registered> find(BrokerKey broker);

    /** Index of the view that {@link #take} would read now; lets an unchanged roll be skipped. */
    LogIndex at();

    /**
     * @param address where it listens
     * @param version of what it registered last
     * @param timeoutMillis how long the broker asks its silence to be tolerated; 0 when it did not say
     * @param fenced whether answers leave it out; it keeps its epoch and its lease, so a sign of life asks for an
     *     unfence
     */
    record Registered(
            BrokerKey broker,
            Epoch epoch,
            BrokerAddress address,
            ClusterName cluster,
            DataVersion version,
            long timeoutMillis,
            boolean fenced) {
        public Registered {
            Objects.requireNonNull(address, "address");
            Objects.requireNonNull(cluster, "cluster");
            Objects.requireNonNull(broker, "broker");
            Objects.requireNonNull(epoch, "epoch");
            Objects.requireNonNull(version, "version");
        }
    }
}
