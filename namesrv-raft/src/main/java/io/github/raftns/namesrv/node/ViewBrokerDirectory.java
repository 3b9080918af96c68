package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.broker.liveness.BrokerDirectory;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.LogIndex;
import java.util.List;
import java.util.Optional;
import org.rocksdb.Snapshot;

/**
 * Adapts {@link RouteView} to the broker list that liveness needs, so that liveness does not depend on views.
 * Thread-safe.
 */
public final class ViewBrokerDirectory implements BrokerDirectory {
    private final RouteViewHolder views;

    public ViewBrokerDirectory(RouteViewHolder views) {
        this.views = views;
    }

    @Override
    public LogIndex at() {
        return views.view().at().index();
    }

    @Override
    public Snapshot take() {
        RouteView view = views.view();
        List<Registered> brokers = view.groups().stream()
                .flatMap(group -> group.replicas().values().stream())
                .map(ViewBrokerDirectory::registered)
                .toList();
        return new Snapshot(view.at().index(), brokers);
    }

    @Override
    public Optional<Registered> find(BrokerKey broker) {
        return Optional.ofNullable(views.view().replica(broker)).map(ViewBrokerDirectory::registered);
    }

    private static Registered registered(ReplicaRecord replica) {
        return new Registered(
                replica.key(),
                replica.epoch(),
                replica.address(),
                replica.cluster(),
                replica.dataVersion(),
                replica.heartbeatTimeoutMillis(),
                replica.isFenced() ? replica.fence().cause() : null);
    }
}
