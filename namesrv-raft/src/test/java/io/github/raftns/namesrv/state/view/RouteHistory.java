package io.github.raftns.namesrv.state.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.row.SessionRecord;
import io.github.raftns.namesrv.state.row.Tombstone;
import io.github.raftns.rpc.codec.MemberGroupBody;
import io.github.raftns.rpc.message.UnitTopicsRequest;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.rpc.model.UnorderedTopics;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A random history that a state machine could have made, beside a plain model of its rows; and all that can be asked of
 * a view over its small world of names.
 */
final class RouteHistory {
    private static final List<String> BROKERS = List.of("b1", "b2", "b3", "b4");

    /** The first two share a bucket, and the last two even their hash. */
    static final List<String> TOPICS = List.of("T", "Uz", "V", "Aa", "BB");

    private static final KvNamespace OTHER_NAMESPACE = new KvNamespace("OTHER");
    private static final List<String> ZONES = List.of("east", "West", "nowhere");

    private final Random random;
    private final Map<BrokerName, GroupRecord> groups = new TreeMap<>();
    private final Map<BrokerKey, ReplicaRecord> replicas = new TreeMap<>();
    private final Map<List<String>, ReportedTopic> topics = new LinkedHashMap<>();
    private final Map<List<String>, Tombstone> tombstones = new LinkedHashMap<>();
    private final Set<KvNamespace> namespaces = new TreeSet<>();
    private final Map<KvKey, KvValue> items = new TreeMap<>();
    private final Map<ClusterSetting, Boolean> settings = new TreeMap<>();
    private final Map<SessionId, SessionRecord> sessions = new TreeMap<>();
    private long revision;

    RouteHistory(long seed) {
        random = new Random(seed);
    }

    /** The changes of a few entries, after which every name with rows has its group. */
    List<RouteChange> nextBatch() {
        List<RouteChange> batch = new ArrayList<>();
        int changes = 1 + random.nextInt(8);
        for (int i = 0; i < changes; i++) {
            change(pick(BROKERS), pick(TOPICS), batch);
        }
        return batch;
    }

    List<RouteChange> rows() {
        List<RouteChange> rows = new ArrayList<>();
        tombstones.values().forEach(tombstone -> rows.add(new RouteChange.TombstonePut(tombstone)));
        BROKERS.forEach(broker -> rows.addAll(Rows.topics(broker, topicsOf(broker))));
        replicas.values().forEach(replica -> rows.add(new RouteChange.ReplicaPut(replica)));
        groups.values().forEach(group -> rows.add(new RouteChange.GroupPut(group)));
        items.forEach((item, value) -> rows.add(new RouteChange.KvPut(item, value)));
        namespaces.forEach(namespace -> rows.add(new RouteChange.NamespacePut(namespace)));
        settings.forEach((setting, on) -> rows.add(new RouteChange.SettingPut(setting, on)));
        sessions.values().forEach(session -> rows.add(new RouteChange.SessionPut(session)));
        return rows;
    }

    /** Everything that can be asked, by question. Asked in a random order, so that caches fill in different ways. */
    Map<String, Optional<EncodedBody>> answers(RouteView view) {
        return answers(view, random);
    }

    static Map<String, Optional<EncodedBody>> answers(RouteView view, Random order) {
        List<String> questions = new ArrayList<>(List.of("clusters", "topics", "system"));
        List.of("CL", "C2", "OTHER", "none").forEach(cluster -> questions.add("cluster " + cluster));
        List.of(UnitTopicsRequest.Kind.values()).forEach(kind -> questions.add("unit " + kind));
        BROKERS.forEach(broker -> questions.add("members " + broker));
        for (String topic : TOPICS) {
            questions.add("tag " + topic);
            for (String dialect : List.of("standard", "legacy")) {
                questions.add("route " + topic + ' ' + dialect);
                ZONES.forEach(zone -> questions.add("route " + topic + ' ' + dialect + ' ' + zone));
            }
        }
        Collections.shuffle(questions, order);
        Map<String, Optional<EncodedBody>> answers = new TreeMap<>();
        questions.forEach(question -> answers.put(question, answer(view, question)));
        return answers;
    }

