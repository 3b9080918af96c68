package io.github.raftns.namesrv.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.raftns.namesrv.replication.config.ReplicationLimits;
import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import io.github.raftns.namesrv.state.command.ChangePermission;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.machine.StateMachine;
import io.github.raftns.namesrv.state.machine.StateRows;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.testing.BlackHole;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.store.Disk;
import io.github.raftns.store.StoreSnapshot;
import io.github.raftns.store.checkpoint.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks the guarantees of replication on three JRaft nodes with real sockets and disks. */
@Timeout(value = 180, unit = TimeUnit.SECONDS)
class RaftReplicationIT {
    private static final Duration SHORT = TestRaftGroup.ELECTION_TIMEOUT;

    @TempDir
    Path directory;

    @Test
    void acknowledgedWritesAreAppliedOnAllNodesWithEqualDigests() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember leader = group.leader();
            List<CompletionStage<Outcome>> outcomes = new ArrayList<>();
            for (int i = 0; i < 1_000; i++) {
                outcomes.add(leader.replication().proposer().propose(SampleCommands.register("b" + i), Origin.NONE));
            }
            List<Outcome> words = outcomes.stream().map(TestMember::outcomeOf).toList();

            assertThat(words).allMatch(word -> word instanceof Outcome.Applied);
            LogIndex last = ((Outcome.Applied) words.get(words.size() - 1)).index();
            assertThat(leader.listener().applied().index()).isGreaterThanOrEqualTo(last);
            group.awaitEqualAt(last);
            assertThat(group.running())
                    .allMatch(node -> node.listener().brokers().size() == 1_000);
            assertThat(group.running())
                    .allMatch(node -> node.listener().failure().isEmpty());
        }
    }

    /** Of many writes, some reach the second follower only after the leader has applied them. */
    @Test
    void everyFollowerAppliesEachWriteWithoutAPeriodicHeartbeat() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember leader = group.leader();
            List<TestMember> followers = group.others(leader);
            group.awaitEqualAt(leader.applied(SampleCommands.register("first")).index());
            group.stopHeartbeats();

            for (int i = 0; i < 100; i++) {
                ReadPolicy written = new ReadPolicy.AtLeast(
                        leader.applied(SampleCommands.register("b" + i)).index().value());

                assertThat(followers).allMatch(follower -> follower.passes(written, SHORT.multipliedBy(15)));
            }
        }
    }

    @Test
    void theViewShowsAnEntryBeforeItsOutcomeIsOut() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember leader = group.leader();
            // This thread runs a callback if the outcome is complete already.
            String here = Thread.currentThread().getName();
            for (int i = 0; i < 50; i++) {
                String name = "b" + i;
                CompletionStage<String> seenBy = leader.replication()
                        .proposer()
                        .propose(SampleCommands.register(name), Origin.NONE)
                        .thenApply(word -> leader.listener().brokers().contains(name)
                                ? Thread.currentThread().getName()
                                : "nobody");
                assertThat(seenBy.toCompletableFuture().join())
                        .matches(thread -> thread.startsWith("replication-completion") || thread.equals(here));
            }
        }
    }

    @Test
    void aFollowerForwardsAndGetsTheLeadersOutcome() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember leader = group.leader();
            TestMember follower = group.others(leader).get(0);

            Outcome applied = follower.forward(leader.member(), SampleCommands.register("forwarded"));
            assertThat(applied).isInstanceOf(Outcome.Applied.class);
            LogIndex index = ((Outcome.Applied) applied).index();
            assertThat(follower.passes(new ReadPolicy.AtLeast(index.value()), TestRaftGroup.STABLE))
                    .isTrue();
            assertThat(follower.listener().brokers()).contains("forwarded");

            Outcome unhop = group.others(leader).get(1).forward(follower.member(), SampleCommands.register("twice"));
            assertThat(unhop)
                    .isEqualTo(new Outcome.NotLeader(leader.member().id().value()));
            assertThat(follower.propose(SampleCommands.register("here")))
                    .isEqualTo(new Outcome.NotLeader(leader.member().id().value()));
        }
    }

    @Test
    void aFollowerThatStandsForElectionNeedsNoPreVote() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember leader = group.leader();
            group.awaitEqualAt(leader.applied(SampleCommands.register("b")).index());
            RaftGroup follower = group.others(leader).get(0).replication().group();
            long term = follower.lastLog().term();

            follower.standForElection(); // the others would refuse a pre-vote, because they have a leader

            await().atMost(TestRaftGroup.STABLE).until(() -> follower.lastLog().term() > term);
        }
    }

    @Test
    void followersDialEachOtherWhileTheyHearNoLeader() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            List<TestMember> followers = group.others(group.leader());
            group.stopHeartbeats();
            // more than the late votes of an election account for
            int expected = group.linkUses(followers.get(0), followers.get(1)) + 6;

            await().atMost(TestRaftGroup.STABLE)
                    .until(() -> group.linkUses(followers.get(0), followers.get(1)) >= expected);
        }
    }

    @Test
    void anAcceptedReportIsContactWithTheLeader() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember leader = group.leader();
            TestMember follower = group.others(leader).get(0);
            assertThat(follower.replication().leaderContact().ageMillis()).isEmpty();
            assertThat(leader.replication().leaderContact().ageMillis()).hasValue(0);

            leader.applied(new CompareState());
            follower.replication()
                    .barrier()
                    .await(new ReadPolicy.AtLeast(1), TestRaftGroup.STABLE) // the index that the leader will report
                    .toCompletableFuture()
                    .join();
            HeartbeatReport report = LivenessSamples.report(
                    follower.member().id(),
                    List.of(LivenessSamples.contact(
                            SampleCommands.registration("b").broker().key(), new Epoch(7), 120)),
                    List.of(LivenessSamples.disconnect(
                            SampleCommands.registration("c").broker().key(), new Epoch(8), 3, 60_000)));
            HeartbeatReportResult reply = follower.replication()
                    .forwarder()
                    .report(leader.member(), report, TestRaftGroup.STABLE)
                    .toCompletableFuture()
                    .join();

            assertThat(reply.getAccepted()).isTrue();
            assertThat(reply.getTerm())
                    .isEqualTo(leader.watch().current().term().number());
            assertThat(reply.getLeaderIndex()).isOne();
            assertThat(follower.replication().leaderContact().ageMillis()).isPresent();
        }
    }

    private static LivenessQuery inquiry(TestMember from, boolean dial) {
        return LivenessSamples.query(
                from.member().id(),
                new Term(3),
                List.of(
                        suspect("b", 1, false),
                        suspect("\ud83d\ude00 of \0 and %", 120, dial),
                        suspect("c", Long.MAX_VALUE, false)));
    }

    private static LivenessQuery.Suspect suspect(String name, long epoch, boolean dial) {
        return LivenessSamples.suspect(
                SampleCommands.registration(name).broker().key(), new Epoch(epoch), dial);
    }

    @Test
    void aMemberTestifiesOnceItKnowsAllAndHoldsNobodyUpUntilThen() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember leader = group.leader();
            TestMember member = group.others(leader).get(0);
            List<CompletableFuture<Optional<LivenessReply>>> dialling = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                dialling.add(leader.ask(member.member(), inquiry(leader, true)));
            }
            await().atMost(TestRaftGroup.STABLE).until(() -> member.queries().size() == dialling.size());
            assertThat(member.queries()).containsOnly(inquiry(leader, true));

            assertThat(leader.queryAndWait(member.member(), inquiry(leader, false)))
                    .contains(member.replyTo(inquiry(leader, false)));
            assertThat(dialling).noneMatch(CompletableFuture::isDone);

            member.endDials();
            for (CompletableFuture<Optional<LivenessReply>> asked : dialling) {
                assertThat(asked.join()).contains(member.replyTo(inquiry(leader, true)));
            }
        }
    }

    @Test
    void aQueryToAnUnreachableMemberIsEmptyAndBlocksNoOther() throws IOException {
        try (TestRaftGroup group = TestRaftGroup.started(directory);
                BlackHole hole = new BlackHole()) {
            TestMember leader = group.leader();
            List<TestMember> members = group.others(leader);
            Member lost = new Member(
                    new NodeId("lost"), new HostPort("127.0.0.1", 1), new HostPort("127.0.0.1", hole.port()));
            List<CompletableFuture<Optional<LivenessReply>>> nothing = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                nothing.add(leader.ask(lost, inquiry(leader, false)));
            }
            for (TestMember member : members) {
                assertThat(leader.queryAndWait(member.member(), inquiry(leader, false)))
                        .contains(member.replyTo(inquiry(leader, false)));
            }
            assertThat(nothing).allMatch(asked -> asked.join().isEmpty());

            TestMember cut = members.get(0);
            group.isolate(group.indexOf(cut));
            int before = cut.queries().size();
            assertThat(leader.queryAndWait(cut.member(), inquiry(leader, false)))
                    .isEmpty();
            assertThat(leader.queryAndWait(members.get(1).member(), inquiry(leader, false)))
                    .isPresent();
            assertThat(cut.queries()).hasSize(before);
            group.heal();

            Member stopped = members.get(1).member();
            group.stop(group.indexOf(members.get(1)));
            assertThat(leader.queryAndWait(stopped, inquiry(leader, false))).isEmpty();
        }
    }

    @Test
    void aLivenessQueryOfAnotherClusterIsRefused() {
        try (TestRaftGroup group = TestRaftGroup.started(directory);
                TestRaftGroup others = TestRaftGroup.single(directory.resolve("others"))) {
            TestMember leader = group.leader();
            TestMember node = group.follower();
            TestMember stranger = others.leader();
            assertThat(stranger.queryAndWait(node.member(), inquiry(stranger, false)))
                    .isEmpty();

            assertThat(node.queries()).isEmpty();
            assertThat(leader.queryAndWait(node.member(), inquiry(leader, false)))
                    .isPresent();
        }
    }

    @Test
    void aForwardOfAnotherClusterIsRefused() {
        try (TestRaftGroup group = TestRaftGroup.started(directory);
                TestRaftGroup others = TestRaftGroup.started(directory.resolve("others"))) {
            TestMember leader = group.leader();
            Outcome word = others.leader().forward(leader.member(), SampleCommands.register("stranger"));

            assertThat(word).isEqualTo(new Outcome.NotLeader(""));
            assertThat(leader.propose(SampleCommands.register("own"))).isInstanceOf(Outcome.Applied.class);
            assertThat(leader.listener().brokers()).containsExactly("own");
        }
    }

    @Test
    void whenTheLeaderStopsAnotherLeadsAndNothingAcknowledgedIsLost() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember first = group.leader();
            List<CompletionStage<Outcome>> outcomes = IntStream.range(0, 200)
                    .mapToObj(
                            i -> first.replication().proposer().propose(SampleCommands.register("b" + i), Origin.NONE))
                    .toList();
            List<String> acknowledged = new ArrayList<>();
            int index = group.indexOf(first);
            group.stop(index);
            for (int i = 0; i < outcomes.size(); i++) {
                if (TestMember.outcomeOf(outcomes.get(i)) instanceof Outcome.Applied) {
                    acknowledged.add("b" + i);
                }
            }

            TestMember second = group.leader();
            Outcome word = second.propose(SampleCommands.register("later"));
            assertThat(word).isInstanceOf(Outcome.Applied.class);
            assertThat(second.listener().brokers()).contains("later").containsAll(acknowledged);

            group.start(index);
            group.awaitEqualAt(((Outcome.Applied) word).index());
        }
    }

    @Test
    void aFollowerThatWasAwayReplaysTheLog() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember leader = group.leader();
            int away = group.indexOf(group.others(leader).get(0));
            leader.applied(SampleCommands.register("before"));
            group.stop(away);
            Outcome last = null;
            for (int i = 0; i < 100; i++) {
                last = leader.propose(SampleCommands.register("b" + i));
            }
            TestMember back = group.start(away);

            group.awaitEqualAt(((Outcome.Applied) last).index());
            back.replication().caughtUp().toCompletableFuture().join();
            assertThat(back.listener().brokers()).hasSize(101);
            assertThat(back.listener().resets()).isEqualTo(1);
        }
    }

    @Test
    void aFollowerFarBehindInstallsASnapshotUnderItsReaders() throws Exception {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember leader = group.leader();
            TestMember behind = group.others(leader).get(0);
            for (int i = 0; i < 50; i++) {
                leader.applied(SampleCommands.register("old" + i));
            }
            Outcome mark = leader.propose(new CompareState());
            StoreSnapshot reading =
                    behind.listener().marks().poll(TestRaftGroup.STABLE.toMillis(), TimeUnit.MILLISECONDS);
            AtomicBoolean done = new AtomicBoolean();
            CompletableFuture<Long> readers = CompletableFuture.supplyAsync(() -> readUntil(reading, done));

            group.isolate(group.indexOf(behind));
            TestMember leading = group.leaderAmong(group.others(behind));
            for (int i = 0; i < 50; i++) {
                leading.applied(SampleCommands.register("new" + i));
            }
            leading.replication().snapshotNow().toCompletableFuture().get(20, TimeUnit.SECONDS);
            leading.applied(SampleCommands.register("between"));
            leading.replication().snapshotNow().toCompletableFuture().get(20, TimeUnit.SECONDS);
            Outcome.Applied word = leading.applied(SampleCommands.register("last"));
            group.heal();

            assertThat(mark).isInstanceOf(Outcome.Applied.class);
            group.awaitEqualAt(word.index());
            done.set(true);
            assertThat(readers.get(20, TimeUnit.SECONDS)).isPositive();
            reading.close();
            assertThat(behind.listener().resets()).isEqualTo(2);
            assertThat(behind.listener().brokers()).hasSize(102).contains("last");

            behind.replication().snapshotNow().toCompletableFuture().get(20, TimeUnit.SECONDS);
            assertThat(behind.config().snapshotDirectory().toFile().list())
                    .as("the installed snapshot goes with the next one")
                    .hasSize(1);
        }
    }

    /** Reads the marked state again and again; it must stay what it was. */
    private static long readUntil(StoreSnapshot reading, AtomicBoolean done) {
        long rounds = 0;
        do {
            assertThat(StateRows.recount(reading))
                    .isEqualTo(StateRows.appliedPoint(reading).digest());
            rounds++;
        } while (!done.get());
        return rounds;
    }

    @Test
    void aWipedNodeReplacesItsFormerIncarnationInOneChange() throws Exception {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember leader = group.leader();
            int lost = group.indexOf(group.others(leader).get(0));
            leader.applied(SampleCommands.register("before"));
            group.stop(lost);
            group.wipe(lost);
            leader.replication().snapshotNow().toCompletableFuture().get(20, TimeUnit.SECONDS);
            leader.applied(SampleCommands.register("between"));
            leader.replication().snapshotNow().toCompletableFuture().get(20, TimeUnit.SECONDS);

            TestMember fresh = group.start(lost);
            RaftConfiguration target =
                    RaftConfiguration.of(Set.of(group.peer(0), group.peer(1), group.peer(2)), Set.of());
            group.reconfigure(leader, target);
            assertThat(leader.replication().group().configuration()).isEqualTo(target);

            Outcome word = leader.propose(SampleCommands.register("after"));
            group.awaitEqualAt(((Outcome.Applied) word).index());
            assertThat(fresh.listener().brokers()).containsExactlyInAnyOrder("before", "between", "after");
            assertThat(fresh.listener().resets()).isEqualTo(2);
        }
    }

    @Test
    void allNodesAtOnceMayRestart() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            Outcome last = null;
            for (int i = 0; i < 50; i++) {
                last = group.leader().propose(SampleCommands.register("b" + i));
            }
            for (int i = 0; i < 3; i++) {
                group.stop(i);
            }
            for (int i = 0; i < 3; i++) {
                group.start(i);
            }

            group.awaitEqualAt(((Outcome.Applied) last).index());
            Outcome word = group.leader().propose(SampleCommands.register("later"));
            group.awaitEqualAt(((Outcome.Applied) word).index());
            assertThat(group.running())
                    .allMatch(node -> node.listener().brokers().size() == 51);
        }
    }

    @Test
    void anIsolatedLeaderAcknowledgesNothing() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember old = group.leader();
            old.applied(SampleCommands.register("before"));
            group.isolate(group.indexOf(old));
            CompletionStage<Outcome> lost =
                    old.replication().proposer().propose(SampleCommands.register("lost"), Origin.NONE);

            TestMember next = group.leaderAmong(group.others(old));
            Outcome word = next.propose(SampleCommands.register("kept"));
            assertThat(word).isInstanceOf(Outcome.Applied.class);
            assertThat(TestMember.outcomeOf(lost)).isInstanceOf(Outcome.Unknown.class);
            assertThat(old.passes(ReadPolicy.LINEARIZABLE, SHORT)).isFalse();
            assertThat(old.passes(ReadPolicy.LOCAL, SHORT)).isTrue();
            assertThat(old.propose(SampleCommands.register("lost"))).isInstanceOf(Outcome.NotLeader.class);
            assertThat(old.forward(next.member(), SampleCommands.register("lost")))
                    .isInstanceOf(Outcome.NotLeader.class);

            group.heal();
            group.awaitEqualAt(((Outcome.Applied) word).index());
            assertThat(group.running())
                    .allMatch(node -> !node.listener().brokers().contains("lost"));
        }
    }

    @Test
    void aCommandForAnotherTermIsNotProposed() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember leader = group.leader();
            Term term = leader.watch().current().term();
            Command verdict = SampleCommands.register("verdict");

            assertThat(TestMember.outcomeOf(
                            leader.replication().proposer().propose(verdict, Origin.NONE, new Term(term.number() - 1))))
                    .isInstanceOf(Outcome.NotLeader.class);
            assertThat(TestMember.outcomeOf(
                            leader.replication().proposer().propose(verdict, Origin.NONE, new Term(term.number() + 1))))
                    .isInstanceOf(Outcome.NotLeader.class);
            assertThat(leader.passes(ReadPolicy.LINEARIZABLE, TestRaftGroup.STABLE))
                    .isTrue();
            assertThat(leader.listener().brokers()).isEmpty();
            assertThat(TestMember.outcomeOf(leader.replication().proposer().propose(verdict, Origin.NONE, term)))
                    .isInstanceOf(Outcome.Applied.class);
        }
    }

    @Test
    void proposalsBeyondTheLimitAreRejectedAtOnce() {
        ReplicationLimits few =
                new ReplicationLimits(64 << 10, 1 << 20, 8, 1 << 20, 8, 8, 64, 1 << 20, 16 << 20, 1_024, 100_000);
        try (TestRaftGroup group = TestRaftGroup.started(directory, few)) {
            TestMember leader = group.leader();
            group.isolate(group.indexOf(leader));
            List<CompletionStage<Outcome>> outcomes = IntStream.range(0, 12)
                    .mapToObj(
                            i -> leader.replication().proposer().propose(SampleCommands.register("b" + i), Origin.NONE))
                    .toList();

            assertThat(outcomes.subList(8, 12))
                    .allMatch(outcome -> outcome.toCompletableFuture().isDone())
                    .extracting(TestMember::outcomeOf)
                    .containsOnly(new Outcome.Overloaded("proposals in flight"));
            assertThat(outcomes.subList(0, 8))
                    .extracting(TestMember::outcomeOf)
                    .allMatch(w -> w instanceof Outcome.Unknown);

            group.heal();
            await().atMost(TestRaftGroup.STABLE)
                    .untilAsserted(() -> assertThat(group.leader().propose(SampleCommands.register("again")))
                            .isInstanceOf(Outcome.Applied.class));
        }
    }

    @Test
    void nobodyHasMoreToReplayThanTheLimit() {
        ReplicationLimits few =
                new ReplicationLimits(64 << 10, 1 << 20, 8, 1 << 20, 8, 8, 64, 1 << 20, 16 << 20, 1_024, 30);
        try (TestRaftGroup group = TestRaftGroup.started(directory, few)) {
            for (int i = 0; i < 40; i++) {
                group.leader().applied(SampleCommands.register("b" + i));
            }
            await("a snapshot of each node").atMost(TestRaftGroup.STABLE).until(() -> snapshots() == 3);

            group.stop(0);
            TestMember again = group.start(0);
            group.awaitEqualAt(
                    group.leader().applied(SampleCommands.register("after")).index());
            assertThat(again.listener().brokers()).hasSize(41);
        }
    }

    /** Only lists names: a walk would fail on a snapshot that JRaft renames meanwhile. */
    private long snapshots() {
        return Disk.list(directory).stream()
                .map(node -> node.resolve("raft/snapshot"))
                .filter(Files::isDirectory)
                .flatMap(snapshots -> Disk.list(snapshots).stream())
                .filter(path -> path.getFileName().toString().matches("snapshot_[0-9]+"))
                .count();
    }

    @Test
    void aCommandThatIsTooLongForAnEntryIsNotTaken() {
        ReplicationLimits small =
                new ReplicationLimits(100, 1 << 20, 8, 1 << 20, 8, 8, 64, 1 << 20, 16 << 20, 1_024, 100_000);
        try (TestRaftGroup group = TestRaftGroup.started(directory, small)) {
            TestMember leader = group.leader();
            Command tooLong = new ChangePermission(new BrokerName("b".repeat(120)), true, 0);
            Outcome outcome = leader.replication()
                    .proposer()
                    .propose(tooLong, Origin.NONE)
                    .toCompletableFuture()
                    .join();
            assertThat(outcome).isInstanceOfSatisfying(Outcome.Refused.class, refused -> {
                assertThat(refused.reason()).isEqualTo(Refusal.TOO_LARGE);
                assertThat(refused.detail()).contains("100");
            });
        }
    }

    @Test
    void aReadWaitsForItsIndexOrForTheMajority() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember leader = group.leader();
            TestMember follower = group.others(leader).get(0);
            LogIndex index = ((Outcome.Applied) leader.propose(SampleCommands.register("b"))).index();

            assertThat(follower.passes(ReadPolicy.LINEARIZABLE, TestRaftGroup.STABLE))
                    .isTrue();
            assertThat(follower.listener().brokers()).containsExactly("b");
            assertThat(leader.passes(new ReadPolicy.AtLeast(index.value() + 1), SHORT))
                    .isFalse();
            CompletionStage<Void> waiting = leader.replication()
                    .barrier()
                    .await(new ReadPolicy.AtLeast(index.value() + 1), TestRaftGroup.STABLE);
            assertThat(waiting.toCompletableFuture()).isNotDone();
            leader.applied(SampleCommands.register("next"));
            waiting.toCompletableFuture().orTimeout(20, TimeUnit.SECONDS).join();
        }
    }

    @Test
    void aNodeWhoseDiskFailsHaltsSkipsNothingAndCatchesUpAfterItsRestart() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember leader = group.leader();
            leader.applied(SampleCommands.register("before"));
            TestMember failing = group.others(leader).get(0);
            int index = group.indexOf(failing);
            group.awaitEqualAt(leader.listener().applied().index());
            LogIndex stood = failing.listener().applied().index();

            group.stores(index).fail(true);
            leader.applied(SampleCommands.register("missed"));
            await().atMost(TestRaftGroup.STABLE)
                    .untilAsserted(() ->
                            assertThat(failing.listener().failure().isPresent()).isTrue());
            group.stores(index).fail(false);
            Outcome word = leader.propose(SampleCommands.register("later"));
            assertThat(word).isInstanceOf(Outcome.Applied.class);
            assertThat(failing.listener().failure()).get().asString().contains("no space left");
            assertThat(failing.listener().applied().index()).isEqualTo(stood);
            assertThat(failing.passes(ReadPolicy.LINEARIZABLE, SHORT)).isFalse();

            group.stop(index);
            TestMember back = group.start(index);
            group.awaitEqualAt(((Outcome.Applied) word).index());
            assertThat(back.listener().brokers()).containsExactlyInAnyOrder("before", "missed", "later");
        }
    }

    @Test
    void aLeaderWhoseDiskFailsAnswersUnknownAndAnotherLeads() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember failing = group.leader();
            int index = group.indexOf(failing);
            group.stores(index).fail(true);
            List<CompletionStage<Outcome>> outcomes = IntStream.range(0, 20)
                    .mapToObj(i ->
                            failing.replication().proposer().propose(SampleCommands.register("b" + i), Origin.NONE))
                    .toList();

            assertThat(outcomes).extracting(TestMember::outcomeOf).allMatch(word -> !word.isSuccess());
            assertThat(TestMember.outcomeOf(outcomes.get(0))).isInstanceOf(Outcome.Unknown.class);
            await().atMost(TestRaftGroup.STABLE)
                    .untilAsserted(() ->
                            assertThat(failing.listener().failure().isPresent()).isTrue());
            TestMember next = group.leaderAmong(group.others(failing));
            Outcome word = next.propose(SampleCommands.register("later"));
            assertThat(word).isInstanceOf(Outcome.Applied.class);

            group.stores(index).fail(false);
            group.stop(index);
            group.start(index);
            group.awaitEqualAt(((Outcome.Applied) word).index());
            assertThat(group.running().stream()
                            .map(node -> node.listener().brokers())
                            .distinct())
                    .hasSize(1);
        }
    }

    @Test
    void aLeaderWhoseDiskHangsHandsTheLeadershipOver() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember hanging = group.leader();
            FailingStores disk = group.stores(group.indexOf(hanging));
            disk.hang();
            try {
                CompletionStage<Outcome> lost =
                        hanging.replication().proposer().propose(SampleCommands.register("b"), Origin.NONE);
                TestMember next = group.leaderAmong(group.others(hanging));
                assertThat(next.propose(SampleCommands.register("later"))).isInstanceOf(Outcome.Applied.class);
                assertThat(TestMember.outcomeOf(lost)).isInstanceOf(Outcome.Unknown.class);
                assertThat(hanging.listener().failure()).isEmpty();
            } finally {
                disk.goOn();
            }
            group.awaitEqualAt(group.leader().listener().applied().index());
        }
    }

    @Test
    void theLeadershipCanBeGivenUp() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember first = group.leader();
            first.replication().giveLeadershipUp();
            await().atMost(TestRaftGroup.STABLE)
                    .untilAsserted(() -> assertThat(group.leader()).isNotSameAs(first));
            assertThat(group.leader().propose(SampleCommands.register("b"))).isInstanceOf(Outcome.Applied.class);
        }
    }

    @Test
    void aStateOfAnotherHistoryIsRefusedWithTheRepair() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember leader = group.leader();
            LogIndex index = ((Outcome.Applied) leader.propose(SampleCommands.register("b"))).index();
            group.awaitEqualAt(index);
            TestMember victim = group.others(leader).get(0);
            int at = group.indexOf(victim);
            group.stop(at);
            replaceState(victim.config().stateDirectory(), group.stores(at), index, new Term(99));

            TestMember back = group.start(at);
            leader.applied(SampleCommands.register("later"));
            await().atMost(TestRaftGroup.STABLE)
                    .untilAsserted(() ->
                            assertThat(back.listener().failure().isPresent()).isTrue());
            assertThat(back.listener().failure())
                    .get()
                    .asString()
                    .contains("another history")
                    .contains("Move its data directory away");
            assertThat(back.listener().applied().index()).isEqualTo(index);
        }
    }

    @Test
    void aStateThatDisagreesWithTheSnapshotAtItsIndexDoesNotStart() throws Exception {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember leader = group.leader();
            LogIndex index = ((Outcome.Applied) leader.propose(SampleCommands.register("b"))).index();
            group.awaitEqualAt(index);
            TestMember victim = group.others(leader).get(0);
            int at = group.indexOf(victim);
            victim.replication().snapshotNow().toCompletableFuture().get(20, TimeUnit.SECONDS);
            group.stop(at);
            replaceState(victim.config().stateDirectory(), group.stores(at), index, new Term(99));

            assertThatThrownBy(() -> group.start(at))
                    .hasCauseInstanceOf(ReplicationNotStarted.class)
                    .hasMessageContaining("another history");

            Disk.deleteTree(victim.config().stateDirectory());
            group.start(at); // the snapshot alone restores the state
            group.awaitEqualAt(index);
        }
    }

    private static void replaceState(Path state, FailingStores stores, LogIndex index, Term term) {
        Disk.deleteTree(state);
        try (StateDirectory forged = StateDirectory.open(state, stores)) {
            var batch = new StateMachine(forged.current()).begin();
            batch.apply(index, term, SampleCommands.register("forged"));
            batch.commit();
        }
    }

    @Test
    void intentsOfBothKindsTravel() {
        try (TestRaftGroup group = TestRaftGroup.started(directory)) {
            TestMember leader = group.leader();
            TestMember follower = group.others(leader).get(0);
            Outcome word = TestMember.outcomeOf(follower.replication()
                    .forwarder()
                    .forward(
                            leader.member(),
                            new LeaderRequest.Direct(new ChangePermission(new BrokerName("nobody"), false, 1)),
                            TestRaftGroup.STABLE));
            assertThat(word.isSuccess()).isTrue();
        }
    }
}
