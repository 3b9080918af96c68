package io.github.raftns.namesrv.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.raftns.namesrv.replication.config.ReplicationConfig;
import io.github.raftns.namesrv.replication.config.ReplicationLimits;
import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.replication.leadership.LivenessMessages;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.Term;
import io.github.raftns.testkit.FreePorts;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sends to a real Raft port that answers liveness queries as node "other", and never answers a write. */
@Timeout(60)
class PeerForwarderIT implements LeaderApi {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final LeaderRequest WRITE = new LeaderRequest.Direct(new CompareState());

    /** Two requests of each of 300 brokers, which is what two followers forward when all shut down at once. */
    private static final int BURST = 600;

    private final Member other = member("other", FreePorts.one());
    private final Member dead = member("dead", FreePorts.one());
    private final LivenessReply reply = LivenessSamples.reply(other.id(), List.of());
    private final AtomicInteger received = new AtomicInteger();
    private final AtomicLong now = new AtomicLong();
    private volatile CompletableFuture<Void> writeThreadsMayRun = CompletableFuture.completedFuture(null);
    private volatile CompletableFuture<Void> queryThreadsMayRun = CompletableFuture.completedFuture(null);
    private volatile Duration timeForEachReading = Duration.ZERO;

    private PeerNetwork network;
    private PeerSender sender;
    private PeerForwarder forwarder;

    @BeforeEach
    void listen(@TempDir Path directory) {
        ReplicationConfig config = new ReplicationConfig(
                UUID.randomUUID(),
                other,
                UUID.randomUUID(),
                Set.of(),
                Membership.NEWEST_FEATURE_LEVEL,
                directory,
                ReplicationTiming.electing(TIMEOUT),
                ReplicationLimits.DEFAULT);
        network = new PeerNetwork(
                directory,
                config.timing(),
                config.limits(),
                LinkFilter.OPEN,
                PeerTls.disabled(),
                () -> now.addAndGet(timeForEachReading.toNanos()));
        network.listen(
                new InetSocketAddress(
                        InetAddress.getLoopbackAddress(), other.raft().port()),
                null);
        network.attach(config.historyId(), this, this::answer, null);
        sender = network.newSender(TIMEOUT);
        forwarder = new PeerForwarder(
                sender, config, Runnable::run, new LeaderContact(now::get, () -> false, () -> LogIndex.NONE, TIMEOUT));

        await().atMost(TIMEOUT).until(() -> sender.isConnected(other.raft()));
    }

    @AfterEach
    void close() {
        writeThreadsMayRun.complete(null);
        queryThreadsMayRun.complete(null);
        sender.close();
        network.close();
    }

    @Test
    void aMemberIsAskedWhileManyWritesWait() {
        List<CompletableFuture<Outcome>> writes = forwardMany(other, 100);

        assertThat(ask(other)).contains(reply);
        assertThat(writes).noneMatch(CompletableFuture::isDone);
    }

    @Test
    void noWriteOfABurstIsRefusedWhileTheLeadersThreadsDoNotRun() {
        writeThreadsMayRun = new CompletableFuture<>();
        List<CompletableFuture<Outcome>> writes = forwardMany(other, BURST);
        awaitArrivalOfWrites();

        writeThreadsMayRun.complete(null);

        await().atMost(TIMEOUT)
                .until(() -> received.get() == BURST || writes.stream().anyMatch(CompletableFuture::isDone));
        assertThat(writes.stream().filter(CompletableFuture::isDone).map(CompletableFuture::join))
                .isEmpty();
    }

    /** Its sender has given the write up, and the broker may have unregistered since. */
    @Test
    void aWriteThatExpiresInTheLeadersQueueIsDropped() {
        Duration timeout = Duration.ofMillis(50);
        writeThreadsMayRun = new CompletableFuture<>();
        List<CompletableFuture<Outcome>> ahead = forwardMany(other, BURST);
        CompletionStage<Outcome> expiring = forwarder.forward(other, WRITE, timeout);
        CompletableFuture<Outcome> behind = forward(other);
        awaitArrivalOfWrites();
        Instant expired = Instant.now().plus(timeout.multipliedBy(2)); // bolt counts from the arrival, by this clock
        await().atMost(TIMEOUT).until(() -> Instant.now().isAfter(expired));

        writeThreadsMayRun.complete(null);

        await().atMost(TIMEOUT).until(() -> received.get() > ahead.size());
        assertThat(received).hasValue(ahead.size() + 1);
        assertThat(expiring.toCompletableFuture().join()).isInstanceOf(Outcome.Unknown.class);
        assertThat(behind).isNotDone();
    }

