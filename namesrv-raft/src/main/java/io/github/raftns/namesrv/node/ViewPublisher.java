package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.broker.notify.BrokerNotifier;
import io.github.raftns.namesrv.replication.apply.StateListener;
import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.inspect.EventText;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.store.Reads;
import io.github.raftns.store.StoreSnapshot;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes each change that replication applies to the {@link NodeCore}, which publishes the route view, and then to
 * broker notifications and the lifecycle. Runs on the apply thread.
 */
final class ViewPublisher implements StateListener {
    private static final Logger LOG = LoggerFactory.getLogger(NameServerNode.class); // where operators find the events

    private final RouteViewHolder views;
    private final ComparedStates compared;
    private final BrokerNotifier notifier;
    private final NodeCore core;
    private final StorageWatch storage;
    private final NodeContext node;

    ViewPublisher(
            RouteViewHolder views,
            ComparedStates compared,
            BrokerNotifier notifier,
            NodeCore core,
            StorageWatch storage,
            NodeContext node) {
        this.storage = storage;
        this.views = views;
        this.compared = compared;
        this.notifier = notifier;
        this.core = core;
        this.node = node;
    }

    @Override
    public void applied(AppliedPoint point, List<RouteChange> changes) {
        RouteView before = views.view();
        core.applied(point, changes);
        notifier.applied(before, changes);
        reportMembership(before);
    }

    @Override
    public void recorded(Event event) {
        LOG.info("event=change {}", EventText.logFields(event));
    }

    @Override
    public void reset(AppliedPoint point, Reads rows) {
        RouteView before = views.view();
        core.reset(point, rows);
        reportMembership(before);
    }

    private void reportMembership(RouteView before) {
        Membership now = views.view().configuration().membership();
        if (now.revision() != before.configuration().membership().revision()) {
            LOG.info(
                    "event=membership revision={} featureLevel={} members=\"{}\"",
                    now.revision(),
                    now.featureLevel(),
                    now.members().stream().map(ViewPublisher::describe).collect(Collectors.joining(", ")));
            node.clusterChanged().run();
        }
    }

    private static String describe(ClusterMember row) {
        return row.addresses() + " " + row.role() + (row.leaving() ? " leaving" : "")
                + row.admission().map(admitted -> " " + admitted.incarnation()).orElse("");
    }

    @Override
    public void compared(AppliedPoint point, StoreSnapshot state) {
        compared.keep(point, state, views.view());
    }

    @Override
    public void failed(String reason, Throwable cause) {
        storage.failed(reason, cause);
    }
}
