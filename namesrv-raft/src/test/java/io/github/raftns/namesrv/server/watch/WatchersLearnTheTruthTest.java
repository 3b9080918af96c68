package io.github.raftns.namesrv.server.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnfenceBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.GroupView;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.UnorderedTopics;
import io.github.raftns.rpc.server.PeerAnswer;
import io.github.raftns.testkit.Group;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/**
 * Checks that every watcher ends up with the true routes, and is never sent an index from which it could not resume.
 * Two nodes apply the same log in different batches, and one of them lags. Watchers of few, many or all topics answer
 * at random times, lose messages and answers, and move between the nodes.
 */
class WatchersLearnTheTruthTest {
    private static final List<String> BROKERS = List.of("b1", "b2", "b3");
    private static final List<String> TOPICS = List.of("T", "U", "V", "W", "X", "Y");
    private static final WatchLimits LIMITS = new WatchLimits(
            4,
            100,
            1 << 20,
            2,
            3,
            30,
            50_000,
            Duration.ofSeconds(5),
            Duration.ofSeconds(30),
            Duration.ofMillis(500),
            Duration.ofSeconds(10));

    @SuppressWarnings("ArrayRecordComponent") // seats are never compared
    private record Seat(Watcher watcher, String[] topics, int[] node) {}

    @Property(tries = 1_000)
    @Tag(Group.SLOW)
    void watchersConvergeToTheRoutesAfterRandomFaults(@ForAll long seed) {
        Random random = new Random(seed);
        List<WatchedNode> nodes = List.of(new WatchedNode(LIMITS), new WatchedNode(LIMITS));
        List<Command> late = new ArrayList<>();
        List<Seat> seats = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            String[] topics = i == 0 ? new String[0] : TOPICS.subList(0, i + 1).toArray(String[]::new);
            Seat seat = new Seat(new Watcher(i).slow(), topics, new int[] {i % 2});
            seats.add(seat);
            seat.watcher().watch(nodes.get(i % 2).watches, topics);
        }
        for (int step = 0; step < 150; step++) {
            if (random.nextInt(3) == 0) {
                Command command = command(random, nodes.get(0));
                nodes.get(0).append(command);
                late.add(command);
            }
            if (random.nextInt(6) == 0) {
                catchUp(nodes.get(1), late, random);
            }
            if (random.nextInt(60) == 0) {
                nodes.get(random.nextInt(2)).reset();
            }
            befall(seats.get(random.nextInt(seats.size())), nodes, random);
            nodes.forEach(node -> node.pass(Duration.ofMillis(random.nextInt(100))));
        }
        catchUp(nodes.get(1), late, random);

        for (int quiet = 0; quiet < 40; quiet++) {
            seats.forEach(seat -> {
                seat.watcher().deaf(false);
                seat.watcher().answer();
            });
            nodes.forEach(node -> node.pass(Duration.ofMillis(300)));
        }
        assertThat(nodes.get(1).tags()).isEqualTo(nodes.get(0).tags());
        for (Seat seat : seats) {
            Map<String, String> truth = new HashMap<>(nodes.get(0).tags());
            if (seat.topics().length > 0) {
                truth.keySet().retainAll(List.of(seat.topics()));
            }
            assertThat(seat.watcher().tags()).as(seat.watcher().remoteAddress()).isEqualTo(truth);
        }
    }

    private static void befall(Seat seat, List<WatchedNode> nodes, Random random) {
        Watcher watcher = seat.watcher();
        switch (random.nextInt(12)) {
            case 0 -> {
                int from = seat.node()[0];
                seat.node()[0] = 1 - from;
                watcher.move(nodes.get(from), nodes.get(1 - from), seat.topics());
            }
            case 1 -> watcher.deaf(random.nextBoolean());
            case 2 -> {
                if (watcher.waiting() > 0) {
                    watcher.answerInVain();
                }
            }
            case 3 -> {
                if (watcher.waiting() > 0) {
                    watcher.stay(PeerAnswer.UNKNOWN);
                }
            }
            default -> watcher.answer();
        }
    }

    /** Applies all that the other node has applied, in one batch or in several. */
    private static void catchUp(WatchedNode node, List<Command> late, Random random) {
        for (int i = 0; i < late.size(); i++) {
            node.batching(i < late.size() - 1 && random.nextInt(4) > 0);
            node.append(late.get(i));
        }
        late.clear();
    }

    @SuppressWarnings("StatementSwitchToExpressionSwitch") // some cases fall out of it
    private static Command command(Random random, WatchedNode node) {
        String name = pick(random, BROKERS);
        GroupView group = node.view().group(new BrokerName(name));
        ReplicaRecord replica = group == null || group.replicas().isEmpty()
                ? null
                : pick(random, List.copyOf(group.replicas().values()));
        switch (random.nextInt(12)) {
            case 0, 1:
                if (replica != null) {
                    return new UnregisterBroker(replica.identity(), replica.epoch());
                }
                break;
            case 2:
                if (replica != null) {
                    return new FenceBroker(
                            replica.key(), replica.epoch(), node.log.term(), FenceCause.MERELY_SILENT, 0);
                }
                break;
            case 3:
                if (replica != null) {
                    return new UnfenceBroker(replica.key(), replica.epoch(), node.log.term());
                }
                break;
            case 4:
                return new ChangePermission(new BrokerName(name), random.nextBoolean(), 0);
            case 5:
                return new PutKv(
                        new KvKey(
                                pick(random, List.of(KvNamespace.ORDER_TOPIC_CONFIG, UnorderedTopics.NAMESPACE)),
                                pick(random, TOPICS)),
                        new KvValue(name + ":" + random.nextInt(4)));
            case 6:
                return WatchedNode.setting(
                        pick(
                                random,
                                List.of(ClusterSetting.ORDER_MESSAGE_ENABLE, ClusterSetting.SUPPORT_ACTING_MASTER)),
                        random.nextBoolean());
            case 7:
                return random.nextBoolean()
                        ? new CompareState()
                        : new DeleteTopic(new TopicName(pick(random, TOPICS)), null);
            default:
                break;
        }
        Brokers broker = Brokers.broker(name, random.nextInt(2))
                .acting(pick(random, List.of(ActingMaster.ENABLED, ActingMaster.DISABLED)))
                .versioned(1 + random.nextInt(1_000))
                .with(List.of(
                        Brokers.topic(pick(random, TOPICS.subList(0, 3)), 1 + random.nextInt(3)),
                        Brokers.topic(pick(random, TOPICS.subList(3, 6)), 1 + random.nextInt(3))));
        return new RegisterBroker(broker.registration(), null, true, 0);
    }

    private static <T> T pick(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
