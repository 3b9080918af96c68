package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.command.AppliedPoint;
import io.github.raftns.namesrv.command.RouteChange;
import io.github.raftns.namesrv.machine.StateRows;
import io.github.raftns.namesrv.notify.BrokerNotifier;
import io.github.raftns.namesrv.replication.apply.StateListener;
import io.github.raftns.namesrv.view.RouteView;
import io.github.raftns.namesrv.view.RouteViewHolder;
import io.github.raftns.namesrv.watch.WatchManager;
import io.github.raftns.store.Reads;
import io.github.raftns.store.StoreSnapshot;
import java.util.List;

/**
 * Publishes a new route view for each change that replication applies, and passes the change on to watches and broker
 * notifications. Runs on the apply thread.
 */
final class ViewPublisher implements StateListener {
    private final RouteViewHolder views;
    private final MarkedStates marked;
    private final BrokerNotifier notifier;
    private final WatchManager watches;
    private final NameServerNode.FatalErrorHandler fatal;

    ViewPublisher(
            RouteViewHolder views,
            MarkedStates marked,
            BrokerNotifier notifier,
            WatchManager watches,
            NameServerNode.FatalErrorHandler fatal) {
        this.views = views;
        this.marked = marked;
        this.notifier = notifier;
        this.watches = watches;
        this.fatal = fatal;
    }

    @Override
    public void applied(AppliedPoint point, List<RouteChange> changes) {
        RouteView before = views.view();
        views.publish(point, changes);
        notifier.applied(before, changes);
        watches.applied(before, changes, views.view());
    }

    @Override
    public void reset(AppliedPoint point, Reads rows) {
        views.reset(point, sink -> StateRows.forEach(rows, sink));
        watches.reset(views.view());
    }

    @Override
    public void marked(AppliedPoint point, StoreSnapshot state) {
        marked.keep(point, state, views.view());
    }

    @Override
    public void failed(String reason, Throwable cause) {
        fatal.fault(reason, cause);
    }
}
