package io.github.raftns.namesrv.broker.proposal;

import static io.github.raftns.namesrv.testing.Brokers.broker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.github.raftns.namesrv.metrics.NodeMetrics;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.DeleteKv;
import io.github.raftns.namesrv.state.command.DeleteTopic;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.OpenSession;
import io.github.raftns.namesrv.state.command.Proposer;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.PutTopic;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.SequencedWrite;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RowWeight;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.namesrv.testing.InMemoryLog;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.SessionId;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.WriteNumber;
import io.github.raftns.rpc.testing.ManualTime;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class StorageQuotaTest {
    private static final KvKey ITEM = new KvKey(new KvNamespace("n"), "k");

    private final InMemoryLog log = new InMemoryLog();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();

    @Test
    void theEstimatedGrowthOfACommandEqualsTheGrowthOfTheView() {
        List<Command> commands = List.of(
                registers(broker("b").with("t1", "t2").zone("z")),
                registers(broker("b", 1)),
                registers(broker("c").with("t2", "t3")),
                registers(broker("c").with("t3", "t4").versioned(2).ha("a longer one than before:10912")),
                puts("t4", "b"),
                puts("t5", "b"),
                new PutKv(ITEM, new KvValue("value")),
                new PutKv(ITEM, new KvValue("a longer value")),
                new PutKv(ITEM, new KvValue("")));
        for (Command command : commands) {
            RouteView before = view();
            long growth = new StorageGrowth(before).of(command);
            log.append(command);
            assertThat(view().weightBytes() - before.weightBytes())
                    .as(command.toString())
                    .isEqualTo(growth);
        }
    }

    @Test
    void textThatNeedsTwoBytesACharacterWeighsThem() {
        KvValue latin = new KvValue("\u00e4".repeat(1_000));
        KvValue other = new KvValue("\u4e3b".repeat(1_000));
        assertThat(RowWeight.of(ITEM, latin)).isEqualTo(RowWeight.of(ITEM, new KvValue("a".repeat(1_000))));
        assertThat(RowWeight.of(ITEM, other) - RowWeight.of(ITEM, latin)).isEqualTo(1_000);

        StorageQuota bound = bound(1_500);
        assertThat(propose(bound, new PutKv(ITEM, latin))).isInstanceOf(Outcome.Applied.class);
        assertThat(isFull(propose(bound, new PutKv(ITEM, other)))).isTrue();
    }

    @Test
    void aStateThatIsEmptyAgainWeighsNoMoreThanTheNamespaceThatStaysKnown() {
        log.append(registers(broker("b").with("t1", "t2")));
        log.append(new PutKv(ITEM, new KvValue("value")));
        log.append(new DeleteTopic(new TopicName("t1"), null));
        log.append(new DeleteKv(ITEM));
        log.append(unregister(broker("b")));
        assertThat(view().weightBytes()).isEqualTo(RowWeight.of(ITEM.namespace()));
    }

    @Test
    void aCommandThatWouldExceedTheQuotaIsRefusedWithoutAnEntry() {
        StorageQuota bound = bound(1_500);
        assertThat(propose(bound, registers(broker("b").with("t1", "t2")))).isInstanceOf(Outcome.Applied.class);
        int entries = log.entries().size();

        Outcome outcome = propose(bound, registers(broker("c").with(Brokers.topics(names(20)))));
        assertThat(outcome).isInstanceOfSatisfying(Outcome.Refused.class, refused -> {
            assertThat(refused.reason()).isEqualTo(Refusal.TABLE_FULL);
            assertThat(refused.detail())
                    .contains("c-0:10911")
                    .contains("at most 1500 are accepted (raft.tableBytesMax)");
        });
        assertThat(isFull(propose(bound, new PutKv(ITEM, new KvValue("v".repeat(4_000))))))
                .isTrue();
        assertThat(isFull(propose(bound, puts("t".repeat(500) + "1", "b")))).isFalse();
        assertThat(isFull(propose(bound, puts("t".repeat(500) + "2", "b")))).isTrue();
        assertThat(log.entries()).hasSize(entries + 1);
        assertThat(registry.get("raftns.table.refusals").counter().count()).isEqualTo(3);
    }

    /** Another try of it may be in the log, and would be applied once there is space. */
    @Test
    void aWriteInASessionIsNotRefusedForGoodByAFullRouteTable() {
        SessionId session = new SessionId(
                ((Outcome.Applied) log.append(new OpenSession())).index().value());
        StorageQuota bound = bound(1_000);
        SequencedWrite big =
                new SequencedWrite(new WriteNumber(session, 1, 1), new PutKv(ITEM, new KvValue("v".repeat(4_000))));
        SequencedWrite small = new SequencedWrite(new WriteNumber(session, 2, 1), new PutKv(ITEM, new KvValue("v")));

        assertThat(propose(bound, big))
                .isInstanceOfSatisfying(
                        Outcome.Overloaded.class,
                        overloaded -> assertThat(overloaded.what())
                                .startsWith("item k of namespace n would add about 4")
                                .contains("at most 1000 are accepted"));
        assertThat(propose(bound, small)).isInstanceOf(Outcome.Applied.class);
        assertThat(log.entries()).hasSize(2);
    }

    @Test
    void aFullRouteTableTakesWhatMakesItNoHeavier() {
        log.append(registers(broker("b").with("t1", "t2")));
        log.append(registers(broker("c").with("t1")));
        log.append(new PutKv(ITEM, new KvValue("value")));
        StorageQuota bound = bound(1);
        ReplicaRecord replica = view().replica(broker("c").identity().key());
        List<Command> light = List.of(
                registers(broker("b").versioned(2).with(List.of(Brokers.topic("t1", 9)))),
                new PutKv(ITEM, new KvValue("eulav")),
                new ChangePermission(new BrokerName("b"), false, 7),
                new DeleteKv(ITEM),
                new DeleteTopic(new TopicName("t2"), null),
                new ExpireBroker(replica.key(), replica.epoch(), log.term()),
                unregister(broker("b")));
        for (Command command : light) {
            assertThat(propose(bound, command)).as(command.toString()).isInstanceOf(Outcome.Applied.class);
        }
    }

    /** The tombstone of each deleted topic stores a data version for each replica. */
    @Test
    void aBrokerNameHasAtMost256Replicas() {
        StorageQuota bound = bound(1 << 20);
        for (int id = 0; id < StorageQuota.REPLICAS_MAX; id++) {
            assertThat(propose(bound, registers(broker("b", id).with("t1")))).isInstanceOf(Outcome.Applied.class);
        }
        assertThat(propose(bound, registers(broker("b", StorageQuota.REPLICAS_MAX))))
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.detail())
                                .endsWith(" would be one more than the 256 members that a name may have"));
        assertThat(propose(bound, registers(broker("b", 7).versioned(2)))).isInstanceOf(Outcome.Applied.class);

        assertThat(isFull(propose(bound(1), new DeleteTopic(new TopicName("t1"), null))))
                .isTrue();
        assertThat(propose(bound, new DeleteTopic(new TopicName("t1"), null))).isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void growthInFlightCountsUntilItIsDecided() {
        StorageQuota bound = bound(1_500);
        log.pause();
        CompletableFuture<Outcome> first = bound.propose(
                        registers(broker("b").with(Brokers.topics(names(4)))), Origin.NONE)
                .toCompletableFuture();
        assertThat(isFull(propose(bound, registers(broker("c").with(Brokers.topics(names(4)))))))
                .isTrue();
        log.answerNextWith(new Outcome.Overloaded("full"));
        log.resume();
        assertThat(first.join()).isInstanceOf(Outcome.Applied.class);
        log.append(unregister(broker("b")));
        assertThat(propose(bound, registers(broker("c").with(Brokers.topics(names(4))))))
                .isEqualTo(new Outcome.Overloaded("full"));
        assertThat(propose(bound, registers(broker("c").with(Brokers.topics(names(4))))))
                .isInstanceOf(Outcome.Applied.class);
    }

    @Test
    void aProposalThatThrowsUsesNoQuota() {
        Proposer broken = new Proposer() {
            @Override
            public CompletionStage<Outcome> propose(Command command, Origin origin) {
                throw new IllegalStateException("broken by the test");
            }

            @Override
            public CompletionStage<Outcome> propose(Command command, Origin origin, Term expectedTerm) {
                throw new IllegalStateException("broken by the test");
            }
        };
        StorageQuota bound = new StorageQuota(
                broken, log.views()::view, 5_000, Runnable::run, new ManualTime(), new NodeMetrics(registry));
        Command big = registers(broker("b").with(Brokers.topics(names(10))));
        for (int i = 0; i < 20; i++) {
            assertThatIllegalStateException().isThrownBy(() -> bound.propose(big, Origin.NONE));
        }
        assertThat(registry.get("raftns.table.refusals").counter().count()).isZero();
    }

    private StorageQuota bound(long bytes) {
        return new StorageQuota(
                log, log.views()::view, bytes, Runnable::run, new ManualTime(), new NodeMetrics(registry));
    }

    private RouteView view() {
        return log.views().view();
    }

    private static Outcome propose(StorageQuota bound, Command command) {
        return bound.propose(command, Origin.NONE).toCompletableFuture().join();
    }

    private static boolean isFull(Outcome outcome) {
        return outcome instanceof Outcome.Refused refused && refused.reason() == Refusal.TABLE_FULL;
    }

    private static Command registers(Brokers broker) {
        return new RegisterBroker(broker.registration(), null, true, 0);
    }

    private Command unregister(Brokers broker) {
        ReplicaRecord replica = view().replica(broker.identity().key());
        return new UnregisterBroker(replica.identity(), replica.epoch());
    }

    private static Command puts(String topic, String broker) {
        TopicName name = new TopicName(topic);
        return new PutTopic(
                name, new TreeMap<>(Map.of(new BrokerName(broker), new TopicConfig(name, 4, 4, new Permission(6), 0))));
    }

    private static String[] names(int count) {
        String[] names = new String[count];
        for (int i = 0; i < count; i++) {
            names[i] = "topic-" + i;
        }
        return names;
    }
}
