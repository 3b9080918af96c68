package io.github.raftns.namesrv.broker.proposal;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.DeleteKv;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class NoOpDetectorTest {
    private static final List<Command> ADMINISTRATION = List.of(
            put("k", "v"),
            put("k", "w"),
            put("l", "v"),
            new DeleteKv(item("k")),
            new DeleteKv(item("l")),
            new ChangePermission(new BrokerName("a"), false, 1),
            new ChangePermission(new BrokerName("a"), true, 2),
            new ChangePermission(new BrokerName("b"), false, 3),
            new DeleteTopic(new TopicName("s"), null),
            new DeleteTopic(new TopicName("t"), null),
            new DeleteTopic(new TopicName("t"), new ClusterName("c1")),
            new DeleteTopic(new TopicName("t"), new ClusterName("c2")),
            topic("t", Map.of("a", 4)),
            topic("t", Map.of("a", 8)),
            topic("t", Map.of("a", 4, "b", 4)),
            settings(true, false),
            settings(false, false),
            settings(false, true));

    /** The commands that build the states against which the admin commands are checked. */
    private static final List<Command> BROKERS = List.of(
            registers(broker("a").with("s", "t")),
            registers(broker("a").versioned(2).with("s", "t")),
            registers(broker("a", 1).in("c2").with("t")),
            registers(broker("b").in("c2").with("t")),
            new UnregisterBroker(broker("b").in("c2").identity(), new Epoch(1)),
            new UnregisterBroker(broker("a").identity(), new Epoch(1)));

    @Test
    void aCommandIsANoOpExactlyWhenTheStateMachineAcceptsItAndChangesNoRow() {
        int[] said = new int[ADMINISTRATION.size()];
        int[] unsaid = new int[ADMINISTRATION.size()];
        for (int seed = 1; seed <= 60; seed++) {
            Random random = new Random(seed);
            InMemoryLog log = new InMemoryLog();
            for (int step = 0; step < 80; step++) {
                if (random.nextInt(4) == 0) {
                    log.append(BROKERS.get(random.nextInt(BROKERS.size())));
                }
                if (random.nextInt(6) == 0) {
                    fenceSomebody(log, random);
                }
                int next = random.nextInt(ADMINISTRATION.size());
                Command command = ADMINISTRATION.get(next);
                boolean says = NoOpDetector.isNoOp(log.views().view(), command);
                SortedMap<String, String> before = log.rows();
                boolean holds = log.append(command).isSuccess();
                assertThat(says)
                        .as("seed %d, step %d, %s", seed, step, command)
                        .isEqualTo(holds && log.rows().equals(before));
                (says ? said : unsaid)[next]++;
            }
        }
        assertThat(said).as("states that say it").doesNotContain(0);
        assertThat(unsaid).as("states that do not").doesNotContain(0);
    }

    private static void fenceSomebody(InMemoryLog log, Random random) {
        List<ReplicaRecord> replicas = log.views().view().groups().stream()
                .flatMap(group -> group.replicas().values().stream())
                .toList();
        if (!replicas.isEmpty()) {
            ReplicaRecord replica = replicas.get(random.nextInt(replicas.size()));
            log.append(new FenceBroker(replica.key(), replica.epoch(), log.term(), FenceCause.MERELY_SILENT, 1));
        }
    }

    private static RegisterBroker registers(Brokers broker) {
        return new RegisterBroker(broker.registration(), null, true, 1);
    }

    private static KvKey item(String key) {
        return new KvKey(new KvNamespace("NS"), key);
    }

    private static PutKv put(String key, String value) {
        return new PutKv(item(key), new KvValue(value));
    }

    private static PutTopic topic(String topic, Map<String, Integer> queues) {
        TreeMap<BrokerName, TopicConfig> all = new TreeMap<>();
        queues.forEach((name, count) ->
                all.put(new BrokerName(name), Brokers.topic(topic, count).config()));
        return new PutTopic(new TopicName(topic), all);
    }

    private static ChangeSettings settings(boolean on, boolean initial) {
        return new ChangeSettings(new TreeMap<>(Map.of(ClusterSetting.ORDER_MESSAGE_ENABLE, on)), initial);
    }
}
