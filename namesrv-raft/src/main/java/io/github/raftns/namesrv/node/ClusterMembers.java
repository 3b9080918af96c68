package io.github.raftns.namesrv.node;

import io.github.raftns.namesrv.node.config.NodeConfig;
import io.github.raftns.namesrv.replication.config.PeerAddresses;
import io.github.raftns.namesrv.state.cluster.ClusterMember;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import java.util.List;

/** Lists the cluster's members as this node's state has them, at the addresses that they last announced. Any thread. */
final class ClusterMembers {
    private final NodeConfig config;
    private final RouteViewHolder views;
    private final PeerAddresses announced;

    ClusterMembers(NodeConfig config, RouteViewHolder views, PeerAddresses announced) {
        this.config = config;
        this.views = views;
        this.announced = announced;
    }

    Membership membership() {
        return views.view().configuration().membership();
    }

    /** Returns the members that have joined, learners included: brokers and clients may be talking to any of them. */
    List<Member> joined() {
        List<Member> joined = membership().members().stream()
                .filter(row -> row.admission().isPresent())
                .map(this::addresses)
                .toList();
        return joined.isEmpty() ? config.members() : joined;
    }

    private Member addresses(ClusterMember row) {
        return row.id().equals(config.self().id())
                ? config.self()
                : row.peer().flatMap(announced::of).orElse(row.addresses());
    }
}
