package io.github.raftns.namesrv.state.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.testkit.Group;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/**
 * Compares the fence of a broker that seems to be gone with its removal, in a second log of otherwise equal entries.
 * Every answer is compared byte for byte. {@link SilentMasterTest} covers a broker that is merely silent.
 */
class FencedAnswersTest {
    private static final long TIME = 7;
    private static final List<String> NAMES = List.of("b1", "b2", "b3");
    private static final List<String> TOPICS = List.of("T", "U", "V", "W");

    private final Set<String> changedKinds = new TreeSet<>();

    @Property(tries = 150)
    void aFencedBrokerIsMissingFromEveryAnswerAsARemovedOneAndComesBackToTheByte(@ForAll long seed) {
        Random random = new Random(seed);
        InMemoryLog fenced = history(random, 40);
        replicas(fenced).forEach(replica -> fenced.append(unfence(fenced, replica)));
        InMemoryLog removed = replayed(fenced);
        Map<String, Optional<EncodedBody>> before = answers(fenced, random);
        List<ReplicaRecord> hanging = new ArrayList<>(replicas(fenced));
        hanging.removeIf(replica -> random.nextInt(3) == 0);
        Collections.shuffle(hanging, random);

        for (ReplicaRecord replica : hanging) {
            fenced.append(fence(fenced, replica));
            removed.append(expire(removed, replica));

            Map<String, Optional<EncodedBody>> now = answers(fenced, random);
            assertThat(now).as("seed %d, %s fenced", seed, replica.key()).isEqualTo(answers(removed, random));
            assertThat(now)
                    .as("seed %d, built anew", seed)
                    .isEqualTo(RouteHistory.answers(Rows.rebuilt(fenced.views().view()), random));
            note(before, now);
        }
        Collections.shuffle(hanging, random);
        hanging.forEach(replica -> fenced.append(unfence(fenced, replica)));

        assertThat(answers(fenced, random)).as("seed %d, unfenced", seed).isEqualTo(before);
        assertThat(replicas(fenced)).noneMatch(ReplicaRecord::isFenced);
    }

    /**
     * Applies random writes to both logs. Two kinds are left out, because a fence must keep more than a removal does.
     * The last live replica of a name neither leaves nor is fenced, since topics, mask and tombstones stay with fenced
     * replicas. And no topic is deleted, since its tombstone covers what a fenced broker will report again.
     */
    @Property(tries = 150)
    @Tag(Group.SLOW)
    void afterRandomWritesAFencedBrokerGivesTheSameAnswersAsARemovedOne(@ForAll long seed) {
        Random random = new Random(seed);
        InMemoryLog fenced = new InMemoryLog();
        InMemoryLog removed = new InMemoryLog();
        for (int step = 0; step < 60; step++) {
            List<ReplicaRecord> replicas = replicas(fenced);
            ReplicaRecord replica = replicas.isEmpty() ? null : replicas.get(random.nextInt(replicas.size()));
            int chosen = random.nextInt(10);
            if (chosen < 4 || replica == null) {
                both(fenced, removed, register(broker(random)));
            } else if (chosen == 4) {
                both(fenced, removed, new ChangePermission(replica.key().name(), random.nextBoolean(), TIME));
            } else if (chosen == 5) {
                both(fenced, removed, putTopic(random));
            } else if (chosen == 6) {
                both(fenced, removed, setting(random));
            } else if (replica.isFenced()) {
                fenced.append(
                        chosen == 7
                                ? expire(fenced, replica)
                                : new UnregisterBroker(replica.identity(), replica.epoch()));
                removed.append(new CompareState());
            } else if (liveOf(fenced, replica.key().name()) > 1) {
                fenced.append(chosen == 7 ? expire(fenced, replica) : fence(fenced, replica));
                removed.append(expire(removed, replica));
            }
            assertThat(answers(fenced, random))
                    .as("seed %d, step %d", seed, step)
                    .isEqualTo(answers(removed, random));
        }
    }

    /** Checks that fences change each kind of answer, since the comparison would otherwise prove nothing. */
    @Example
    void thereAreFencesThatChangeEachKindOfAnswer() {
        for (long seed = 1; seed <= 60; seed++) {
            aFencedBrokerIsMissingFromEveryAnswerAsARemovedOneAndComesBackToTheByte(seed);
        }
        assertThat(changedKinds)
                .containsExactlyInAnyOrder(
                        "clusters", "topics", "system", "cluster", "unit", "members", "route", "tag");
    }

    @Example
    void aNameWhoseReplicasAreAllFencedHasNoRouteAndKeepsItsTopicsAndItsMask() {
        InMemoryLog log = new InMemoryLog();
        log.append(register(Brokers.broker("b1", 0).with("T")));
        log.append(new ChangePermission(new BrokerName("b1"), false, TIME));
        Optional<EncodedBody> before = log.views().view().route(new TopicName("T"), true, null);

        log.append(fence(log, replicas(log).get(0)));

        RouteView view = log.views().view();
        assertThat(view.route(new TopicName("T"), true, null)).isEmpty();
        assertThat(view.topic(new BrokerName("b1"), new TopicName("T"))).isNotNull();
        assertThat(view.group(new BrokerName("b1")).isMasked()).isTrue();
        assertThat(view.group(new BrokerName("b1")).hasLiveReplica()).isFalse();
        assertThat(view.brokerCount()).isEqualTo(1);
        log.append(unfence(log, replicas(log).get(0)));
        assertThat(log.views().view().route(new TopicName("T"), true, null)).isEqualTo(before);
    }

