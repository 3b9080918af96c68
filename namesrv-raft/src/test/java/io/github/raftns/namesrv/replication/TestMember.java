package io.github.raftns.namesrv.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.namesrv.replication.config.ReplicationConfig;
import io.github.raftns.namesrv.replication.leadership.FailoverPeers;
import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.replication.leadership.LivenessMessages;
import io.github.raftns.namesrv.replication.leadership.LivenessQueryHandler;
import io.github.raftns.namesrv.replication.leadership.ReadNotPossible;
import io.github.raftns.namesrv.replication.leadership.ReadPolicy;
import io.github.raftns.namesrv.replication.lifecycle.Hello;
import io.github.raftns.namesrv.replication.lifecycle.HelloReply;
import io.github.raftns.namesrv.replication.lifecycle.PeerCallHandler;
import io.github.raftns.namesrv.replication.peer.LinkFilter;
import io.github.raftns.namesrv.replication.peer.PeerNetwork;
import io.github.raftns.namesrv.replication.peer.PeerTls;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.testing.LivenessSamples;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/** One running node of a {@link TestRaftGroup}; as the leader it proposes what is forwarded to it. */
public final class TestMember implements AutoCloseable, LeaderApi, LivenessQueryHandler, PeerCallHandler {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final ReplicationConfig config;
    private final LeadershipWatch watch = new LeadershipWatch();
    private final RecordingListener listener = new RecordingListener();
    private final SystemTime time;
    private final PeerNetwork network;
    private final RaftReplication replication;
    private final List<LivenessQuery> queries = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> dials = new CompletableFuture<>();
    private final CompletableFuture<Void> closing = new CompletableFuture<>();

    TestMember(ReplicationConfig config, FailingStores stores, LinkFilter links) {
        this.config = config;
        this.time = new SystemTime("timers-" + config.self().id());
        this.network = new PeerNetwork(
                config.dataDirectory(), config.timing(), config.limits(), links, PeerTls.disabled(), time);
        this.replication = new RaftReplication(
                config,
                () -> Membership.NONE.withFeatureLevel(config.supportedLevel()),
                stores,
                watch,
                time,
                time,
                network);
    }

    void start() throws ReplicationNotStarted {
        network.listen(
                new InetSocketAddress(member().raft().host(), member().raft().port()), this);
        replication.start(listener, this, this, FailoverPeers.Handler.NONE);
    }

    @Override
    public Optional<HelloReply> hello(Hello hello) {
        return Optional.empty();
    }

    @Override
    public CompletionStage<AdminReply> administerHere(AdminRequest request) {
        throw new UnsupportedOperationException("no commands are sent here");
    }

    public Member member() {
        return config.self();
    }

    public ReplicationConfig config() {
        return config;
    }

    public RaftReplication replication() {
        return replication;
    }

    RecordingListener listener() {
        return listener;
    }

    LeadershipWatch watch() {
        return watch;
    }

    /** Blocks the timer thread until the node is closed, and with it the periodic ReadIndex of a leader. */
    void stopTimers() {
        time.after(Duration.ZERO, closing::join);
    }

    /** Proposes and waits for the outcome. */
    public Outcome propose(Command command) {
        return outcomeOf(replication.proposer().propose(command, Origin.NONE));
    }

    /** Proposes what the rest of a test stands on: anything but an applied change ends it here, with its reason. */
    Outcome.Applied applied(Command command) {
        Outcome outcome = propose(command);
        assertThat(outcome).isInstanceOf(Outcome.Applied.class);
        return (Outcome.Applied) outcome;
    }

    Outcome forward(Member leader, Command command) {
        return outcomeOf(
                replication.forwarder().forward(leader, new LeaderRequest.Direct(command), TIMEOUT.dividedBy(4)));
    }

    public static Outcome outcomeOf(CompletionStage<Outcome> outcome) {
        return outcome.toCompletableFuture()
                .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Whether a read under this policy passed within the time. */
    boolean passes(ReadPolicy policy, Duration timeout) {
        try {
            replication
                    .barrier()
                    .await(policy, timeout)
                    .toCompletableFuture()
                    .orTimeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
            return true;
        } catch (CompletionException refused) {
            if (refused.getCause() instanceof ReadNotPossible) {
                return false;
            }
            throw refused;
        }
    }

    @Override
    public CompletionStage<Outcome> handle(LeaderRequest request) {
        return replication.proposer().propose(((LeaderRequest.Direct) request).command(), Origin.NONE);
    }

    @Override
    public HeartbeatReportResult handleReport(HeartbeatReport report) {
        return watch.current().isLeader()
                ? LivenessSamples.accepted(watch.current().term(), new LogIndex(report.getContactsCount()))
                : LivenessMessages.NOT_ACCEPTED;
    }

    /** What was asked of this node so far. */
    public List<LivenessQuery> queries() {
        return List.copyOf(queries);
    }

    /** Ends the dials of this node's liveness replies: none of those with one is ready before. */
    void endDials() {
        dials.complete(null);
    }

    /** Heard each suspect as many milliseconds ago as its epoch says; never, of epoch 1. */
    LivenessReply replyTo(LivenessQuery query) {
        return LivenessSamples.reply(
                member().id(),
                query.getSuspectsList().stream()
                        .map(suspect -> LivenessSamples.observation(
                                suspect,
                                suspect.getRegistration().getEpoch() == 1
                                        ? -1
                                        : suspect.getRegistration().getEpoch(),
                                query.getSuspectsCount(),
                                suspect.getDial()))
                        .toList());
    }

    @Override
    public CompletionStage<LivenessReply> handleQuery(LivenessQuery query) {
        queries.add(query);
        boolean dialling = query.getSuspectsList().stream().anyMatch(LivenessQuery.Suspect::getDial);
        CompletableFuture<Void> ready = dialling ? dials : CompletableFuture.completedFuture(null);
        return ready.thenApply(none -> replyTo(query));
    }

    CompletableFuture<Optional<LivenessReply>> ask(Member member, LivenessQuery query) {
        return replication.forwarder().ask(member, query, TIMEOUT).toCompletableFuture();
    }

    /** Asks and waits for what is said. */
    public Optional<LivenessReply> queryAndWait(Member member, LivenessQuery query) {
        return ask(member, query)
                .orTimeout(TIMEOUT.toMillis() * 2, TimeUnit.MILLISECONDS)
                .join();
    }

    @Override
    public void close() {
        closing.complete(null);
        replication.close();
        network.close();
        listener.closeMarks();
        time.close();
    }
}