    static void assertSameRows(List<RouteChange> actual, List<RouteChange> expected) {
        assertThat(new HashSet<>(actual)).isEqualTo(new HashSet<>(expected));
        assertThat(actual).hasSameSizeAs(expected);
    }

    private static Optional<EncodedBody> answer(RouteView view, String question) {
        String[] words = question.split(" ", -1);
        return switch (words[0]) {
            case "clusters" -> Optional.of(view.clusterInfo());
            case "topics" -> Optional.of(view.topicList());
            case "system" -> Optional.of(view.systemTopics(AddressView.REGISTERED));
            case "cluster" -> Optional.of(view.topicsOfCluster(new ClusterName(words[1])));
            case "unit" -> Optional.of(view.unitTopics(UnitTopicsRequest.Kind.valueOf(words[1])));
            case "members" ->
                Optional.of(MemberGroupBody.encode(
                        new ClusterName("CL"), new BrokerName(words[1]), view.memberGroup(new BrokerName(words[1]))));
            case "tag" -> Optional.of(EncodedBody.utf8(view.routeTag(new TopicName(words[1]))));
            case "route" ->
                view.route(new TopicName(words[1]), words[2].equals("standard"), words.length > 3 ? words[3] : null);
            default -> throw new IllegalArgumentException(question);
        };
    }

    private void change(String broker, String topic, List<RouteChange> batch) {
        switch (random.nextInt(14)) {
            case 0, 1, 2 -> putReplica(broker, batch);
            case 3 -> removeReplica(broker, batch);
            case 4, 5, 6 -> putTopic(broker, topic, batch);
            case 7 -> removeTopic(broker, topic, batch);
            case 8 -> touch(broker, random.nextBoolean(), batch);
            case 9 -> putItem(topic, batch);
            case 10 -> removeItem(topic, batch);
            case 11 -> putSetting(batch);
            case 12 -> changeSession(batch);
            default -> changeTombstone(broker, topic, batch);
        }
        dropWhenBare(broker, batch);
    }

    private void putReplica(String broker, List<RouteChange> batch) {
        long id = random.nextInt(3);
        Rows.ReplicaSketch sketch = Rows.replica(broker, id, broker + "-" + random.nextInt(2) + "-" + id + ":1")
                .cluster(random.nextInt(4) == 0 ? "OTHER" : "CL")
                .acting(pick(List.of(ActingMaster.values())))
                .zone(random.nextBoolean() ? null : pick(List.of("east", "EAST", "west")));
        if (random.nextInt(4) == 0) {
            sketch = sketch.filters("f:" + random.nextInt(2));
        }
        RouteChange.ReplicaPut put = (RouteChange.ReplicaPut) sketch.put(random.nextInt(3));
        if (random.nextInt(4) == 0) {
            put = new RouteChange.ReplicaPut(put.replica()
                    .withFence(new ReplicaRecord.Fence(new LogIndex(1), 7, pick(List.of(FenceCause.values())))));
        }
        replicas.put(put.replica().key(), put.replica());
        batch.add(put);
        touch(broker, random.nextInt(6) == 0, batch);
    }

    private void removeReplica(String broker, List<RouteChange> batch) {
        RouteChange.ReplicaRemoved removed = (RouteChange.ReplicaRemoved) Rows.replicaGone(broker, random.nextInt(3));
        replicas.remove(removed.key());
        batch.add(removed);
        touchKnown(broker, batch);
    }

