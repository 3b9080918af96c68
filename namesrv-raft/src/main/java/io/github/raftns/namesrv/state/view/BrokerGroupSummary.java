package io.github.raftns.namesrv.state.view;

import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.TopicConfig;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Holds what replies show of a broker group, for a selection of its replicas. When a group's rows change in a way that
 * replies do not show, the group keeps the same summary instance and every body encoded from it stays valid. That is
 * the usual case: most registrations change only a data version or a revision.
 *
 * @param group with at least one replica
 * @param masked whether the group is wiped or drained
 * @param masterSilent the replica under the master's id is fenced as merely silent
 * @param clusters those that these replicas registered for; sorted, unmodifiable
 * @param filterServers of the replicas that have some; sorted, unmodifiable
 */
record BrokerGroupSummary(
        RouteGroup group,
        boolean masked,
        boolean masterSilent,
        SortedSet<ClusterName> clusters,
        SortedMap<BrokerAddress, List<String>> filterServers) {

    /**
     * @param replicas those to show, not empty; the one with the lowest id decides the group's zone and acting-master
     *     flag, and also its cluster if none of them has registered for the row's cluster
     */
    static BrokerGroupSummary of(GroupRecord row, SortedMap<BrokerId, ReplicaRecord> replicas) {
        ReplicaRecord speaker = replicas.get(replicas.firstKey());
        SortedMap<BrokerId, BrokerAddress> addresses = new TreeMap<>();
        SortedSet<ClusterName> clusters = new TreeSet<>();
        SortedMap<BrokerAddress, List<String>> filterServers = new TreeMap<>();
        replicas.forEach((id, replica) -> {
            addresses.put(id, replica.address());
            clusters.add(replica.cluster());
            if (!replica.filterServers().addresses().isEmpty()) {
                filterServers.put(replica.address(), replica.filterServers().addresses());
            }
        });
        // The row keeps the name's first cluster when its brokers are restarted in another one.
        ClusterName cluster = clusters.contains(row.cluster()) ? row.cluster() : speaker.cluster();
        RouteGroup group = new RouteGroup(
                row.name(), cluster, addresses, speaker.actingMaster() == ActingMaster.ENABLED, speaker.zone());
        return new BrokerGroupSummary(
                group,
                row.mask() != null,
                group.hasMaster() && replicas.get(BrokerId.MASTER).isFenced(),
                Collections.unmodifiableSortedSet(clusters),
                Collections.unmodifiableSortedMap(filterServers));
    }

    /** Whether producers can send to its master, for a topic with these settings. */
    boolean isWritable(TopicConfig topic) {
        return group.hasMaster()
                && !masterSilent
                && !masked
                && topic.permission().isWritable()
                && topic.writeQueues() > 0;
    }

    /** Returns whether routes remove the write permission, because of a write mask or an acting master. */
    boolean clearsWrite() {
        return masked || (group.actingMaster() && !group.hasMaster());
    }

    /** Whether a route with these options shows an address under id 0. */
    boolean showsMaster(RouteOptions options) {
        return group.hasMaster() || standsIn(options);
    }

    /**
     * Returns the group as a route with these options shows it. An acting master's address moves from its own id to id
     * 0. Stock also requires that the topic is not writable on this group, which {@link #clearsWrite} ensures here.
     */
    RouteGroup shown(RouteOptions options) {
        if (group.hasMaster() || !standsIn(options)) {
            return group;
        }
        SortedMap<BrokerId, BrokerAddress> addresses = new TreeMap<>(group.addresses());
        addresses.put(BrokerId.MASTER, addresses.remove(addresses.firstKey()));
        return new RouteGroup(group.name(), group.cluster(), addresses, group.actingMaster(), group.zone());
    }

    /**
     * Returns whether a client that asks only for this zone sees the group. As in stock, a group that shows neither a
     * master nor an acting master is visible in every zone.
     */
    boolean servesZone(String zone, RouteOptions options) {
        return !showsMaster(options) || zone.equalsIgnoreCase(group.zone());
    }

    private boolean standsIn(RouteOptions options) {
        return options.actingMaster() && group.actingMaster();
    }
}
