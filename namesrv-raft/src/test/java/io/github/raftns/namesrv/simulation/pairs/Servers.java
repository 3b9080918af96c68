package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.Channel;
import io.github.raftns.namesrv.simulation.EventScheduler;
import io.github.raftns.namesrv.simulation.NodeOverrides;
import io.github.raftns.namesrv.simulation.PeerTrafficListener;
import io.github.raftns.namesrv.simulation.SimulatedNode;
import io.github.raftns.namesrv.simulation.SimulatedRaft;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.server.RequestHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Runs the nodes of one case on a simulated log, takes the brokers' connections, and inflicts the servers' events. */
final class Servers {
    /** A node that finds no leader opens its ports after {@code raft.maxStaleness}. */
    private static final long STALE_START_MILLIS = 10_000;

    final List<SimulatedNode> nodes = new ArrayList<>();

    private final PairSimulation run;
    private final SimulatedRaft raft;
    private final List<Channel> connections = new ArrayList<>();
    private RouteView committed = new RouteViewHolder().view();
    private long unreachableUntilMillis;
    private long lastEventEndsMillis;
    private long slowUntilMillis;

    Servers(PairSimulation run, int size) {
        this.run = run;
        List<Member> members =
                IntStream.range(0, size).mapToObj(SimulatedNode::member).toList();
        raft = new SimulatedRaft(
                run.scheduler,
                run.network,
                nodes,
                (node, command) -> {},
                entry -> run.scheduler.tell(
                        () -> describe(entry.command()) + " " + entry.origin().reason()));
        for (int number = 0; number < size; number++) {
            SimulatedNode node = new SimulatedNode(run.scheduler, run.network, number, members, 1, NodeOverrides.NONE);
            node.connect(
                    new PeerTrafficListener() {},
                    raft,
                    member -> nodes.get(members.indexOf(member)),
                    run.addresses,
                    this::applied);
            nodes.add(node);
        }
    }

    /** Founds the cluster at the newest feature level. */
    void found() {
        nodes.forEach(this::start);
        raft.start();
        run.prepareUntil(this::serveBrokers);
        raft.proposer(leader())
                .propose(
                        new ChangeMembership(Membership.NONE.withFeatureLevel(Membership.NEWEST_FEATURE_LEVEL)),
                        Origin.NONE);
    }

    /** Returns the newest state that any node has applied. */
    RouteView committed() {
        return committed;
    }

    /** Returns whether a leader can commit without delay, and brokers can reach it. */
    boolean serveBrokers() {
        SimulatedNode leader = raft.judge();
        return leader != null && leader.arePortsOpen() && areReachable();
    }

    boolean areReachable() {
        return run.millis() >= unreachableUntilMillis;
    }

    /** Returns when the last event of the servers ends, or 0 if they have had none. */
    long lastEventEndsMillis() {
        return lastEventEndsMillis;
    }

    /** The kernel of a paused node still accepts connections. */
    Optional<Channel> connect(Channel.Client broker, SimulatedNode node, RequestHandler port) {
        if (!areReachable() || !node.arePortsOpen()) {
            return Optional.empty();
        }
        Channel connection = new Channel(connections.size(), run.network, broker, node, port);
        connections.add(connection);
        return Optional.of(connection);
    }

    void pauseOne() {
        SimulatedNode node = run.random.nextBoolean() ? leader() : nodes.get(run.random.nextInt(nodes.size()));
        run.scheduler.tell("n" + node.number() + " pauses");
        node.pause(lasting(1_500, 3_500, 7_000, 14_000) * EventScheduler.MILLI);
    }

    void killLeader() {
        kill(List.of(leader()), lasting(3_000, 14_000, 30_000));
    }

    void restartAll() {
        kill(nodes, lasting(2_000, 7_000));
    }

    void killMajority() {
        List<SimulatedNode> shuffled = new ArrayList<>(nodes);
        Collections.shuffle(shuffled, run.random);
        kill(shuffled.subList(0, nodes.size() / 2 + 1), lasting(7_000, 14_000, 30_000));
    }

    /** Either the leader's disk takes no writes, or each commit takes up to 4 s. */
    void slowDownDisk() {
        if (run.random.nextBoolean()) {
            leader().stick();
        } else {
            raft.slipUpTo(4 * EventScheduler.SECOND);
        }
        long millis = lasting(3_500, 14_000, 30_000);
        slowUntilMillis = Math.max(slowUntilMillis, run.millis() + millis);
        run.after(millis, () -> {
            if (run.millis() >= slowUntilMillis) {
                nodes.forEach(SimulatedNode::unstick);
                raft.slipUpTo(4 * EventScheduler.MILLI);
            }
        });
    }

    void refuseBrokers() {
        becomeUnreachable();
        connections.forEach(Channel::closeByPeer);
    }

    /** Each connection resumes at its own next retransmission. */
    void cutOffBrokers() {
        long millis = becomeUnreachable();
        connections.forEach(
                each -> each.stall((millis + run.random.nextLong(Math.min(millis, 3_000))) * EventScheduler.MILLI));
    }

    private long becomeUnreachable() {
        long millis = lasting(500, 3_500, 7_000, 14_000, 30_000);
        unreachableUntilMillis = Math.max(unreachableUntilMillis, run.millis() + millis);
        return millis;
    }

    private long lasting(int... choicesMillis) {
        long millis = choicesMillis[run.random.nextInt(choicesMillis.length)];
        run.scheduler.tell("it lasts " + millis + " ms");
        lastEventEndsMillis = Math.max(lastEventEndsMillis, run.millis() + millis);
        return millis;
    }

    private SimulatedNode leader() {
        return nodes.get(Math.max(0, raft.leader()));
    }

    private void kill(List<SimulatedNode> chosen, long millis) {
        for (SimulatedNode node : chosen) {
            if (node.isUp()) {
                run.scheduler.tell("n" + node.number() + " is killed");
                node.crash();
                run.after(millis - run.random.nextInt(500), () -> start(node));
            }
        }
    }

    private void start(SimulatedNode node) {
        node.startWithClosedPorts(node.applied());
        openWhenCaughtUp(node, run.millis());
    }

    private void openWhenCaughtUp(SimulatedNode node, long startedMillis) {
        if ((node.belief().hasLeader() && node.applied() == raft.entries().size())
                || run.millis() - startedMillis >= STALE_START_MILLIS) {
            node.openPorts();
        } else {
            node.time().after(Duration.ofMillis(100), () -> openWhenCaughtUp(node, startedMillis));
        }
    }

    private void applied(SimulatedNode node) {
        RouteView before = committed;
        if (node.views().view().at().index().compareTo(before.at().index()) > 0) {
            committed = node.views().view();
            run.committed(before);
        }
    }

    private static String describe(Command command) {
        if (command instanceof ChangeFailoverGroup change) {
            return change.event() + " " + change.next().roles();
        }
        return command instanceof RegisterBroker register
                ? "registered " + register.registration().broker()
                : command.toString();
    }
}
