package io.github.raftns.namesrv.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.row.SessionRecord;
import io.github.raftns.namesrv.state.row.Tombstone;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.store.KeyValueStore;
import io.github.raftns.store.Reads;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A machine with its store and its log, one entry a batch; every entry is followed by a check of what must always hold.
 */
final class Node {
    private final KeyValueStore store;
    private final StateMachine machine;
    private final List<Logged> log = new ArrayList<>();
    private final ChangeModel model = new ChangeModel();
    private List<RouteChange> lastChanges = List.of();
    private Term term = new Term(1);

    Node(KeyValueStore store) {
        this.store = store;
        this.machine = new StateMachine(store);
        StateRows.forEach(store, model::accept);
    }

    record Logged(LogIndex index, Term term, Command command, Outcome outcome) {}

    Outcome append(Command command) {
        LogIndex index = new LogIndex(machine.applied().index().value() + 1);
        Batch batch = machine.begin();
        Outcome outcome = batch.apply(index, term, command);
        AppliedBatch applied = batch.commit();
        log.add(new Logged(index, term, command, outcome));
        lastChanges = applied.changes();
        lastChanges.forEach(model::accept);
        Invariants.check(this, applied, command, outcome);
        return outcome;
    }

    void nextTerm() {
        term = new Term(term.number() + 1);
    }

    Term term() {
        return term;
    }

    LogIndex index() {
        return machine.applied().index();
    }

    StateMachine machine() {
        return machine;
    }

    KeyValueStore store() {
        return store;
    }

    List<Logged> log() {
        return log;
    }

    ChangeModel model() {
        return model;
    }

    List<RouteChange> lastChanges() {
        return lastChanges;
    }

    /** Whether a tombstone covers a topic of the report. */
    boolean ignoresSomeOf(Registration registration) {
        BrokerIdentity broker = registration.broker();
        return registration.table().topics().stream()
                .map(topic -> tombstone(broker.name(), topic.name()))
                .flatMap(Optional::stream)
                .anyMatch(tombstone ->
                        tombstone.covers(broker.id(), registration.table().version()));
    }

    /** Whether there is a group without replicas. */
    boolean leavesSomethingBehind() {
        boolean[] found = {false};
        store.scan(RowKeys.table(RowKind.GROUP), (key, value) -> {
            BrokerName name = RowKeys.groupName(key);
            found[0] |= replicas().stream()
                    .noneMatch(replica -> replica.key().name().equals(name));
            return true;
        });
        return found[0];
    }

    Optional<GroupRecord> group(BrokerName name) {
        return Optional.ofNullable(store.get(RowKeys.group(name)))
                .map(value -> RowValues.group(RowKeys.group(name), value));
    }

    Optional<ReplicaRecord> replica(BrokerKey key) {
        return Optional.ofNullable(store.get(RowKeys.replica(key)))
                .map(value -> RowValues.replica(RowKeys.replica(key), value));
    }

    Optional<ReportedTopic> topic(BrokerName broker, TopicName topic) {
        byte[] key = RowKeys.topics(broker, PackedBucket.bucketOf(topic));
        return Optional.ofNullable(store.get(key))
                .map(value -> RowValues.topics(key, value).get(topic));
    }

    Optional<Tombstone> tombstone(BrokerName broker, TopicName topic) {
        return Optional.ofNullable(store.get(RowKeys.tombstone(broker, topic)))
                .map(value -> RowValues.tombstone(RowKeys.tombstone(broker, topic), value));
    }

    Optional<KvValue> item(KvKey item) {
        return Optional.ofNullable(store.get(RowKeys.kv(item))).map(value -> RowValues.kv(RowKeys.kv(item), value));
    }

    boolean knows(KvNamespace namespace) {
        return store.get(RowKeys.namespace(namespace)) != null;
    }

    boolean isOn(ClusterSetting setting) {
        return SettingRows.isOn(store, setting);
    }

    List<ReplicaRecord> replicas() {
        List<ReplicaRecord> replicas = new ArrayList<>();
        store.scan(RowKeys.table(RowKind.REPLICA), (key, value) -> replicas.add(RowValues.replica(key, value)));
        return replicas;
    }

    /** Open ones, the oldest first. */
    List<SessionRecord> sessions() {
        List<SessionRecord> sessions = new ArrayList<>();
        store.scan(RowKeys.table(RowKind.SESSION), (key, value) -> sessions.add(SessionValues.session(key, value)));
        return sessions;
    }

    Base base(BrokerKey key) {
        return new Base(
                replica(key).map(ReplicaRecord::epoch).orElse(Epoch.NONE),
                group(key.name()).map(GroupRecord::revision).orElse(LogIndex.NONE));
    }

    /** All bytes of the state. */
    SortedMap<String, String> bytes() {
        return bytes(store);
    }

    /** All bytes but the applied point. */
    SortedMap<String, String> rows() {
        SortedMap<String, String> rows = bytes(store);
        assertThat(rows.remove("61")).as("applied point").isNotNull();
        return rows;
    }

    static SortedMap<String, String> bytes(Reads reads) {
        SortedMap<String, String> rows = new TreeMap<>();
        HexFormat hex = HexFormat.of();
        reads.scan(new byte[0], (key, value) -> {
            rows.put(hex.formatHex(key), hex.formatHex(value));
            return true;
        });
        return rows;
    }
}