    private void putTopic(String broker, String topic, List<RouteChange> batch) {
        RouteChange.TopicsReplaced put = (RouteChange.TopicsReplaced)
                switch (random.nextInt(5)) {
                    case 0 -> Rows.staticTopic(broker, topic, pick(BROKERS), random.nextInt(3));
                    case 1 -> Rows.flagged(broker, topic, random.nextInt(4));
                    default -> Rows.topic(broker, topic, 1 + random.nextInt(2), 4 + random.nextInt(4));
                };
        topics.put(List.of(broker, topic), put.packed().topicAt(0));
        batch.add(bucketRow(broker, topic));
        touch(broker, false, batch);
    }

    private void removeTopic(String broker, String topic, List<RouteChange> batch) {
        topics.remove(List.of(broker, topic));
        batch.add(bucketRow(broker, topic));
        touchKnown(broker, batch);
    }

    private void changeTombstone(String broker, String topic, List<RouteChange> batch) {
        if (random.nextBoolean()) {
            RouteChange.TombstonePut put = (RouteChange.TombstonePut) Rows.tombstone(broker, topic, revision);
            tombstones.put(List.of(broker, topic), put.tombstone());
            batch.add(put);
            touch(broker, false, batch);
        } else {
            tombstones.remove(List.of(broker, topic));
            batch.add(new RouteChange.TombstoneRemoved(new BrokerName(broker), new TopicName(topic)));
            touchKnown(broker, batch);
        }
    }

    private void putItem(String topic, List<RouteChange> batch) {
        KvNamespace namespace =
                pick(List.of(OTHER_NAMESPACE, UnorderedTopics.NAMESPACE, KvNamespace.ORDER_TOPIC_CONFIG));
        RouteChange.KvPut put = new RouteChange.KvPut(
                new KvKey(namespace, topic), new KvValue(pick(BROKERS) + ":" + random.nextInt(3)));
        if (namespaces.add(namespace)) {
            batch.add(new RouteChange.NamespacePut(namespace));
        }
        items.put(put.item(), put.value());
        batch.add(put);
    }

    private void removeItem(String topic, List<RouteChange> batch) {
        RouteChange.KvRemoved removed =
                (RouteChange.KvRemoved) (random.nextBoolean() ? Rows.orderGone(topic) : Rows.unorderedGone(topic));
        items.remove(removed.item());
        batch.add(removed);
    }

    private void putSetting(List<RouteChange> batch) {
        ClusterSetting setting =
                pick(List.of(ClusterSetting.ORDER_MESSAGE_ENABLE, ClusterSetting.SUPPORT_ACTING_MASTER));
        boolean on = random.nextInt(4) != 0;
        settings.put(setting, on);
        batch.add(new RouteChange.SettingPut(setting, on));
    }

    private void changeSession(List<RouteChange> batch) {
        SessionId id = new SessionId(1 + random.nextInt(3));
        if (random.nextInt(3) == 0) {
            sessions.remove(id);
            batch.add(new RouteChange.SessionRemoved(id));
        } else {
            SessionRecord used =
                    new SessionRecord(id, new LogIndex(random.nextInt(100)), 1, Collections.emptySortedMap());
            sessions.put(id, used);
            batch.add(new RouteChange.SessionPut(used));
        }
    }

    private void touchKnown(String broker, List<RouteChange> batch) {
        if (groups.containsKey(new BrokerName(broker))) {
            touch(broker, false, batch);
        }
    }

    private void touch(String broker, boolean masked, List<RouteChange> batch) {
        revision++;
        GroupRecord before = groups.get(new BrokerName(broker));
        GroupRecord.Mask mask = masked ? new GroupRecord.Mask(new LogIndex(revision), 1, false) : null;
        GroupRecord group = new GroupRecord(
                new BrokerName(broker),
                before == null ? new ClusterName(random.nextBoolean() ? "CL" : "C2") : before.cluster(),
                new LogIndex(revision),
                mask);
        groups.put(group.name(), group);
        // rows of one entry come in no particular order
        batch.add(random.nextInt(batch.size() + 1), new RouteChange.GroupPut(group));
        batch.removeIf(change -> change instanceof RouteChange.GroupPut put
                && put.group().name().equals(group.name())
                && !put.group().equals(group));
        batch.removeIf(change -> change instanceof RouteChange.GroupRemoved removed
                && removed.name().equals(group.name()));
    }

