package io.github.raftns.namesrv.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.row.SessionRecord;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.WriteNumber;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** What must hold after every entry, whatever it was. */
final class Invariants {
    private Invariants() {}

    static void check(Node node, AppliedBatch batch, Command command, Outcome outcome) {
        digestIsThatOfTheRows(node, batch);
        changesMakeTheRows(node);
        refusalsChangeNothing(batch, command, outcome);
        revisionNamesTheLastChange(node, batch);
        rowsFitTogether(node);
        sessionsAreBounded(node);
    }

    private static void digestIsThatOfTheRows(Node node, AppliedBatch batch) {
        AppliedPoint stored = StateRows.appliedPoint(node.store());
        assertThat(stored).isEqualTo(node.machine().applied()).isEqualTo(batch.applied());
        assertThat(stored.digest()).isEqualTo(StateRows.recount(node.store()));
        assertThat(batch.digests().get(stored.index())).isEqualTo(stored.digest());
        StateDigest ofModel = StateDigest.EMPTY;
        for (RouteChange put : node.model().puts()) {
            ofModel = ofModel.plus(StateRows.digestOf(put));
        }
        assertThat(ofModel).as("digest of the view").isEqualTo(stored.digest());
    }

    private static void changesMakeTheRows(Node node) {
        SortedMap<String, RouteChange> rows = new TreeMap<>();
        StateRows.forEach(node.store(), put -> rows.put(StateRows.keyText(put), put));
        assertThat(node.model().rows()).isEqualTo(rows);
    }

    /** Of a write in a session, the refusal itself is kept, unless it is one for good. */
    private static void refusalsChangeNothing(AppliedBatch batch, Command command, Outcome outcome) {
        if (!(outcome instanceof Outcome.Refused refused)) {
            return;
        }
        if (command instanceof SequencedWrite && refused.reason() != Refusal.SESSION_EXPIRED) {
            assertThat(batch.changes()).hasSizeLessThan(2).allMatch(RouteChange.SessionPut.class::isInstance);
        } else {
            assertThat(batch.changes()).isEmpty();
        }
    }

    private static void sessionsAreBounded(Node node) {
        for (SessionRecord session : node.sessions()) {
            assertThat(session.results()).hasSizeLessThanOrEqualTo(WriteNumber.WINDOW);
            assertThat(session.used().value())
                    .isBetween(session.id().index(), node.index().value());
            session.results().values().forEach(result -> {
                if (result instanceof Outcome.Applied applied) {
                    assertThat(applied.index().value())
                            .isBetween(session.id().index() + 1, session.used().value());
                }
            });
        }
    }

    private static void revisionNamesTheLastChange(Node node, AppliedBatch batch) {
        Set<BrokerName> touched = new HashSet<>();
        batch.changes().forEach(change -> nameOf(change).ifPresent(touched::add));
        for (BrokerName name : touched) {
            List<RouteChange> ofName = batch.changes().stream()
                    .filter(change -> nameOf(change).filter(name::equals).isPresent())
                    .toList();
            if (node.group(name).isPresent()) {
                assertThat(node.group(name).orElseThrow().revision()).isEqualTo(node.index());
                assertThat(ofName.get(0)).isInstanceOf(RouteChange.GroupPut.class);
            } else {
                assertThat(ofName.get(ofName.size() - 1)).isInstanceOf(RouteChange.GroupRemoved.class);
            }
        }
        for (RouteChange put : node.model().puts()) {
            if (put instanceof RouteChange.GroupPut group
                    && !touched.contains(group.group().name())) {
                assertThat(group.group().revision()).isLessThan(node.index());
            }
        }
    }

    private static void rowsFitTogether(Node node) {
        Map<BrokerName, GroupRecord> groups = new HashMap<>();
        Set<BrokerName> withReplicas = new HashSet<>();
        Set<BrokerName> withTombstones = new HashSet<>();
        Map<BrokerName, Set<BrokerAddress>> addresses = new HashMap<>();
        Set<String> topics = new HashSet<>();
        Set<KvNamespace> namespaces = new HashSet<>();
        Set<KvNamespace> withItems = new HashSet<>();
        for (RouteChange put : node.model().puts()) {
            if (put instanceof RouteChange.GroupPut group) {
                groups.put(group.group().name(), group.group());
            } else if (put instanceof RouteChange.ReplicaPut replica) {
                ReplicaRecord record = replica.replica();
                withReplicas.add(record.key().name());
                assertThat(addresses
                                .computeIfAbsent(record.key().name(), any -> new HashSet<>())
                                .add(record.address()))
                        .as(
                                "address %s only once in %s",
                                record.address(), record.key().name())
                        .isTrue();
                assertThat(record.epoch().index())
                        .isLessThanOrEqualTo(node.index().value());
            } else if (put instanceof RouteChange.TopicsReplaced topic) {
                topic.packed().stream().forEach(one -> topics.add(topic.broker() + "/" + one.name()));
                assertThat(withReplicas).as("%s has topics", topic.broker()).contains(topic.broker());
            } else if (put instanceof RouteChange.TombstonePut tombstone) {
                withTombstones.add(tombstone.tombstone().broker());
                assertThat(topics)
                        .doesNotContain(tombstone.tombstone().broker() + "/"
                                + tombstone.tombstone().topic());
            } else if (put instanceof RouteChange.NamespacePut namespace) {
                namespaces.add(namespace.namespace());
            } else if (put instanceof RouteChange.KvPut item) {
                withItems.add(item.item().namespace());
            }
        }
        assertThat(namespaces).containsAll(withItems);
        assertThat(groups.keySet()).containsAll(withReplicas).containsAll(withTombstones);
        groups.forEach((name, group) -> assertThat(
                        withReplicas.contains(name) || withTombstones.contains(name) || group.mask() != null)
                .as("%s has a reason to be", name)
                .isTrue());
    }

    /** Empty for rows that belong to no broker name. */
    private static Optional<BrokerName> nameOf(RouteChange change) {
        return Optional.ofNullable(
                switch (change) {
                    case RouteChange.GroupPut row -> row.group().name();
                    case RouteChange.GroupRemoved row -> row.name();
                    case RouteChange.ReplicaPut row -> row.replica().key().name();
                    case RouteChange.ReplicaRemoved row -> row.key().name();
                    case RouteChange.TopicsReplaced row -> row.broker();
                    case RouteChange.TombstonePut row -> row.tombstone().broker();
                    case RouteChange.TombstoneRemoved row -> row.broker();
                    default -> null;
                });
    }
}
