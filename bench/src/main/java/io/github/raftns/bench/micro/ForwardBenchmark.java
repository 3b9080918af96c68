package io.github.raftns.bench.micro;

import io.github.raftns.namesrv.replication.RaftReplication;
import io.github.raftns.namesrv.replication.ReplicationNotStarted;
import io.github.raftns.namesrv.replication.apply.StateListener;
import io.github.raftns.namesrv.replication.config.ReplicationConfig;
import io.github.raftns.namesrv.replication.config.ReplicationLimits;
import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.namesrv.replication.leadership.FailoverPeers;
import io.github.raftns.namesrv.replication.leadership.LeaderApi;
import io.github.raftns.namesrv.replication.leadership.LeadershipWatch;
import io.github.raftns.namesrv.replication.leadership.LivenessQueryHandler;
import io.github.raftns.namesrv.replication.lifecycle.Hello;
import io.github.raftns.namesrv.replication.lifecycle.HelloReply;
import io.github.raftns.namesrv.replication.lifecycle.PeerCallHandler;
import io.github.raftns.namesrv.replication.peer.LinkFilter;
import io.github.raftns.namesrv.replication.peer.PeerNetwork;
import io.github.raftns.namesrv.replication.peer.PeerTls;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.request.LeaderRequest;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReport;
import io.github.raftns.namesrv.wire.LivenessWire.HeartbeatReportResult;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessQuery;
import io.github.raftns.namesrv.wire.LivenessWire.LivenessReply;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.time.SystemTime;
import io.github.raftns.rpc.wire.AdminReply;
import io.github.raftns.rpc.wire.AdminRequest;
import io.github.raftns.store.Disk;
import io.github.raftns.store.Reads;
import io.github.raftns.store.StoreSnapshot;
import io.github.raftns.store.rocksdb.RocksSettings;
import io.github.raftns.store.rocksdb.RocksStore;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Measures forwarding a write to the leader and getting its outcome, over loopback, with a leader that answers at
 * once.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class ForwardBenchmark {
    private static final int NODES = 2;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);
    private static final long ELECTED_WITHIN_SECONDS = 30;
    private static final LeaderRequest QUESTION =
            new LeaderRequest.Confirm(new BrokerKey(new BrokerName("broker-a"), BrokerId.MASTER), new Epoch(7));

    private final List<Node> nodes = new ArrayList<>();
    private Path directory;
    private RaftReplication follower;
    private Member leader;

    @Setup
    public void elect() throws Exception {
        directory = Files.createTempDirectory("bench-forward");
        List<Integer> ports = FreePorts.take(2 * NODES);
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            members.add(new Member(
                    new NodeId("n" + i),
                    new HostPort("127.0.0.1", ports.get(NODES + i)),
                    new HostPort("127.0.0.1", ports.get(i))));
        }
        UUID history = UUID.randomUUID();
        UUID incarnation = UUID.randomUUID();
        Map<Peer, Member> peers = members.stream()
                .collect(Collectors.toMap(member -> new Peer(member.id(), incarnation), member -> member));
        for (Member self : members) {
            nodes.add(new Node(new ReplicationConfig(
                    history,
                    self,
                    incarnation,
                    peers.keySet(),
                    Membership.NEWEST_FEATURE_LEVEL,
                    directory.resolve(self.id().value()),
                    ReplicationTiming.electing(ELECTION_TIMEOUT),
                    ReplicationLimits.DEFAULT)));
        }
        for (Node node : nodes) {
            node.start(peers);
        }
        leader = nodes.get(0).leader.get(ELECTED_WITHIN_SECONDS, TimeUnit.SECONDS);
        follower = nodes.get(leader.equals(members.get(0)) ? 1 : 0).replication;
    }

    @Benchmark
    public Outcome forward() {
        Outcome outcome = follower.forwarder()
                .forward(leader, QUESTION, TIMEOUT)
                .toCompletableFuture()
                .join();
        if (!(outcome instanceof Outcome.Unchanged)) {
            throw new IllegalStateException("the leader answered " + outcome);
        }
        return outcome;
    }

    @TearDown
    public void close() {
        nodes.forEach(Node::close);
        Disk.deleteTree(directory);
    }

    /** A leader that gives the same outcome to every request. */
    private static final class Node implements LeaderApi, LivenessQueryHandler, StateListener, PeerCallHandler {
        private final SystemTime time = new SystemTime("bench-forward-timer");
        private final LeadershipWatch watch = new LeadershipWatch();
        private final CompletableFuture<Member> leader = new CompletableFuture<>();
        private final PeerNetwork network;
        private final RaftReplication replication;

        Node(ReplicationConfig config) {
            network = new PeerNetwork(
                    config.dataDirectory(),
                    config.timing(),
                    config.limits(),
                    LinkFilter.OPEN,
                    PeerTls.disabled(),
                    time);
            network.listen(
                    new InetSocketAddress(
                            config.self().raft().host(), config.self().raft().port()),
                    this);
            replication = new RaftReplication(
                    config,
                    () -> Membership.NONE.withFeatureLevel(config.supportedLevel()),
                    RocksStore.opener(RocksSettings.defaults()),
                    watch,
                    time,
                    time,
                    network);
            watch.onChange(belief -> belief.leader().ifPresent(leader::complete));
        }

        void start(Map<Peer, Member> peers) throws ReplicationNotStarted {
            replication.start(this, this, this, FailoverPeers.Handler.NONE);
            replication.announce(peers);
        }

        @Override
        public Optional<HelloReply> hello(Hello hello) {
            return Optional.empty();
        }

        @Override
        public CompletionStage<AdminReply> administerHere(AdminRequest request) {
            throw new UnsupportedOperationException("no commands are sent here");
        }

        @Override
        public CompletionStage<Outcome> handle(LeaderRequest request) {
            return CompletableFuture.completedStage(new Outcome.Unchanged(new LogIndex(7)));
        }

        @Override
        public HeartbeatReportResult handleReport(HeartbeatReport report) {
            throw new UnsupportedOperationException("nobody reports here");
        }

        @Override
        public CompletionStage<LivenessReply> handleQuery(LivenessQuery query) {
            throw new UnsupportedOperationException("nobody is asked here");
        }

        @Override
        public void applied(AppliedPoint point, List<RouteChange> changes) {
            // nobody looks at the state
        }

        @Override
        public void recorded(Event event) {}

        @Override
        public void reset(AppliedPoint point, Reads rows) {
            // likewise
        }

        @Override
        public void compared(AppliedPoint point, StoreSnapshot state) {
            state.close();
        }

        @Override
        public void failed(String reason, Throwable cause) {
            leader.completeExceptionally(new IOException(reason, cause));
        }

        void close() {
            replication.close();
            network.close();
            time.close();
        }
    }
}
