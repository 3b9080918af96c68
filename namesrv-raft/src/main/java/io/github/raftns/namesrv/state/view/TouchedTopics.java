package io.github.raftns.namesrv.state.view;

import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.rpc.message.OuterAddresses;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.OuterAddressMapping;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.UnorderedTopics;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Finds the topics whose routes changed with any entry of a batch, for the watches. The result may also hold some that
 * did not change.
 *
 * <p>Comparing only the views before and after the batch would miss a route that changed and changed back. A client
 * that saw the state in between, on a node with other batch boundaries, would never learn that it ended. So every
 * changed row is compared with the row before the batch. Most registrations change only a data version or a revision
 * and touch no topic.
 */
public final class TouchedTopics {
    private final RouteView before;
    private final Set<TopicName> topics = new LinkedHashSet<>();
    private final Set<BrokerName> groups = new HashSet<>();
    private final Set<List<PackedBucket>> compared = new HashSet<>(); // many broker names make the same change
    private boolean unorderedTopicsChanged;

    private TouchedTopics(RouteView before) {
        this.before = before;
    }

    /**
     * Returns the topics whose routes may have changed. The time is linear in the changes, and in the topics of
     * existing broker names that changed in a way that routes show.
     *
     * @param changes all changes of all entries between the two views
     */
    public static Set<TopicName> between(RouteView before, List<RouteChange> changes, RouteView after) {
        TouchedTopics touched = new TouchedTopics(before);
        changes.forEach(touched::add);
        if (touched.unorderedTopicsChanged) {
            // A group whose master fell silent within these changes was touched by that fence.
            before.groupMap().keySet().stream()
                    .filter(touched::hadSilentReplica)
                    .forEach(touched.groups::add);
        }
        // The topics of a new group are touched already, since these changes added them. Skipping such groups saves a
        // walk over all topics while hundreds of brokers register.
        touched.groups.removeIf(name -> before.group(name) == null);
        if (!touched.groups.isEmpty()) {
            // A topic that joined or left a group within these changes was touched by its own change.
            after.topicIndex().forEachName(touched.groups::contains, touched.topics::add);
        }
        return touched.topics;
    }

    private void add(RouteChange routeChange) {
        switch (routeChange) {
            case RouteChange.GroupPut change -> putGroup(change);
            case RouteChange.GroupRemoved change -> groups.add(change.name());
            case RouteChange.ReplicaPut change -> touch(change.replica().key(), change.replica());
            case RouteChange.ReplicaRemoved change -> touch(change.key(), null);
            case RouteChange.TopicsReplaced change -> replaceTopics(change);
            case RouteChange.KvPut change -> putItem(change);
            case RouteChange.KvRemoved change -> touch(change.item());
            case RouteChange.SettingPut change -> putSetting(change);
            case RouteChange.FailoverGroupPut change -> putFailoverGroup(change);
            case RouteChange.TombstonePut _, RouteChange.TombstoneRemoved _ -> {
                // The topic is removed or added by a change of its own.
            }
            case RouteChange.NamespacePut _, RouteChange.FailoverGroupRemoved _ -> {
                // No route shows an empty namespace, or a group without replicas.
            }
            case RouteChange.MembershipPut _,
                    RouteChange.UnregisterPut _,
                    RouteChange.SessionPut _,
                    RouteChange.SessionRemoved _ -> {
                // No route shows these rows.
            }
        }
    }

    private void putGroup(RouteChange.GroupPut change) {
        GroupRecord row = change.group();
        GroupView known = before.group(row.name());
        if (known == null
                || !known.row().cluster().equals(row.cluster())
                || (known.row().mask() == null) != (row.mask() == null)) {
            groups.add(row.name());
        }
    }

    private void touch(BrokerKey key, ReplicaRecord replica) {
        ReplicaRecord former = before.replica(key);
        if (hadSilentReplica(key.name())
                || (replica != null && replica.isFencedForSilence())
                || !showsAlike(former, replica)
                || showsLaterElection(former) != showsLaterElection(replica)) {
            groups.add(key.name());
        }
    }

