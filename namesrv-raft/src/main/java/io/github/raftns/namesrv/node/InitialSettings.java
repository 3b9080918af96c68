package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.command.ChangeSettings;
import io.github.raftns.namesrv.command.ClusterSetting;
import io.github.raftns.namesrv.command.ClusterSettings;
import io.github.raftns.namesrv.command.Outcome;
import io.github.raftns.namesrv.command.Proposer;
import io.github.raftns.namesrv.leadership.LeadershipWatch;
import io.github.raftns.namesrv.view.RouteViewHolder;
import io.github.raftns.rpc.time.Timers;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What this node's file says of the switches of the whole cluster (design D15): what a new cluster begins with, and no
 * more.
 *
 * <pre>
 * a switch that the file says
 *   the state has not set it ---- this node leads ----> proposed, to be set unless somebody sets it first
 *                            '--- it does not --------> waits for the leader's file, or for its own office
 *   the state has set it, to the same value ----------> done
 *   the state has set it, to the other value ---------> done; warned of, once a start: the log rules
 * </pre>
 *
 * <p>Judged only from a state that has caught up. All on the timer thread, but for the end of a proposal.
 */
final class InitialSettings {
    private static final Logger LOG = LoggerFactory.getLogger(InitialSettings.class);

    private static final Duration LOOK_INTERVAL = Duration.ofSeconds(1);

    /**
     * The rooms and ports it stands on.
     *
     * @param caughtUp whether the view was once up to date with the cluster
     * @param warn takes one line for the operator
     */
    record Ports(
            RouteViewHolder window,
            LeadershipWatch leadership,
            BooleanSupplier caughtUp,
            Proposer proposer,
            Timers timers,
            Consumer<String> warn) {}

    private final Ports ports;
    private final SortedMap<ClusterSetting, Boolean> open; // said here, and not yet found in the state; timer thread
    private volatile boolean proposing;

    /** @param explicit what the file says, as far as it says it */
    InitialSettings(SortedMap<ClusterSetting, Boolean> said, Ports ports) {
        this.ports = ports;
        this.open = new TreeMap<>(said);
    }

    /** From now on, until the timer is cancelled. */
    Timers.Timer start() {
        ports.leadership().onChange(belief -> {
            if (belief.isLeader()) {
                ports.timers().after(Duration.ZERO, this::look); // off replication's thread
            }
        });
        return ports.timers().every(LOOK_INTERVAL, this::look);
    }

    private void look() {
        boolean leads = ports.leadership().current().isLeader();
        if (open.isEmpty() || !(leads || ports.caughtUp().getAsBoolean())) {
            return;
        }
        ClusterSettings settings = ports.window().view().configuration().settings();
        open.entrySet().removeIf(said -> isSettled(said, settings));
        if (leads && !open.isEmpty() && !proposing) {
            propose(new ChangeSettings(open, true));
        }
    }

    private boolean isSettled(Map.Entry<ClusterSetting, Boolean> said, ClusterSettings settings) {
        Boolean set = settings.explicit().get(said.getKey());
        if (set != null && !set.equals(said.getValue())) {
            String key = said.getKey().key();
            ports.warn()
                    .accept(key + "=" + said.getValue() + " in this node's file differs from " + key + "=" + set
                            + ", which the whole cluster has and which holds: the file only says what a new cluster"
                            + " begins with. Change the cluster with \"mqadmin updateNamesrvConfig -k " + key + " -v "
                            + said.getValue() + "\" (request 318 to any node), or the file");
        }
        return set != null;
    }

    /** What comes of nothing is tried again at the next look, here or by the next leader. */
    private void propose(ChangeSettings initial) {
        proposing = true;
        ports.proposer().propose(initial).whenComplete((outcome, fault) -> {
            proposing = false;
            if (outcome instanceof Outcome.Applied applied) {
                LOG.info("event=initial-settings index={} switches={}", applied.index(), initial.values());
            } else {
                LOG.warn("event=initial-settings switches={} outcome={}", initial.values(), outcome, fault);
            }
        });
    }
}
