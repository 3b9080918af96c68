package io.github.raftns.namesrv.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.alipay.sofa.jraft.core.NodeImpl;
import io.github.raftns.namesrv.replication.RaftGroup.ConfigurationNotChanged;
import io.github.raftns.namesrv.replication.config.ReplicationConfig;
import io.github.raftns.namesrv.replication.config.ReplicationLimits;
import io.github.raftns.namesrv.replication.config.ReplicationTiming;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.namesrv.testing.ElectionControl;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.store.Disk;
import io.github.raftns.store.rocksdb.RocksSettings;
import io.github.raftns.store.rocksdb.RocksStore;
import io.github.raftns.testkit.FreePorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Three nodes in one process, on real sockets and real disks, and the operations that tests need: stop, start, cut,
 * heal. Every wait is bounded by a multiple of the election timeout.
 */
public final class TestRaftGroup implements AutoCloseable {
    static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);
    static final Duration STABLE = ELECTION_TIMEOUT.multipliedBy(40);
    private static final Duration LOOK = Duration.ofMillis(20);

    private final Path directory;
    private final ReplicationLimits limits;
    private final UUID cluster = UUID.randomUUID();
    private final List<Member> members = new ArrayList<>();
    private final List<UUID> incarnations = new ArrayList<>();
    private final Set<Peer> founders = new HashSet<>();
    private final List<FailingStores> stores = new ArrayList<>();
    private final ReplicationLinks links = new ReplicationLinks();
    private final ElectionControl elections;
    private final TreeMap<Integer, TestMember> running = new TreeMap<>();

    private TestRaftGroup(Path directory, int size, ReplicationLimits limits) {
        this.directory = directory;
        this.limits = limits;
        this.elections =
                new ElectionControl(member -> directory.resolve(member.id().value()));
        List<Integer> ports = FreePorts.take(2 * size);
        for (int i = 0; i < size; i++) {
            members.add(new Member(
                    new NodeId("n" + i),
                    new HostPort("127.0.0.1", ports.get(size + i)),
                    new HostPort("127.0.0.1", ports.get(i))));
            incarnations.add(UUID.randomUUID());
            founders.add(peer(i));
            stores.add(new FailingStores(RocksStore.opener(RocksSettings.defaults())));
        }
    }

    static TestRaftGroup started(Path directory) {
        return started(directory, ReplicationLimits.DEFAULT);
    }

    /** A group of one node, for what concerns one node alone. */
    public static TestRaftGroup single(Path directory) {
        return started(directory, 1, ReplicationLimits.DEFAULT);
    }

    static TestRaftGroup started(Path directory, ReplicationLimits limits) {
        return started(directory, 3, limits);
    }

    private static TestRaftGroup started(Path directory, int size, ReplicationLimits limits) {
        TestRaftGroup group = new TestRaftGroup(directory, size, limits);
        for (int i = 0; i < group.members.size(); i++) {
            group.start(i);
        }
        group.leader();
        group.elections.pin(group.members);
        return group;
    }

    Peer peer(int index) {
        return new Peer(members.get(index).id(), incarnations.get(index));
    }

    ReplicationConfig config(int index) {
        return new ReplicationConfig(
                cluster,
                members.get(index),
                incarnations.get(index),
                founders.contains(peer(index)) ? founders : Set.of(),
                Membership.NEWEST_FEATURE_LEVEL,
                directory.resolve("n" + index),
                ReplicationTiming.electing(ELECTION_TIMEOUT),
                limits);
    }

    TestMember start(int index) {
        TestMember testMember = new TestMember(config(index), stores.get(index), links.of(members.get(index)));
        // a listening socket of the node that was stopped may linger for a moment
        await().atMost(STABLE)
                .pollInterval(LOOK)
                .untilAsserted(() -> assertThat(canBind(members.get(index))).isTrue());
        try {
            testMember.start();
        } catch (ReplicationNotStarted failure) {
            testMember.close();
            throw new AssertionError(failure.getMessage(), failure);
        }
        running.put(index, testMember);
        running.forEach((at, node) -> node.replication().announce(peersOf(at)));
        return testMember;
    }

    private Map<Peer, Member> peersOf(int index) {
        return IntStream.range(0, members.size())
                .filter(other -> other != index)
                .boxed()
                .collect(Collectors.toMap(this::peer, members::get));
    }

    private static boolean canBind(Member member) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(
                    new InetSocketAddress(member.raft().host(), member.raft().port()));
            return true;
        } catch (IOException busy) {
            return false;
        }
    }

    void stop(int index) {
        elections.beforeFault(members.get(index));
        running.remove(index).close();
    }

    void wipe(int index) {
        Disk.deleteTree(directory.resolve("n" + index));
        incarnations.set(index, UUID.randomUUID());
    }

    void reconfigure(TestMember leader, RaftConfiguration target) {
        // a change fails while the leader has no connection to the newcomer yet
        await().atMost(STABLE)
                .ignoreExceptionsMatching(failure -> failure.getCause() instanceof ConfigurationNotChanged)
                .untilAsserted(() -> leader.replication()
                        .group()
                        .reconfigure(
                                target,
                                () -> leader.replication()
                                        .proposer()
                                        .propose(new ChangeMembership(Membership.NONE), Origin.NONE))
                        .toCompletableFuture()
                        .get(20, TimeUnit.SECONDS));
    }

    void cut(int one, int other) {
        links.cut(members.get(one), members.get(other));
    }

    void isolate(int index) {
        elections.beforeFault(members.get(index));
        for (int i = 0; i < members.size(); i++) {
            if (i != index) {
                cut(index, i);
            }
        }
    }

    /** From now on a follower learns of a commit only if the leader sends a message for that purpose. */
    void stopHeartbeats() {
        TestMember leader = leader();
        elections.stopHeartbeats(leader.member(), members);
        leader.stopTimers();
    }

    int linkUses(TestMember from, TestMember to) {
        return links.uses(from.member(), to.member());
    }

    void heal() {
        links.heal();
    }

    NodeImpl jraftNode(TestMember testMember) {
        return elections.find(testMember.member()).orElseThrow();
    }

    Member member(int index) {
        return members.get(index);
    }

    FailingStores stores(int index) {
        elections.beforeFault(members.get(index));
        return stores.get(index);
    }

    TestMember node(int index) {
        return running.get(index);
    }

    Collection<TestMember> running() {
        return running.values();
    }

    int indexOf(TestMember testMember) {
        return members.indexOf(testMember.member());
    }

    /** The one node that leads, and whom all who speak with it take for the leader. */
    public TestMember leader() {
        return leaderAmong(running.values());
    }

    TestMember leaderAmong(Collection<TestMember> nodes) {
        return await().atMost(STABLE)
                .pollInterval(LOOK)
                .until(() -> agreed(nodes), Optional::isPresent)
                .orElseThrow();
    }

    private static Optional<TestMember> agreed(Collection<TestMember> nodes) {
        List<TestMember> leaders = nodes.stream()
                .filter(node -> node.watch().current().isLeader()
                        && node.replication().leaderContact().ageMillis().orElse(-1) == 0)
                .toList();
        if (leaders.size() != 1) {
            return Optional.empty();
        }
        Member leader = leaders.get(0).member();
        boolean all =
                nodes.stream().allMatch(node -> node.watch().current().leader().equals(Optional.of(leader)));
        return all ? Optional.of(leaders.get(0)) : Optional.empty();
    }

    TestMember follower() {
        TestMember leader = leader();
        return running.values().stream()
                .filter(node -> node != leader)
                .findFirst()
                .orElseThrow();
    }

    List<TestMember> others(TestMember one) {
        return running.values().stream().filter(node -> node != one).toList();
    }

    /**
     * All running nodes have applied this entry, and are equal there, by digest and by what their listeners were told.
     */
    void awaitEqualAt(LogIndex index) {
        await().atMost(STABLE).pollInterval(LOOK).untilAsserted(() -> {
            for (TestMember node : running.values()) {
                assertThat(node.listener().applied().index()).isGreaterThanOrEqualTo(index);
            }
        });
        List<Optional<StateDigest>> digests = running.values().stream()
                .map(node -> node.replication().digests().at(index))
                .distinct()
                .toList();
        assertThat(digests).hasSize(1);
        assertThat(digests.get(0)).isPresent();
    }

    @Override
    public void close() {
        links.heal();
        running.values().forEach(TestMember::close);
    }
}
