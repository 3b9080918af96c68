package io.github.raftns.namesrv.broker.notify;

import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Works out which brokers to notify of a batch of route changes. It is a pure function of the changes and the state
 * before them, and applies stock's rules to one log entry after the other:
 *
 * <pre>
 * what an entry does to a group          notified            with                only if
 * ------------------------------------   -----------------   -----------------   ---------------------------------
 * a replica joins whose id is smaller    all the others;     its haBrokerAddr,   -
 *   than all before; in an empty group   itself when it is   if it gave one
 *   smaller than 0                       alone
 * the replica of the smallest id leaves  all that are left   offlineBrokerAddr   replicas are left, and the group
 *   (unregisters or expires)                                                     has the acting master enabled
 * a replica changes its id or address    as if it joined, if that rule applies
 * a fence costs a replica its role       as if it left
 * such a replica is unfenced             as if it joined
 * such a replica leaves                  nobody
 * </pre>
 *
 * <p>The replica with the smallest id decides whether its group has the acting master enabled. A master that merely
 * hangs {@linkplain ReplicaRecord#keepsItsRole keeps its role}, so its slaves are told when its lease ends.
 *
 * <p>Entry boundaries are found from the changes: an entry after which the group still exists begins with the group's
 * row. After any other entry there is nobody to notify.
 */
final class MinimumIdRule {
    private final RouteView before;
    private final Map<BrokerName, Replicas> groups = new LinkedHashMap<>();
    private final List<MinimumIdChange> found = new ArrayList<>();
    private boolean enabled;

    private MinimumIdRule(RouteView before) {
        this.before = before;
        this.enabled = before.configuration().settings().isOn(ClusterSetting.NOTIFY_MIN_BROKER_ID_CHANGED);
    }

    /**
     * Returns the notices to send, in time proportional to the changes and to the replicas of the changed groups.
     *
     * @param before the state that the changes were made to
     * @param changes all changes of one or more log entries, in order
     * @return those of one group are in the order of the entries
     */
    static List<MinimumIdChange> changes(RouteView before, List<RouteChange> changes) {
        MinimumIdRule rule = new MinimumIdRule(before);
        changes.forEach(rule::take);
        rule.groups.values().forEach(rule::endEntry);
        return rule.found;
    }

    private void take(RouteChange change) {
        if (change instanceof RouteChange.SettingPut put) {
            if (put.setting() == ClusterSetting.NOTIFY_MIN_BROKER_ID_CHANGED) {
                groups.values().forEach(this::endEntry); // earlier entries fall under the earlier setting
                enabled = put.on();
            }
        } else if (change instanceof RouteChange.GroupPut put) {
            Replicas known = groups.get(put.group().name());
            if (known != null) {
                endEntry(known);
            }
        } else if (change instanceof RouteChange.ReplicaPut put) {
            Replicas group = replicas(put.replica().key().name());
            if (put.replica().keepsItsRole()) {
                come(group, put.replica());
            } else {
                leave(group, put.replica().key().id());
            }
        } else if (change instanceof RouteChange.ReplicaRemoved removed) {
            leave(replicas(removed.key().name()), removed.key().id());
        }
    }

    private Replicas replicas(BrokerName name) {
        return groups.computeIfAbsent(name, any -> new Replicas(any, before.group(any)));
    }

    private void come(Replicas group, ReplicaRecord replica) {
        BrokerId smallest = group.smallestBefore;
        group.now.put(replica.key().id(), replica);
        group.left = null; // a replica that left in this entry has only changed its id
        if (enabled && replica.key().id().compareTo(smallest) < 0) {
            List<BrokerAddress> others = new ArrayList<>();
            group.now.forEach((id, other) -> {
                if (group.now.size() == 1 || !id.equals(replica.key().id())) {
                    others.add(other.address());
                }
            });
            found.add(group.change(null, replica.haServerAddress(), others));
        }
    }

    private static void leave(Replicas group, BrokerId id) {
        group.left = group.now.remove(id);
    }

    private void endEntry(Replicas group) {
        ReplicaRecord left = group.left;
        if (enabled
                && left != null
                && left.key().id().equals(group.smallestBefore)
                && !group.now.isEmpty()
                && group.speaker().actingMaster() == ActingMaster.ENABLED) {
            List<BrokerAddress> rest =
                    group.now.values().stream().map(ReplicaRecord::address).toList();
            found.add(group.change(left.address(), null, rest));
        }
        group.beginEntry();
    }

    /** Tracks the replicas of one group that keep their roles, from one log entry to the next. */
    private static final class Replicas {
        private final BrokerName name;
        private final SortedMap<BrokerId, ReplicaRecord> now = new TreeMap<>();
        private BrokerId smallestBefore; // the smallest id before the current entry
        private ReplicaRecord left; // the one that left in this entry; null if none did, or one joined after it

        Replicas(BrokerName name, GroupView before) {
            this.name = name;
            now.putAll(before == null ? Collections.emptySortedMap() : before.replicas());
            now.values().removeIf(replica -> !replica.keepsItsRole());
            beginEntry();
        }

        void beginEntry() {
            smallestBefore = now.isEmpty() ? BrokerId.MASTER : now.firstKey(); // stock counts an empty group as 0
            left = null;
        }

        ReplicaRecord speaker() {
            return now.get(now.firstKey());
        }

        MinimumIdChange change(BrokerAddress offline, String haServer, List<BrokerAddress> recipients) {
            return new MinimumIdChange(name, now.firstKey(), speaker().address(), offline, haServer, recipients);
        }
    }
}
