package io.github.raftns.namesrv.server.watch;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.rpc.transport.HostShares;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Runs a state machine, its view and its watch manager on manual time. */
final class WatchedNode {
    final InMemoryLog log = new InMemoryLog();
    final ManualTime time = new ManualTime();
    final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    final WatchManager watches;
    boolean isolated;
    private final List<RouteChange> unseen = new ArrayList<>();
    private RouteView unseenFrom;
    private boolean batching;

    WatchedNode() {
        this(WatchLimits.DEFAULT);
    }

    WatchedNode(WatchLimits limits) {
        watches = new WatchManager(
                log.views().view(),
                new WatchManager.Ports(time, time, () -> isolated, new NodeMetrics(registry)),
                limits,
                HostShares.WHOLE_PERCENT);
        log.follow(this::follow);
    }

    private void follow(RouteView before, List<RouteChange> changes, RouteView after) {
        unseenFrom = unseenFrom == null ? before : unseenFrom;
        unseen.addAll(changes);
        if (!batching) {
            watches.applied(unseenFrom, List.copyOf(unseen), after);
            unseen.clear();
            unseenFrom = null;
        }
    }

    /** Sets whether appended entries are in one batch with the entry that follows them. */
    void batching(boolean on) {
        batching = on;
    }

    /** Returns the present route tag of each topic. */
    Map<String, String> tags() {
        Map<String, String> tags = new TreeMap<>();
        view().routedTopics().forEach(topic -> tags.put(topic.value(), view().routeTag(topic)));
        return tags;
    }

    RouteView view() {
        return log.views().view();
    }

    long index() {
        return view().at().index().value();
    }

    /** Applies an entry, and lets the watch thread see it. */
    void append(Command command) {
        log.append(command);
        pass(Duration.ZERO);
    }

    void register(Brokers broker) {
        append(new RegisterBroker(broker.registration(), null, true, 0));
    }

    /** Tells the watch manager that the state was replaced, as by a snapshot. */
    void reset() {
        watches.reset(view());
        pass(Duration.ZERO);
    }

    void pass(Duration by) {
        time.advance(by);
    }

    /** Advances the time by more than any pause between two rounds of notifications. */
    void settle() {
        pass(Duration.ofMillis(200));
    }

    static Command setting(ClusterSetting setting, boolean on) {
        return new ChangeSettings(new TreeMap<>(Map.of(setting, on)), false);
    }
}
