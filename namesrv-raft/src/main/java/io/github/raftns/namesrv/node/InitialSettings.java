package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.ClusterSettings;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the cluster settings in this node's configuration file with the replicated ones. The file supplies initial
 * values only. Those of a first start are in the founder's first state; this class proposes the ones added to a file
 * later.
 *
 * <p>For each setting in the file:
 *
 * <ul>
 *   <li>If the state does not have it and this node leads, it is proposed, and takes effect unless it is set first.
 *   <li>If the state does not have it and this node follows, it waits for the leader's value or to become leader.
 *   <li>The queue order is never proposed. A state without it counts as having the default.
 *   <li>If the state has the same value, nothing happens.
 *   <li>If the state has the other value, one warning is logged per start.
 * </ul>
 *
 * <p>Only a state that has caught up is compared. Everything but the completion of a proposal runs on the timer thread.
 */
final class InitialSettings {
    private static final Logger LOG = LoggerFactory.getLogger(InitialSettings.class);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /**
     * Holds the components that this class uses.
     *
     * @param caughtUp whether the view has been up to date with the cluster at some time
     * @param warn takes one line for the operator
     */
    record Ports(
            RouteViewHolder views,
            LeadershipWatch leadership,
            BooleanSupplier caughtUp,
            Proposer proposer,
            Supplier<Origin> origin,
            Timers timers,
            Consumer<String> warn) {}

    private final Ports ports;
    private final SortedMap<ClusterSetting, Boolean> pending; // in the file, but not yet in the state; timer thread
    private volatile boolean proposing;

    /** @param configured the cluster settings that the file sets explicitly */
    InitialSettings(SortedMap<ClusterSetting, Boolean> configured, Ports ports) {
        this.ports = ports;
        this.pending = new TreeMap<>(configured);
    }

    /** Starts checking, until the returned timer is cancelled. */
    Timers.Timer start() {
        if (pending.isEmpty()) {
            return () -> {};
        }
        ports.leadership().onChange(leadership -> {
            if (leadership.isLeader()) {
                ports.timers().after(Duration.ZERO, this::check); // move from replication's thread to the timer's
            }
        });
        return ports.timers().every(CHECK_INTERVAL, this::check);
    }

    private void check() {
        boolean leads = ports.leadership().current().isLeader();
        if (pending.isEmpty() || !(leads || ports.caughtUp().getAsBoolean())) {
            return;
        }
        ClusterSettings settings = ports.views().view().configuration().settings();
        pending.entrySet().removeIf(entry -> isSettled(entry, settings));
        if (leads && !pending.isEmpty() && !proposing) {
            propose(new ChangeSettings(new TreeMap<>(pending), true));
        }
    }

    private boolean isSettled(Map.Entry<ClusterSetting, Boolean> entry, ClusterSettings settings) {
        ClusterSetting setting = entry.getKey();
        Boolean set = settings.explicit().get(setting);
        if (set == null && setting.initialValue() != setting.defaultValue()) {
            // The cluster is older than this setting. A copied file must not change it.
            set = setting.defaultValue();
        }
        if (set != null && !set.equals(entry.getValue())) {
            String key = setting.key();
            ports.warn()
                    .accept(key + "=" + entry.getValue() + " in this node's configuration differs from " + key + "="
                            + set
                            + ", which the whole cluster has. The cluster's value applies: a configuration only sets the"
                            + " values of a new cluster. Correct it, or change the cluster with"
                            + " \"ns config set " + key + " " + entry.getValue() + "\"");
        }
        return set != null;
    }

    /** A failed proposal is repeated at the next check, here or by the next leader. */
    private void propose(ChangeSettings initial) {
        proposing = true;
        ports.proposer().propose(initial, ports.origin().get()).whenComplete((outcome, fault) -> {
            proposing = false;
            if (outcome instanceof Outcome.Applied applied) {
                LOG.info("event=initial-settings index={} switches={}", applied.index(), initial.values());
            } else {
                LOG.warn("event=initial-settings switches={} outcome={}", initial.values(), outcome, fault);
            }
        });
    }
}