    /** Any change of such a group's replicas or roles may decide which silent replicas are shown. */
    private boolean hadSilentReplica(BrokerName name) {
        GroupView group = before.group(name);
        return group != null && group.replicas().values().stream().anyMatch(ReplicaRecord::isFencedForSilence);
    }

    private boolean showsLaterElection(ReplicaRecord replica) {
        return replica != null
                && before.failoverGroup(replica.key().name())
                        .routedMaster()
                        .filter(master -> master.isOlderThan(replica))
                        .isPresent();
    }

    /** Returns whether two records of a replica look the same in routes, as {@link BrokerGroupSummary} shows them. */
    private static boolean showsAlike(ReplicaRecord one, ReplicaRecord other) {
        boolean oneShown = one != null && !one.isFenced();
        boolean otherShown = other != null && !other.isFenced();
        if (!oneShown || !otherShown) {
            return oneShown == otherShown;
        }
        return one.address().equals(other.address())
                && one.cluster().equals(other.cluster())
                && one.actingMaster() == other.actingMaster()
                && Objects.equals(one.zone(), other.zone())
                && one.filterServers().equals(other.filterServers());
    }

    private void replaceTopics(RouteChange.TopicsReplaced change) {
        PackedBucket former = before.topicsOf(change.broker()).packed(change.bucket());
        if (compared.add(List.of(former, change.packed()))) {
            // Comparing in both directions also finds the removed topics, and those that have lost their mapping.
            change.packed().differenceFrom(former).stream().forEach(this::touch);
            former.differenceFrom(change.packed()).stream().forEach(this::touch);
        }
    }

    private void touch(ReportedTopic topic) {
        topics.add(topic.name());
    }

    private void putItem(RouteChange.KvPut change) {
        touch(change.item());
        if (change.item().namespace().equals(OuterAddressMapping.NAMESPACE)) {
            touch(
                    change.item(),
                    new OuterAddresses(
                            Map.of(change.item().key(), change.value().text())));
        }
    }

    private void touch(KvKey item) {
        if (item.namespace().equals(KvNamespace.ORDER_TOPIC_CONFIG)) {
            topics.add(new TopicName(item.key()));
        } else if (item.namespace().equals(UnorderedTopics.NAMESPACE)) {
            unorderedTopicsChanged = true;
        } else if (item.namespace().equals(OuterAddressMapping.NAMESPACE)) {
            touch(item, before.configuration().addresses(AddressView.OUTER));
        }
    }

    /** A well-formed outer address affects its own broker name, and the names of the mappings that clash with it. */
    private void touch(KvKey key, OuterAddresses holder) {
        OuterAddressMapping mapping = holder.mappings().get(key.key());
        if (mapping != null) {
            groups.add(mapping.broker());
            before.configuration()
                    .addresses(AddressView.OUTER)
                    .clashesOf(mapping)
                    .forEach(other -> groups.add(other.broker()));
        }
    }

    private void putSetting(RouteChange.SettingPut change) {
        Configuration configuration = before.configuration();
        if (configuration.settings().isOn(change.setting()) == change.on()) {
            return;
        }
        if (change.setting() == ClusterSetting.ORDER_MESSAGE_ENABLE
                && configuration.items(KvNamespace.ORDER_TOPIC_CONFIG) != null) {
            configuration.items(KvNamespace.ORDER_TOPIC_CONFIG).keySet().forEach(key -> topics.add(new TopicName(key)));
        } else if (change.setting() == ClusterSetting.SUPPORT_ACTING_MASTER) {
            before.groupMap().forEach((name, group) -> {
                if (group.listed() != null
                        && group.listed().group().actingMaster()
                        && !group.listed().group().hasMaster()) {
                    groups.add(name);
                }
            });
        } else if (change.setting() == ClusterSetting.STOCK_QUEUE_ORDER
                || change.setting() == ClusterSetting.OUTER_WITHOUT_VIP_CHANNEL) {
            groups.addAll(before.groupMap().keySet());
        }
    }

    private void putFailoverGroup(RouteChange.FailoverGroupPut change) {
        FailoverGroup row = change.group();
        if (hadSilentReplica(row.name())
                || !before.failoverGroup(row.name()).routedMaster().equals(row.routedMaster())) {
            groups.add(row.name());
        }
    }
}
