package io.github.raftns.namesrv.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CommandEntry;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.PutKv;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.EventHistory;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.testing.Brokers;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.store.memory.MemoryStore;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DepartedTopicRowsTest {
    private static final Origin ORIGIN = new Origin(1, "r", "");
    private static final Term TERM = new Term(1);

    /** A name of this length takes 507 bytes in a packed bucket. */
    private static final int LONG_NAME = 500;

    private final MemoryStore store = new MemoryStore();
    private StateMachine machine = new StateMachine(store);

    @Test
    void onlyTheTopicsThatTheNeighboursLackAreKept() {
        useLevel(6);
        Brokers middle = broker("b", "shared-", 100, "own", "left", "right", "far");
        register(broker("a", "shared-", 100, "left"));
        register(middle);
        register(broker("c", "shared-", 50, "right"));
        register(broker("d", "shared-", 0, "far"));

        Event departure = expire(middle);

        assertThat(kept(departure)).containsExactlyInAnyOrder("own", "far");
        assertThat(departure.change().cluster()).contains(middle.identity().cluster());
        assertThat(HexFormat.of().formatHex(RowKeys.departedTopics(3))).isEqualTo("648000000000000003");
        TopicSet one = TopicSet.of(Brokers.topic("a", 1));
        assertThat(HexFormat.of().formatHex(EventValues.ofDepartedTopics(one.packedBuckets())))
                .isEqualTo("0a07016102020c0000");
    }

    @Test
    void belowLevelSixADepartureWritesWhatTheFormerReleaseWrote() {
        useLevel(5);
        Brokers alone = broker("a", "t", 100);
        register(alone);

        assertThat(kept(expire(alone))).isEmpty();
        assertThat(machine.applied().digest()).hasToString("a0fe08895ce5c5a677da31b1cfa9d329");
    }

    @Test
    void aRowIsCutAtItsBoundAndTheOldestRowsGoAlsoAfterARestart() {
        useLevel(6);
        Brokers large = broker("a", "x".repeat(LONG_NAME - 4), 4_500);
        List<Event> departures = new ArrayList<>();
        for (int round = 0; round < 5; round++) {
            register(large);
            departures.add(expire(large));
            machine = new StateMachine(store);
        }

        int fitting = DepartedTopicRows.ROW_BYTES_MAX / (LONG_NAME + 7);
        assertThat(kept(departures.getFirst())).isEmpty();
        assertThat(departures.subList(2, 5))
                .allSatisfy(event -> assertThat(kept(event)).hasSizeBetween(fitting - 100, fitting));
        assertThat(EventRows.Range.of(store).oldest()).as("the oldest event").isOne();
        assertThat(StateRows.recount(store)).isEqualTo(machine.applied().digest());
    }

    @Test
    void theNamesGoWithTheirEvent() {
        useLevel(6);
        Brokers alone = broker("a", "t", 100);
        register(alone);
        Event departure = expire(alone);
        assertThat(kept(departure)).hasSize(100);

        Origin large = new Origin(1, "r", "x".repeat(EventRows.BYTES_MAX));
        apply(new CommandEntry(new PutKv(new KvKey(new KvNamespace("n"), "k"), new KvValue("v")), large));

        assertThat(kept(departure)).isEmpty();
    }

    private static Brokers broker(String name, String prefix, int numbered, String... others) {
        return Brokers.broker(name)
                .with(Stream.concat(IntStream.range(0, numbered).mapToObj(i -> prefix + (1000 + i)), Stream.of(others))
                        .toArray(String[]::new));
    }

    private void useLevel(int level) {
        apply(new CommandEntry(new ChangeMembership(Membership.NONE.withFeatureLevel(level)), ORIGIN));
    }

    private void register(Brokers broker) {
        apply(new CommandEntry(new RegisterBroker(broker.registration(), null, true, 1), ORIGIN));
    }

    private Event expire(Brokers broker) {
        byte[] key = RowKeys.replica(broker.identity().key());
        Command expiry = new ExpireBroker(
                broker.identity().key(), RowValues.replica(key, store.get(key)).epoch(), TERM);
        return apply(new CommandEntry(expiry, ORIGIN)).events().getFirst();
    }

    private AppliedBatch apply(CommandEntry entry) {
        Batch batch = machine.begin();
        batch.apply(new LogIndex(machine.applied().index().value() + 1), TERM, entry);
        return batch.commit();
    }

    private List<String> kept(Event departure) {
        try (EventHistory history = new StoredEvents(store.snapshot())) {
            return history.departedTopics(departure.sequence()).stream()
                    .map(TopicName::value)
                    .toList();
        }
    }
}
