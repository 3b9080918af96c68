package io.github.raftns.bench.cluster;

import io.github.raftns.lab.node.RaftnsCluster;
import io.github.raftns.lab.node.RaftnsNode;
import io.github.raftns.lab.process.Command;
import io.github.raftns.lab.process.Lab;
import io.github.raftns.lab.process.RestartableProcess;
import io.github.raftns.lab.traffic.FirstAnswer;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.DrainRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs a raftns cluster. If its nodes make flight recordings, it saves them before it kills a node. */
public final class RaftnsServer extends Server {
    private final RaftnsCluster cluster;
    private final boolean recording;

    /** The node that led at the start comes first. */
    private final List<RaftnsNode> nodes;

    RaftnsServer(Lab lab, RaftnsCluster cluster, boolean recording) {
        super(lab);
        this.cluster = cluster;
        this.recording = recording;
        RaftnsNode leader = cluster.awaitLeader(READY_TIMEOUT);
        this.nodes = Stream.concat(Stream.of(leader), cluster.without(leader).nodes().stream())
                .toList();
    }

    /** Returns the outer port of the first node, if the nodes were started with one. */
    public HostPort outerAddress() {
        return nodes.get(0).outerAddress();
    }

    RaftnsCluster cluster() {
        return cluster;
    }

    @Override
    public List<HostPort> addresses() {
        return nodes.stream().map(RaftnsNode::address).toList();
    }

    @Override
    List<RestartableProcess> processes() {
        return nodes.stream().map(RaftnsNode::process).toList();
    }

    @Override
    List<Path> homes() {
        return nodes.stream().map(RaftnsNode::home).toList();
    }

    @Override
    public Optional<Counters> counters() throws InterruptedException {
        long term = cluster.awaitTerm(READY_TIMEOUT);
        long fences = 0;
        for (RaftnsNode node : nodes) {
            fences += node.meters().removals(); // each node counts those that it decided as the leader
        }
        return Optional.of(new Counters(term, fences, nodes.get(0).meters().appliedBytes()));
    }

    @Override
    public boolean keepsRoutes() {
        return true;
    }

    /** Sends what {@code ns drain} sends. */
    @Override
    public void drain(String brokerName, List<HostPort> reachable) {
        DrainRequest drain =
                DrainRequest.newBuilder().setBroker(brokerName).setDrain(true).build();
        request(reachable.get(0), RequestCode.DRAIN_BROKER, Map.of(), drain.toByteArray());
    }

    @Override
    public boolean hasNewLeader() {
        return cluster.awaitLeader(READY_TIMEOUT) != nodes.get(0);
    }

    /** Only the route that the node gave before it was killed counts. */
    @Override
    public Duration restart(String topic) throws InterruptedException {
        RaftnsNode last = nodes.get(nodes.size() - 1);
        String route = route(last.address(), topic);
        saveRecording(last);
        last.process().kill();
        last.process().restart();
        return FirstAnswer.of(last.address(), topic, answer -> answer.body().equals(route), READY_TIMEOUT);
    }

    private void saveRecording(RaftnsNode node) throws InterruptedException {
        if (recording && node.process().isRunning()) {
            String role = node == nodes.get(0) ? "leader" : "follower";
            Path file = node.home().resolveSibling(role + "-" + node.id() + "-" + node.pid() + ".jfr");

            Command.jcmd(node.pid(), "JFR.dump", "filename=" + file);
        }
    }

    @Override
    public void close() {
        try {
            for (RaftnsNode node : nodes) {
                saveRecording(node);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } finally {
            super.close();
        }
    }

    @Override
    public List<HostPort> controllers() {
        return nodes.stream().map(RaftnsNode::controllerAddress).toList();
    }

    @Override
    public int leadingController() {
        return nodes.indexOf(cluster.awaitLeader(READY_TIMEOUT));
    }
}
