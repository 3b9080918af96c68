package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.row.RouteChange;

/** Converts a {@link RouteChange} to the row that it writes, and a stored row back to a change. Stateless. */
final class RowChange {
    private RowChange() {}

    /** A row's bytes; the value is null when the change removes it. */
    @SuppressWarnings("ArrayRecordComponent") // internal and short-lived: never compared, never kept
    record Row(byte[] key, byte[] value) {}

    static Row row(RouteChange routeChange) {
        return switch (routeChange) {
            case RouteChange.GroupPut change ->
                new Row(RowKeys.group(change.group().name()), RowValues.of(change.group()));
            case RouteChange.GroupRemoved change -> new Row(RowKeys.group(change.name()), null);
            case RouteChange.ReplicaPut change ->
                new Row(RowKeys.replica(change.replica().key()), RowValues.of(change.replica()));
            case RouteChange.ReplicaRemoved change -> new Row(RowKeys.replica(change.key()), null);
            case RouteChange.TopicsReplaced change ->
                new Row(RowKeys.topics(change.broker(), change.bucket()), RowValues.of(change.packed()));
            case RouteChange.TombstonePut change ->
                new Row(
                        RowKeys.tombstone(
                                change.tombstone().broker(), change.tombstone().topic()),
                        RowValues.of(change.tombstone()));
            case RouteChange.TombstoneRemoved change ->
                new Row(RowKeys.tombstone(change.broker(), change.topic()), null);
            case RouteChange.NamespacePut change ->
                new Row(RowKeys.namespace(change.namespace()), RowValues.of(change.namespace()));
            case RouteChange.KvPut change -> new Row(RowKeys.kv(change.item()), RowValues.of(change.value()));
            case RouteChange.KvRemoved change -> new Row(RowKeys.kv(change.item()), null);
            case RouteChange.SettingPut change ->
                new Row(RowKeys.setting(change.setting()), RowValues.ofSetting(change.on()));
            case RouteChange.FailoverGroupRemoved change -> new Row(RowKeys.failoverGroup(change.name()), null);
            case RouteChange.FailoverGroupPut change ->
                new Row(RowKeys.failoverGroup(change.group().name()), RowValues.ofFailoverGroup(change.group()));
            case RouteChange.MembershipPut change -> new Row(RowKeys.membership(), RowValues.of(change.membership()));
            case RouteChange.UnregisterPut change ->
                new Row(RowKeys.unregister(change.record().slot()), UnregisterRows.value(change.record()));
            case RouteChange.SessionPut change ->
                new Row(RowKeys.session(change.session().id()), SessionValues.of(change.session()));
            case RouteChange.SessionRemoved change -> new Row(RowKeys.session(change.session()), null);
        };
    }

    /** Returns the change that puts this stored row, which must be of a kind that a view holds. */
    static RouteChange put(RowKind kind, byte[] key, byte[] value) {
        return switch (kind) {
            case MEMBERSHIP -> new RouteChange.MembershipPut(RowValues.membership(key, value));
            case FAILOVER_GROUP -> new RouteChange.FailoverGroupPut(RowValues.failoverGroup(key, value));
            case GROUP -> new RouteChange.GroupPut(RowValues.group(key, value));
            case REPLICA -> new RouteChange.ReplicaPut(RowValues.replica(key, value));
            case TOPICS -> {
                RowKeys.BrokerBucket place = RowKeys.brokerBucket(key);
                yield new RouteChange.TopicsReplaced(place.broker(), place.bucket(), RowValues.topics(key, value));
            }
            case FORMAT_ONE_TOPIC ->
                throw new StateFault("row " + RowKeys.text(key)
                        + " is of format 1; restore this cluster from a backup to convert it");
            case TOMBSTONE -> new RouteChange.TombstonePut(RowValues.tombstone(key, value));
            case NAMESPACE -> new RouteChange.NamespacePut(RowValues.namespace(key, value));
            case KV -> new RouteChange.KvPut(RowKeys.kvKey(key), RowValues.kv(key, value));
            case SETTING -> RowValues.setting(key, value);
            case UNREGISTER -> new RouteChange.UnregisterPut(UnregisterRows.record(key, value));
            case SESSION -> new RouteChange.SessionPut(SessionValues.session(key, value));
            case APPLIED, EVENT, EVENT_RANGE, DEPARTED_TOPICS ->
                throw new IllegalArgumentException("no view holds " + kind.title());
        };
    }
}
