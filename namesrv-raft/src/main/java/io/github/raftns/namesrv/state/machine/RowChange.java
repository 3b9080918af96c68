package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.row.RouteChange;

/** Converts a {@link RouteChange} to the row that it writes, and a stored row back to a change. Stateless. */
final class RowChange {
    private RowChange() {}

    /** A row's bytes; the value is null when the change removes it. */
    @SuppressWarnings("ArrayRecordComponent") // internal and short-lived: never compared, never kept
    record Row(byte[] key, byte[] value) {}

    static Row row(RouteChange change) {
        ToRow toRow = new ToRow();
        change.accept(toRow);
        return toRow.row;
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
            case APPLIED, EVENT, EVENT_RANGE -> throw new IllegalArgumentException("no view holds " + kind.title());
        };
    }

    private static final class ToRow implements RouteChange.Visitor {
        private Row row;

        @Override
        public void on(RouteChange.GroupPut change) {
            row = new Row(RowKeys.group(change.group().name()), RowValues.of(change.group()));
        }

        @Override
        public void on(RouteChange.GroupRemoved change) {
            row = new Row(RowKeys.group(change.name()), null);
        }

        @Override
        public void on(RouteChange.ReplicaPut change) {
            row = new Row(RowKeys.replica(change.replica().key()), RowValues.of(change.replica()));
        }

        @Override
        public void on(RouteChange.ReplicaRemoved change) {
            row = new Row(RowKeys.replica(change.key()), null);
        }

        @Override
        public void on(RouteChange.TopicsReplaced change) {
            row = new Row(RowKeys.topics(change.broker(), change.bucket()), RowValues.of(change.chunk()));
        }

        @Override
        public void on(RouteChange.TombstonePut change) {
            row = new Row(
                    RowKeys.tombstone(
                            change.tombstone().broker(), change.tombstone().topic()),
                    RowValues.of(change.tombstone()));
        }

        @Override
        public void on(RouteChange.TombstoneRemoved change) {
            row = new Row(RowKeys.tombstone(change.broker(), change.topic()), null);
        }

        @Override
        public void on(RouteChange.NamespacePut change) {
            row = new Row(RowKeys.namespace(change.namespace()), RowValues.of(change.namespace()));
        }

        @Override
        public void on(RouteChange.KvPut change) {
            row = new Row(RowKeys.kv(change.item()), RowValues.of(change.value()));
        }

        @Override
        public void on(RouteChange.KvRemoved change) {
            row = new Row(RowKeys.kv(change.item()), null);
        }

        @Override
        public void on(RouteChange.SettingPut change) {
            row = new Row(RowKeys.setting(change.setting()), RowValues.ofSetting(change.on()));
        }

        @Override
        public void on(RouteChange.FailoverGroupRemoved change) {
            row = new Row(RowKeys.failoverGroup(change.name()), null);
        }

        @Override
        public void on(RouteChange.FailoverGroupPut change) {
            row = new Row(RowKeys.failoverGroup(change.group().name()), RowValues.ofFailoverGroup(change.group()));
        }

        @Override
        public void on(RouteChange.MembershipPut change) {
            row = new Row(RowKeys.membership(), RowValues.of(change.membership()));
        }

        @Override
        public void on(RouteChange.UnregisterPut change) {
            row = new Row(RowKeys.unregister(change.record().slot()), UnregisterRows.value(change.record()));
        }

        @Override
        public void on(RouteChange.SessionPut change) {
            row = new Row(RowKeys.session(change.session().id()), SessionValues.of(change.session()));
        }

        @Override
        public void on(RouteChange.SessionRemoved change) {
            row = new Row(RowKeys.session(change.session()), null);
        }
    }
}