    @Test
    void everyQueryOfABurstIsAnsweredAfterTheMembersThreadsDidNotRun() {
        queryThreadsMayRun = new CompletableFuture<>();
        List<CompletableFuture<Optional<LivenessReply>>> queries =
                IntStream.range(0, BURST).mapToObj(i -> query(other)).toList();
        CompletableFuture<Outcome> behindTheQueries = forward(other);
        await().atMost(TIMEOUT).until(() -> received.get() == 1);

        queryThreadsMayRun.complete(null);

        assertThat(queries).map(CompletableFuture::join).containsOnly(Optional.of(reply));
        assertThat(behindTheQueries).isNotDone();
    }

    @Test
    void writesToADeadLeaderAreCertainlyNotSent() {
        List<CompletableFuture<Outcome>> writes = forwardMany(dead, 100);

        assertThat(writes).map(CompletableFuture::join).containsOnly(new Outcome.NotLeader(""));
        assertThat(ask(dead)).isEmpty();
    }

    @Test
    void aWriteWithoutAReplyHasAnUnknownOutcome() {
        assertThat(forwarder
                        .forward(other, WRITE, Duration.ofMillis(10))
                        .toCompletableFuture()
                        .join())
                .isInstanceOf(Outcome.Unknown.class);
    }

    /** This process paused while it connected, and the broker may have unregistered since. */
    @Test
    void aWriteThatExpiresWhileConnectingIsNotSent() {
        timeForEachReading = Duration.ofMinutes(1);

        assertThat(forward(other).join()).isEqualTo(new Outcome.NotLeader(""));
        assertThat(received).hasValue(0);
    }

    @Test
    void aReplyFromAnotherNodeThanTheOneAskedIsIgnored() {
        assertThat(ask(member("third", other.raft().port()))).isEmpty();
        assertThat(ask(other)).contains(reply);
    }

    @Override
    public CompletionStage<Outcome> handle(LeaderRequest request) {
        writeThreadsMayRun.join();
        received.incrementAndGet();
        return new CompletableFuture<>();
    }

    @Override
    public HeartbeatReportResult handleReport(HeartbeatReport report) {
        received.incrementAndGet();
        return LivenessMessages.NOT_ACCEPTED;
    }

    private CompletableFuture<Outcome> forward(Member leader) {
        return forwarder.forward(leader, WRITE, TIMEOUT).toCompletableFuture();
    }

    private List<CompletableFuture<Outcome>> forwardMany(Member leader, int count) {
        return IntStream.range(0, count).mapToObj(i -> forward(leader)).toList();
    }

    /** Sends a query on the thread for forwards, so that it follows all earlier writes on the connection. */
    private void awaitArrivalOfWrites() {
        assertThat(sender.whenConnected(other.raft(), TIMEOUT, Optional.empty(), left -> query(other))
                        .toCompletableFuture()
                        .join())
                .contains(reply);
    }

    private Optional<LivenessReply> ask(Member member) {
        return query(member).join();
    }

    private CompletableFuture<Optional<LivenessReply>> query(Member member) {
        return forwarder
                .ask(member, LivenessSamples.query(dead.id(), new Term(1), List.of()), TIMEOUT)
                .toCompletableFuture();
    }

    private CompletionStage<LivenessReply> answer(LivenessQuery query) {
        queryThreadsMayRun.join();
        return CompletableFuture.completedStage(reply);
    }

    private static Member member(String name, int raftPort) {
        return new Member(new NodeId(name), new HostPort("127.0.0.1", 1), new HostPort("127.0.0.1", raftPort));
    }
}