    @Example
    void aFencedMasterLeavesItsActingSlaveToReadFromAsARemovedOne() {
        InMemoryLog log = new InMemoryLog();
        log.append(register(Brokers.broker("b1", 0).acting(ActingMaster.ENABLED).with("T")));
        log.append(register(Brokers.broker("b1", 1).acting(ActingMaster.ENABLED).with("T")));
        assertThat(text(log)).contains("\"perm\":6", "b1-0:10911");

        log.append(fence(log, replicas(log).get(0)));

        assertThat(text(log)).contains("\"perm\":4", "b1-1:10911").doesNotContain("b1-0:10911");
    }

    private static String text(InMemoryLog log) {
        EncodedBody body =
                log.views().view().route(new TopicName("T"), true, null).orElseThrow();
        return new String(body.toByteArray(), StandardCharsets.UTF_8);
    }

    private static InMemoryLog history(Random random, int length) {
        InMemoryLog log = new InMemoryLog();
        for (int step = 0; step < length; step++) {
            List<ReplicaRecord> replicas = replicas(log);
            ReplicaRecord replica = replicas.isEmpty() ? null : replicas.get(random.nextInt(replicas.size()));
            int chosen = replica == null ? 0 : random.nextInt(14);
            log.append(
                    switch (chosen) {
                        case 6 -> expire(log, replica);
                        case 7 -> new UnregisterBroker(replica.identity(), replica.epoch());
                        case 8 -> fence(log, replica);
                        case 9 -> unfence(log, replica);
                        case 10 -> new ChangePermission(replica.key().name(), random.nextBoolean(), TIME);
                        case 11 -> new DeleteTopic(new TopicName(pick(random, TOPICS)), null);
                        case 12 -> putTopic(random);
                        case 13 -> setting(random);
                        default -> register(broker(random));
                    });
        }
        return log;
    }

    private static InMemoryLog replayed(InMemoryLog log) {
        InMemoryLog twin = new InMemoryLog();
        log.entries().forEach(twin::append);
        assertThat(twin.rows()).isEqualTo(log.rows());
        return twin;
    }

    private static Brokers broker(Random random) {
        List<ReportedTopic> topics = new ArrayList<>();
        for (String topic : TOPICS) {
            if (random.nextInt(3) > 0) {
                topics.add(new ReportedTopic(
                        new TopicConfig(
                                new TopicName(topic), 4, 4 + random.nextInt(2), new Permission(6), random.nextInt(4)),
                        null));
            }
        }
        return Brokers.broker(pick(random, NAMES), random.nextInt(3))
                .in(random.nextInt(5) == 0 ? "OTHER" : "CL")
                .acting(pick(random, List.of(ActingMaster.values())))
                .zone(random.nextBoolean() ? null : pick(random, List.of("east", "west")))
                .filters(FilterServers.of(random.nextInt(3) == 0 ? List.of("f:1") : List.of()))
                .with(topics);
    }

    private static Command register(Brokers broker) {
        return new RegisterBroker(broker.registration(), null, true, TIME);
    }

    private static Command putTopic(Random random) {
        TopicName topic = new TopicName(pick(random, TOPICS));
        return new PutTopic(
                topic,
                new TreeMap<>(Map.of(
                        new BrokerName(pick(random, NAMES)), new TopicConfig(topic, 2, 2, new Permission(6), 0))));
    }

    private static Command setting(Random random) {
        return new ChangeSettings(
                new TreeMap<>(Map.of(ClusterSetting.SUPPORT_ACTING_MASTER, random.nextBoolean())), false);
    }

    private static Command fence(InMemoryLog log, ReplicaRecord replica) {
        ReplicaRecord now = now(log, replica.key());
        return new FenceBroker(now.key(), now.epoch(), log.term(), FenceCause.SEEMS_GONE, TIME);
    }

    private static Command unfence(InMemoryLog log, ReplicaRecord replica) {
        ReplicaRecord now = now(log, replica.key());
        return new UnfenceBroker(now.key(), now.epoch(), log.term());
    }

    private static Command expire(InMemoryLog log, ReplicaRecord replica) {
        ReplicaRecord now = now(log, replica.key());
        return new ExpireBroker(now.key(), now.epoch(), log.term());
    }

    private static ReplicaRecord now(InMemoryLog log, BrokerKey key) {
        ReplicaRecord replica = log.views().view().replica(key);
        assertThat(replica).as("member %s", key).isNotNull();
        return replica;
    }

    private static void both(InMemoryLog one, InMemoryLog other, Command command) {
        one.append(command);
        other.append(command);
    }

    private static List<ReplicaRecord> replicas(InMemoryLog log) {
        List<ReplicaRecord> replicas = new ArrayList<>();
        log.views()
                .view()
                .groups()
                .forEach(group -> replicas.addAll(group.replicas().values()));
        return replicas;
    }

    private static long liveOf(InMemoryLog log, BrokerName name) {
        return log.views().view().group(name).replicas().values().stream()
                .filter(replica -> !replica.isFenced())
                .count();
    }

    private static Map<String, Optional<EncodedBody>> answers(InMemoryLog log, Random order) {
        return RouteHistory.answers(log.views().view(), order);
    }

    private void note(Map<String, Optional<EncodedBody>> before, Map<String, Optional<EncodedBody>> now) {
        before.forEach((question, answer) -> {
            if (!answer.equals(now.get(question))) {
                changedKinds.add(question.split(" ", -1)[0]);
            }
        });
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
