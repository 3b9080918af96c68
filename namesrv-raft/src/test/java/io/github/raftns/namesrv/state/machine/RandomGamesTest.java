package io.github.raftns.namesrv.state.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.state.codec.CommandCodec;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.OpenSession;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.store.memory.MemoryStore;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** Random commands in a small world; {@link Node#append} checks {@link Invariants} after every one. */
class RandomGamesTest {
    @Provide
    Arbitrary<List<SmallWorld.Move>> games() {
        return SmallWorld.games(40);
    }

    @Property(tries = 300)
    void replayFromNothingEqualsTheLiveStateByteForByte(
            @ForAll("games") List<SmallWorld.Move> game, @ForAll Random random) {
        Node live = play(game, random);

        Node replayed = new Node(new MemoryStore());
        for (Node.Logged entry : live.log()) {
            while (replayed.term().compareTo(entry.term()) < 0) {
                replayed.nextTerm();
            }
            Command read = CommandCodec.decode(ByteBuffer.wrap(CommandCodec.encode(entry.command())))
                    .command();
            assertThat(replayed.append(read)).isEqualTo(entry.outcome());
        }

        assertThat(replayed.bytes()).isEqualTo(live.bytes());
    }

    @Property(tries = 300)
    void batchBoundariesDoNotChangeTheResult(@ForAll("games") List<SmallWorld.Move> game, @ForAll Random random) {
        Node live = play(game, random);

        MemoryStore store = new MemoryStore();
        StateMachine machine = new StateMachine(store);
        List<Outcome> outcomes = new ArrayList<>();
        List<RouteChange> changes = new ArrayList<>();
        TreeMap<LogIndex, StateDigest> digests = new TreeMap<>();
        Batch batch = machine.begin();
        for (Node.Logged entry : live.log()) {
            outcomes.add(batch.apply(entry.index(), entry.term(), entry.command()));
            if (random.nextInt(4) == 0) {
                AppliedBatch applied = batch.commit();
                changes.addAll(applied.changes());
                digests.putAll(applied.digests());
                if (random.nextBoolean()) {
                    machine = new StateMachine(store); // as after a restart or a snapshot
                }
                if (random.nextBoolean()) {
                    machine.begin().apply(new LogIndex(1_000_000), new Term(99), entry.command()); // abandoned
                }
                batch = machine.begin();
            }
        }
        AppliedBatch last = batch.commit();
        changes.addAll(last.changes());
        digests.putAll(last.digests());

        assertThat(outcomes)
                .isEqualTo(live.log().stream().map(Node.Logged::outcome).toList());
        assertThat(Node.bytes(store)).isEqualTo(live.bytes());
        assertThat(digests).hasSize(live.log().size());
        ChangeModel model = new ChangeModel();
        changes.forEach(model::accept);
        assertThat(model.rows()).isEqualTo(live.model().rows());
    }

    @Property(tries = 300)
    void theSameCommandAgainChangesNothing(@ForAll("games") List<SmallWorld.Move> game, @ForAll Random random) {
        Node node = new Node(new MemoryStore());
        for (SmallWorld.Move move : game) {
            if (random.nextInt(10) == 0) {
                node.nextTerm();
            }
            Command command = move.against(node);
            node.append(command);
            SortedMap<String, String> rows = node.rows();

            if (command instanceof OpenSession) {
                continue; // opens another one
            }
            node.append(command);

            assertThat(node.rows()).as("after %s again", command).isEqualTo(rows);
        }
    }

    @Property(tries = 200)
    void anEvictionOnAnOldEpochOrOfAnotherTermIsRefused(
            @ForAll("games") List<SmallWorld.Move> game, @ForAll Random random) {
        Node node = play(game, random);
        for (ReplicaRecord replica : node.replicas()) {
            assertThat(node.append(new ExpireBroker(
                            replica.key(), new Epoch(replica.epoch().index() - 1), node.term())))
                    .isInstanceOfSatisfying(
                            Outcome.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(Refusal.STALE_EPOCH));
            assertThat(node.append(new ExpireBroker(
                            replica.key(), replica.epoch(), new Term(node.term().number() - 1))))
                    .isInstanceOfSatisfying(
                            Outcome.Refused.class,
                            refused -> assertThat(refused.reason()).isEqualTo(Refusal.WRONG_TERM));
            assertThat(node.replica(replica.key())).contains(replica);
        }
    }

    @Property(tries = 200)
    void aRenewalIsNeverRefusedHoweverStrictNamesBecome(
            @ForAll("games") List<SmallWorld.Move> game, @ForAll Random random) {
        Node node = play(game, random);
        node.append(new ChangeSettings(
                new TreeMap<>(Collections.singletonMap(ClusterSetting.STRICT_BROKER_NAMES, true)), false));
        for (ReplicaRecord replica : node.replicas()) {
            Outcome outcome =
                    node.append(SmallWorld.whole(SmallWorld.registration(replica.identity(), replica.dataVersion())));

            assertThat(outcome).as("renewal of %s", replica.identity()).isInstanceOf(Outcome.Applied.class);
            assertThat(node.replica(replica.key()).orElseThrow().epoch()).isEqualTo(replica.epoch());
        }
    }

    /** A property over games that never meet the interesting cases would hold of anything. */
    @Example
    void gamesReachEveryKindOfChangeAndEveryRefusal() {
        Set<String> changes = new TreeSet<>();
        Set<Refusal> refusals = EnumSet.noneOf(Refusal.class);
        boolean[] covered = {false, false, false, false};
        Random random = new Random(42);
        SmallWorld.games(40).generator(1_000).stream(random).limit(200).forEach(game -> {
            Node node = new Node(new MemoryStore());
            for (SmallWorld.Move move : game.value()) {
                Command command = move.against(node);
                covered[0] |= command instanceof RegisterBroker register && node.ignoresSomeOf(register.registration());
                covered[1] |= node.leavesSomethingBehind();
                long fencedBefore = fenced(node);
                if (node.append(command) instanceof Outcome.Refused refused) {
                    refusals.add(refused.reason());
                }
                covered[2] |= fenced(node) > fencedBefore && command instanceof FenceBroker;
                covered[3] |= fenced(node) < fencedBefore && command instanceof RegisterBroker;
                node.lastChanges()
                        .forEach(change -> changes.add(change.getClass().getSimpleName()));
            }
        });

        // what is too large, too new, offered or in use never reaches the machine, and a small world reaches no quota;
        // the simulation delays registrations and records unregistrations
        assertThat(refusals)
                .isEqualTo(EnumSet.complementOf(EnumSet.of(
                        Refusal.TOO_LARGE,
                        Refusal.BODY_REQUIRED,
                        Refusal.TABLE_FULL,
                        Refusal.OVERTAKEN,
                        Refusal.FEATURE_LEVEL_TOO_LOW,
                        Refusal.SETTING_IN_USE)));
        // the games change routes; the membership is one row that no other command reads
        assertThat(changes)
                .containsExactlyInAnyOrderElementsOf(Stream.of(RouteChange.class.getPermittedSubclasses())
                        .filter(kind -> kind != RouteChange.FailoverGroupPut.class
                                && kind != RouteChange.FailoverGroupRemoved.class
                                && kind != RouteChange.MembershipPut.class
                                && kind != RouteChange.UnregisterPut.class)
                        .map(Class::getSimpleName)
                        .toList());
        assertThat(covered[0]).as("a report ignored for its tombstone").isTrue();
        assertThat(covered[1]).as("a group without members").isTrue();
        assertThat(covered[2]).as("a broker fenced").isTrue();
        assertThat(covered[3]).as("a fence lifted by a registration").isTrue();
    }

    private static long fenced(Node node) {
        return node.replicas().stream().filter(ReplicaRecord::isFenced).count();
    }

    private static Node play(List<SmallWorld.Move> game, Random random) {
        Node node = new Node(new MemoryStore());
        for (SmallWorld.Move move : game) {
            if (random.nextInt(10) == 0) {
                node.nextTerm();
            }
            node.append(move.against(node));
        }
        return node;
    }
}
