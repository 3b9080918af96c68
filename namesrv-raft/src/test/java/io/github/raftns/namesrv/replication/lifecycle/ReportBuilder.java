package io.github.raftns.namesrv.replication.lifecycle;

import io.github.raftns.namesrv.state.cluster.Bootstrap;
import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.History;
import io.github.raftns.namesrv.state.cluster.LogPosition;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.MemberRole;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.cluster.NodeId;
import io.github.raftns.namesrv.state.cluster.Peer;
import io.github.raftns.namesrv.state.cluster.RaftConfiguration;
import io.github.raftns.rpc.model.HostPort;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds the report of a node. Node {@code n} is at {@code host-n}, and {@code raft.peers} lists the nodes 1 to 3. */
final class ReportBuilder {
    static final UUID CLUSTER = new UUID(0, 1);
    static final History HISTORY = History.first(new UUID(0, 2));

    /** The established membership of the voters 1 to 3. */
    static final Membership THREE =
            new Membership(5, Membership.LOWEST_FEATURE_LEVEL, true, List.of(voter(1), voter(2), voter(3)));

    private final int number;
    private DiskState.Condition condition = DiskState.Condition.EMPTY;
    private History history = HISTORY;
    private Membership membership = THREE;
    private RaftConfiguration configuration = voters(1, 2, 3);
    private List<Integer> listed = List.of(1, 2, 3);
    private Optional<String> backup = Optional.empty();
    private Optional<Promise> promise = Optional.empty();
    private long lastIndex = 10;
    private int level = Membership.LOWEST_FEATURE_LEVEL;
    private String release = "1.0";
    private String build = "original";
    private boolean leading;
    private final Map<Peer, LogPosition> heldByPeers = new HashMap<>();
    private Member address;

    private ReportBuilder(int number) {
        this.number = number;
        this.address = member(number);
    }

    static ReportBuilder empty(int number) {
        return new ReportBuilder(number);
    }

    static ReportBuilder follower(int number) {
        return empty(number).condition(DiskState.Condition.INTACT);
    }

    static ReportBuilder damaged(int number) {
        return empty(number).condition(DiskState.Condition.DAMAGED);
    }

    static ReportBuilder leader(int number) {
        ReportBuilder node = follower(number);
        node.leading = true;
        return node;
    }

    ReportBuilder condition(DiskState.Condition value) {
        condition = value;
        return this;
    }

    ReportBuilder in(History value) {
        history = value;
        return this;
    }

    ReportBuilder with(Membership value) {
        membership = value;
        return this;
    }

    ReportBuilder with(RaftConfiguration value) {
        configuration = value;
        return this;
    }

    ReportBuilder listing(Integer... numbers) {
        listed = List.of(numbers);
        return this;
    }

    ReportBuilder restoring(String checksum) {
        backup = Optional.of(checksum);
        return this;
    }

    ReportBuilder promising(Promise value) {
        promise = Optional.of(value);
        return this;
    }

    ReportBuilder lastIndex(long value) {
        lastIndex = value;
        return this;
    }

    ReportBuilder supporting(int value) {
        level = value;
        return this;
    }

    ReportBuilder running(String value) {
        release = value;
        return this;
    }

    ReportBuilder builtAs(String value) {
        build = value;
        return this;
    }

    ReportBuilder remembering(int peer, long term, long index) {
        heldByPeers.put(peer(peer), new LogPosition(term, index));
        return this;
    }

    ReportBuilder elsewhere() {
        address = new Member(id(number), new HostPort("other-" + number, 9876), new HostPort("other-" + number, 9877));
        return this;
    }

    NodeReport report() {
        LogPosition last = lastIndex == 0 ? LogPosition.NONE : new LogPosition(2, lastIndex);
        DiskState disk = condition == DiskState.Condition.EMPTY
                ? DiskState.empty(promise)
                : new DiskState(
                        condition,
                        Optional.of(CLUSTER),
                        Optional.of(history),
                        Optional.of(peer(number).incarnation()),
                        last,
                        membership,
                        condition == DiskState.Condition.FORMAT_ONE ? 3 : 0,
                        promise,
                        condition == DiskState.Condition.DAMAGED ? "raft/log is cut short" : "");
        return new NodeReport(
                Optional.of(CLUSTER),
                address,
                release,
                build,
                level,
                listed.stream().map(ReportBuilder::id).toList(),
                backup,
                disk,
                condition == DiskState.Condition.INTACT
                        ? Optional.of(new RaftStatus(
                                leading, 2, configuration, last, lastIndex, membership, LogPosition.NONE))
                        : Optional.empty(),
                "",
                heldByPeers);
    }

    LifecycleSettings settings(Bootstrap bootstrap) {
        return new LifecycleSettings(
                Optional.of(CLUSTER),
                address,
                listed.stream().map(ReportBuilder::member).toList(),
                bootstrap,
                Duration.ofSeconds(1),
                release,
                build,
                level,
                LifecycleSettings.LISTEN_BEFORE_FOUNDING);
    }

    /** Returns this node's reports of a round in which these nodes answered. */
    MemberReports hearing(ReportBuilder... others) {
        return new MemberReports(
                report(), Stream.of(others).map(ReportBuilder::report).toList(), List.of());
    }

    static NodeId id(int number) {
        return new NodeId("n" + number);
    }

    static Member member(int number) {
        return new Member(id(number), new HostPort("host-" + number, 9876), new HostPort("host-" + number, 9877));
    }

    static Peer peer(int number) {
        return new Peer(id(number), new UUID(1, number));
    }

    static ClusterMember voter(int number) {
        return admitted(number, MemberRole.VOTER);
    }

    static ClusterMember admitted(int number, MemberRole role) {
        return ClusterMember.expected(member(number), role)
                .admitting(peer(number).incarnation());
    }

    static RaftConfiguration voters(int... numbers) {
        return RaftConfiguration.of(
                IntStream.of(numbers).mapToObj(ReportBuilder::peer).collect(Collectors.toSet()), Set.of());
    }
}
