package io.github.raftns.e2e.faults;

import static io.github.raftns.e2e.Lifecycle.WAIT_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.raftns.e2e.Lifecycle;
import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.node.ReadyzLeaderLookup;
import io.github.raftns.lab.process.Lab;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.StringJoiner;

/**
 * Runs a cluster whose members come, go and move as an operator would arrange it. Its nodes take their ports from a fixed
 * set, since a stock broker and a stock producer only use the addresses that they were started with. Owned by the test
 * thread.
 */
final class ChangingCluster {
    /** Enough for five members and one that moves. */
    private static final int ADDRESSES = 6;

    /** Short, so that newcomers need a snapshot and there are snapshot files to damage. */
    private static final Map<String, String> SETTINGS = Map.of("raft.snapshotInterval", "10s");

    private final Lab lab;
    private final Queue<RaftnsNode.Ports> unused = new ArrayDeque<>();
    private final String nameServers;
    private RaftnsCluster members;
    private int lastId;

    /** Starts the first nodes; does not wait. */
    ChangingCluster(Lab lab, int size) {
        this.lab = lab;
        members = RaftnsCluster.start(lab, size, new ReadyzLeaderLookup(), SETTINGS);
        lastId = size;
        StringJoiner all = new StringJoiner(";").add(members.nameServers());
        for (int i = size; i < ADDRESSES; i++) {
            RaftnsNode.Ports ports = new RaftnsNode.Ports(0, lab.freePort(), lab.freePort(), lab.freePort());
            unused.add(ports);
            all.add(ports.host() + ":" + ports.remotingPort());
        }
        nameServers = all.toString();
    }

    RaftnsCluster members() {
        return members;
    }

    /** Returns every address that a member has or may get. */
    String nameServers() {
        return nameServers;
    }

    /** Admits a new id as a voter and starts its node; does not wait until it has joined. */
    RaftnsNode addVoter() throws InterruptedException {
        RaftnsNode.Ports ports = takePorts(++lastId);
        Lifecycle.ns(lab, members, "member", "add", ports.peer());
        return start(ports);
    }

    /** Admits a new id as a learner, starts its node, and promotes it once it serves. */
    RaftnsNode addLearnerAndPromote() throws IOException, InterruptedException {
        RaftnsNode.Ports ports = takePorts(++lastId);
        Lifecycle.ns(lab, members, "member", "add", ports.peer(), "--replica");
        RaftnsNode node = start(ports);
        members.awaitReady(WAIT_LIMIT);
        assertThat(Lifecycle.member(node.admin().members(), node).getHeldRole()).isNotEqualTo("voter");
        Lifecycle.ns(lab, members, "member", "promote", Integer.toString(node.id()));
        return node;
    }

    private RaftnsNode start(RaftnsNode.Ports ports) {
        List<RaftnsNode.Ports> peers = new ArrayList<>(peers());
        peers.add(ports);
        RaftnsNode node = RaftnsNode.start(lab, members.nodes().get(0).clusterId(), ports, peers, SETTINGS, List.of());
        members = members.with(node);
        listPeers();
        return node;
    }

    /** Removes a member, and waits until its process has exited. */
    void remove(RaftnsNode node) throws InterruptedException {
        Lifecycle.ns(lab, members, "member", "remove", Integer.toString(node.id()));
        assertThat(node.process().awaitEnd(WAIT_LIMIT))
                .as("%s", node.process().current())
                .isEqualTo(Lifecycle.REFUSED_EXIT);
        members = members.without(node);
        unused.add(node.ports());
        listPeers();
    }

    /** Gives a stopped node other ports. The running nodes are not told. */
    void readdress(RaftnsNode node) {
        RaftnsNode.Ports former = node.ports();
        node.moveTo(takePorts(node.id()));
        unused.add(former);
        listPeers();
    }

    private RaftnsNode.Ports takePorts(int id) {
        RaftnsNode.Ports ports = unused.remove();
        return new RaftnsNode.Ports(id, ports.remotingPort(), ports.raftPort(), ports.httpPort());
    }

    private void listPeers() {
        members.nodes().forEach(member -> member.listPeers(peers()));
    }

    private List<RaftnsNode.Ports> peers() {
        return members.nodes().stream().map(RaftnsNode::ports).toList();
    }
}
