package io.github.raftns.namesrv.state.view;

import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.row.SessionRecord;
import io.github.raftns.namesrv.state.row.Tombstone;
import io.github.raftns.namesrv.state.row.UnregisterRecord;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.TopicName;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.pcollections.PSortedMap;

/**
 * Applies a batch of changes to a {@link RouteView} and builds the next one. Each group and namespace that the batch
 * touches is copied once, however many of its rows change, and a {@link TopicBucket} once for each replaced packed
 * bucket. Rows of one batch may come in any order. The removal of a row that is not there changes nothing.
 *
 * <p>Used by {@link RouteViewHolder} for one batch, on its thread.
 */
final class ViewEdit {
    private final RouteView before;
    private final Map<BrokerName, GroupViewEdit> groups = new HashMap<>();
    private final TopicIndex.Edit topics;
    private final ConfigurationEdit configuration;
    private PSortedMap<SessionId, SessionRecord> sessions;
    private PSortedMap<Integer, UnregisterRecord> unregisters;
    private PSortedMap<BrokerName, FailoverGroup> failoverGroups;
    private long otherWeightChange; // of tombstones and failover groups with replicas
    private long cleanedBytes;
    private boolean topicNamesChanged;

    ViewEdit(RouteView before) {
        this.before = before;
        this.configuration = new ConfigurationEdit(before.configuration());
        this.topics = before.topicIndex().edit();
        this.sessions = before.sessions();
        this.unregisters = before.unregisters();
        this.failoverGroups = before.failoverMap();
        this.cleanedBytes = before.cleanedBytes();
    }

    void apply(RouteChange routeChange) {
        switch (routeChange) {
            case RouteChange.GroupPut change -> group(change.group().name()).putRow(change.group());
            case RouteChange.GroupRemoved change -> group(change.name()).removeRow();
            case RouteChange.ReplicaPut change ->
                group(change.replica().key().name()).putReplica(change.replica());
            case RouteChange.ReplicaRemoved change ->
                group(change.key().name()).removeReplica(change.key().id());
            case RouteChange.TopicsReplaced change -> replaceTopics(change);
            case RouteChange.TombstonePut change -> putTombstone(change);
            case RouteChange.TombstoneRemoved change -> removeTombstone(change.broker(), change.topic());
            case RouteChange.KvPut change -> configuration.put(change.item(), change.value());
            case RouteChange.KvRemoved change -> configuration.remove(change.item());
            case RouteChange.NamespacePut change -> configuration.put(change.namespace());
            case RouteChange.SettingPut change -> configuration.set(change.setting(), change.on());
            case RouteChange.FailoverGroupRemoved change -> removeFailoverGroup(change.name());
            case RouteChange.FailoverGroupPut change -> putFailoverGroup(change);
            case RouteChange.MembershipPut change -> configuration.set(change.membership());
            case RouteChange.UnregisterPut change ->
                unregisters = unregisters.plus(change.record().slot(), change.record());
            case RouteChange.SessionPut change ->
                sessions = sessions.plus(change.session().id(), change.session());
            case RouteChange.SessionRemoved change -> sessions = sessions.minus(change.session());
        }
    }

    private void replaceTopics(RouteChange.TopicsReplaced change) {
        GroupViewEdit group = group(change.broker());
        int bucket = change.bucket();
        PackedBucket former = group.packed(bucket);
        PackedBucket packed = topics.replace(group.name(), bucket, former, change.packed());
        group.replaceBucket(bucket, packed);
        topicNamesChanged = topicNamesChanged
                || packed.size() != former.size()
                || !packed.missingFrom(former).isEmpty();
    }

    private void putTombstone(RouteChange.TombstonePut change) {
        Tombstone tombstone = change.tombstone();
        removeTombstone(tombstone.broker(), tombstone.topic());
        group(tombstone.broker()).addTombstone(tombstone);
        otherWeightChange += RowWeight.of(tombstone);
    }

    private void removeTombstone(BrokerName broker, TopicName topic) {
        Tombstone removed = group(broker).removeTombstone(topic);
        if (removed != null) {
            otherWeightChange -= RowWeight.of(removed);
        }
    }

    private void putFailoverGroup(RouteChange.FailoverGroupPut change) {
        FailoverGroup row = change.group();
        removeFailoverGroup(row.name());
        addWeight(row, RowWeight.of(row));
        failoverGroups = failoverGroups.plus(row.name(), row);
        group(row.name()); // makes freeze rebuild the group's summaries
    }

    private void removeFailoverGroup(BrokerName name) {
        FailoverGroup former = failoverGroups.get(name);
        if (former != null) {
            addWeight(former, -RowWeight.of(former));
            failoverGroups = failoverGroups.minus(name);
        }
    }

    private void addWeight(FailoverGroup row, long bytes) {
        if (row.exists()) {
            otherWeightChange += bytes;
        } else {
            cleanedBytes += bytes;
        }
    }

    /** @throws IllegalStateException when a broker name has rows but no group */
    RouteView freeze(AppliedPoint at) {
        PSortedMap<BrokerName, GroupView> nextGroups = before.groupMap();
        int brokerCount = before.brokerCount();
        Configuration nextConfiguration = configuration.freeze();
        long weight = before.weightBytes()
                - before.surplusCleanedBytes()
                + otherWeightChange
                + nextConfiguration.weightBytes()
                - before.configuration().weightBytes();
        boolean summariesChanged = false;
        boolean presenceChanged = topicNamesChanged;
        for (GroupViewEdit edit : groups.values()) {
            GroupView old = edit.before();
            GroupView fresh = edit.freeze(Objects.requireNonNullElseGet(
                    failoverGroups.get(edit.name()), () -> FailoverGroup.absent(edit.name())));
            nextGroups = fresh == null ? nextGroups.minus(edit.name()) : nextGroups.plus(edit.name(), fresh);
            BrokerGroupSummary oldListed = old == null ? null : old.listed();
            BrokerGroupSummary freshListed = fresh == null ? null : fresh.listed();
            summariesChanged |= !Objects.equals(oldListed, freshListed);
            presenceChanged |= (oldListed == null) != (freshListed == null);
            brokerCount += (fresh == null ? 0 : fresh.replicas().size())
                    - (old == null ? 0 : old.replicas().size());
            weight += (fresh == null ? 0 : fresh.weightBytes()) - (old == null ? 0 : old.weightBytes());
        }
        boolean addressesChanged = nextConfiguration.addresses(AddressView.OUTER)
                != before.configuration().addresses(AddressView.OUTER);
        return new RouteView(
                at,
                nextGroups,
                topics.freeze(),
                sessions,
                unregisters,
                failoverGroups,
                brokerCount,
                weight,
                cleanedBytes,
                !summariesChanged && nextConfiguration.sameRouteOptions(before.configuration())
                        ? before.routeBasis()
                        : new RouteBasis(),
                summariesChanged || addressesChanged ? new ClusterInfoBodies() : before.clusterInfoBodies(),
                presenceChanged ? new LazyBody() : before.topicListBody(),
                nextConfiguration);
    }

    private GroupViewEdit group(BrokerName name) {
        GroupViewEdit edit = groups.get(name);
        if (edit == null) {
            edit = new GroupViewEdit(name, before.group(name));
            groups.put(edit.name(), edit);
        }
        return edit;
    }
}