    private void dropWhenBare(String broker, List<RouteChange> batch) {
        BrokerName name = new BrokerName(broker);
        boolean bare = replicas.keySet().stream().noneMatch(key -> key.name().equals(name))
                && topics.keySet().stream().noneMatch(key -> key.get(0).equals(broker))
                && tombstones.keySet().stream().noneMatch(key -> key.get(0).equals(broker))
                && groups.containsKey(name)
                && groups.get(name).mask() == null;
        if (bare) {
            groups.remove(name);
            batch.add(new RouteChange.GroupRemoved(name));
        }
    }

    private TopicSet topicsOf(String broker) {
        return TopicSet.of(TOPICS.stream()
                .map(topic -> report(broker, topic))
                .filter(Objects::nonNull)
                .toList());
    }

    private RouteChange bucketRow(String broker, String topic) {
        int bucket = PackedBucket.bucketOf(new TopicName(topic));
        return new RouteChange.TopicsReplaced(
                new BrokerName(broker), bucket, topicsOf(broker).packed(bucket));
    }

    /** What the model says of one row. */
    ReportedTopic report(String broker, String topic) {
        return topics.get(List.of(broker, topic));
    }

    void assertCounts(RouteView view) {
        assertThat(view.brokerCount()).isEqualTo(replicas.size());
        assertThat(view.sessionCount()).isEqualTo(sessions.size());
        sessions.forEach((id, session) -> assertThat(view.session(id)).isEqualTo(session));
        assertThat(view.weightBytes())
                .isEqualTo(rows().stream().mapToLong(RouteHistory::weight).sum());
        assertThat(view.topicCount()).isEqualTo((int)
                topics.keySet().stream().map(key -> key.get(1)).distinct().count());
        for (String topic : TOPICS) {
            List<String> holders = BROKERS.stream()
                    .filter(broker -> report(broker, topic) != null)
                    .toList();
            assertThat(view.brokersOf(new TopicName(topic)))
                    .map(BrokerName::value)
                    .isEqualTo(holders);
            assertThat(view.hasRoute(new TopicName(topic)))
                    .isEqualTo(view.route(new TopicName(topic), true, null).isPresent())
                    .isEqualTo(view.routedTopics().contains(new TopicName(topic)));
        }
        for (String broker : BROKERS) {
            GroupView group = view.group(new BrokerName(broker));
            assertThat(group == null ? null : group.row()).isEqualTo(groups.get(new BrokerName(broker)));
            assertThat(group == null ? 0 : group.topicCount()).isEqualTo((int) topics.keySet().stream()
                    .filter(key -> key.get(0).equals(broker))
                    .count());
            for (String topic : TOPICS) {
                assertThat(view.topic(new BrokerName(broker), new TopicName(topic)))
                        .isEqualTo(report(broker, topic));
                assertThat(view.tombstone(new BrokerName(broker), new TopicName(topic)))
                        .isEqualTo(tombstones.get(List.of(broker, topic)));
            }
        }
    }

    private static long weight(RouteChange row) {
        if (row instanceof RouteChange.GroupPut put) {
            return RowWeight.of(put.group());
        } else if (row instanceof RouteChange.ReplicaPut put) {
            return RowWeight.of(put.replica());
        } else if (row instanceof RouteChange.TopicsReplaced put) {
            return RowWeight.of(put.broker(), TopicSet.ofPacked(List.of(put.packed())));
        } else if (row instanceof RouteChange.TombstonePut put) {
            return RowWeight.of(put.tombstone());
        } else if (row instanceof RouteChange.KvPut put) {
            return RowWeight.of(put.item(), put.value());
        } else if (row instanceof RouteChange.NamespacePut put) {
            return RowWeight.of(put.namespace());
        }
        return 0;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
