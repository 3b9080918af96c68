package io.github.raftns.namesrv.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.namesrv.replication.ManualTimers;
import io.github.raftns.namesrv.replication.StuckClient;
import io.github.raftns.namesrv.replication.config.ReplicationConfig;
import io.github.raftns.namesrv.replication.config.ReplicationLimits;
import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.namesrv.replication.leadership.HeartbeatReport;
import io.github.raftns.namesrv.replication.leadership.HeartbeatReportResult;
import io.github.raftns.namesrv.replication.leadership.LivenessQuery;
import io.github.raftns.namesrv.replication.leadership.LivenessReply;
import io.github.raftns.namesrv.state.cluster.FeatureGate;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.command.ControllerRequest;
import io.github.raftns.namesrv.state.command.MarkState;
import io.github.raftns.namesrv.state.command.Outcome;
import io.github.raftns.namesrv.state.command.Refusal;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Who waits for whom where a peer blocks its callers. The clock stands still, so no limit of time ends any of it. */
@Timeout(value = 60, unit = TimeUnit.SECONDS)
class PeerForwarderTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final int SENDERS = 4;

    private final Member self = member("self", 1);
    private final Member dead = member("dead", 2);
    private final Member other = member("other", 3);
    private final ManualTimers timers = new ManualTimers();
    private final AtomicLong now = new AtomicLong();
    private final LivenessReply reply = new LivenessReply(other.id(), List.of());
    private final StuckClient client = new StuckClient(
            PeerNetwork.endpointOf(dead.raft()), new LivenessQueryReply("", LivenessQueryCodec.encode(reply)));
    private int level = Membership.NEWEST_FEATURE_LEVEL;
    private final PeerForwarder forwarder = new PeerForwarder(
            client,
            new ReplicationConfig(
                    UUID.randomUUID(),
                    self,
                    UUID.randomUUID(),
                    Set.of(),
                    Membership.NEWEST_FEATURE_LEVEL,
                    Path.of("none"),
                    ReplicationTiming.DEFAULT,
                    ReplicationLimits.DEFAULT),
            new FeatureGate(() -> level),
            Runnable::run,
            timers,
            new LeaderContact(now::get, () -> false, () -> LogIndex.NONE, Duration.ofSeconds(1)));

    private static Member member(String name, int port) {
        return new Member(new NodeId(name), new HostPort("127.0.0.1", port), new HostPort("127.0.0.1", 100 + port));
    }

    @AfterEach
    void close() {
        forwarder.close();
    }

    private CompletableFuture<Optional<LivenessReply>> ask(Member member) {
        return forwarder
                .ask(member, new LivenessQuery(self.id(), new Term(1), List.of()), TIMEOUT)
                .toCompletableFuture();
    }

    private static Optional<LivenessReply> replyOf(CompletableFuture<Optional<LivenessReply>> answer) {
        return answer.orTimeout(20, TimeUnit.SECONDS).join();
    }

    @Test
    void aMemberIsAskedWhileAllWhoForwardWritesAreStuck() {
        List<CompletionStage<Outcome>> writes = new ArrayList<>();
        for (int i = 0; i < SENDERS * 3; i++) {
            writes.add(forwarder.forward(dead, new ControllerRequest.Direct(new MarkState()), TIMEOUT));
        }
        await().until(() -> client.stuck() == SENDERS);

        assertThat(replyOf(ask(other))).contains(reply);
        assertThat(writes).noneMatch(write -> write.toCompletableFuture().isDone());
    }

    @Test
    void aMemberIsAskedWhileADeadOneBlocksWhoeverAsksIt() {
        CompletableFuture<Optional<LivenessReply>> never = ask(dead);
        await().until(() -> client.stuck() == 1);

        for (int i = 0; i < SENDERS * 2; i++) {
            assertThat(replyOf(ask(other))).contains(reply);
        }
        timers.advance(TIMEOUT.minusMillis(1));
        assertThat(never).isNotDone();

        timers.advance(Duration.ofMillis(1));
        assertThat(replyOf(never)).isEmpty();
    }

    @Test
    void whoeverAsksWhenNothingMoreCanWaitIsToldSoAtOnce() {
        List<CompletableFuture<Optional<LivenessReply>>> asked = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            asked.add(ask(dead));
        }
        assertThat(asked).filteredOn(CompletableFuture::isDone).hasSizeGreaterThan(700);
        assertThat(asked)
                .filteredOn(CompletableFuture::isDone)
                .allMatch(answer -> replyOf(answer).isEmpty());

        timers.advance(TIMEOUT);
        assertThat(asked).allMatch(answer -> replyOf(answer).isEmpty());
        assertThat(timers.pending()).isZero();
    }

    /** This process paused while it connected, and the broker may have unregistered since. */
    @Test
    void whatIsTooOldWhenThereIsAConnectionIsNotSent() {
        CompletableFuture<Outcome> write = forwarder
                .forward(dead, new ControllerRequest.Direct(new MarkState()), TIMEOUT)
                .toCompletableFuture();
        await().until(() -> client.stuck() == 1);
        now.addAndGet(Duration.ofMinutes(1).toNanos());

        client.open();

        assertThat(write.orTimeout(20, TimeUnit.SECONDS).join()).isEqualTo(new Outcome.NotLeader(""));
        assertThat(client.sent()).isZero();
    }

    @Test
    void aReplyFromAnotherNodeThanTheOneAskedIsIgnored() {
        Member third = member("third", 4);
        assertThat(replyOf(ask(third))).isEmpty();
        assertThat(replyOf(ask(other))).contains(reply);
    }

    @Test
    void noMessageAboveTheFeatureLevelIsSent() {
        level = Membership.FIRST_FEATURE_LEVEL - 1;

        assertThat(forwarder.forward(other, new ControllerRequest.Direct(new MarkState()), TIMEOUT))
                .isCompletedWithValueMatching(outcome -> outcome instanceof Outcome.Refused refused
                        && refused.reason() == Refusal.FEATURE_LEVEL_TOO_LOW);
        assertThat(forwarder.report(other, new HeartbeatReport(self.id(), List.of(), List.of()), TIMEOUT))
                .isCompletedWithValue(HeartbeatReportResult.NOT_ACCEPTED);
        assertThat(replyOf(ask(other))).isEmpty();
        assertThat(client.sent()).isZero();

        level++;
        assertThat(replyOf(ask(other))).contains(reply);
    }
}
