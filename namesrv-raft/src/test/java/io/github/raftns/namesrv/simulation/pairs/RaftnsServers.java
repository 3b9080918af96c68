package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.Channel;
import io.github.raftns.namesrv.simulation.EventScheduler;
import io.github.raftns.namesrv.simulation.PeerTrafficListener;
import io.github.raftns.namesrv.simulation.SimulatedNode;
import io.github.raftns.namesrv.simulation.SimulatedRaft;
import io.github.raftns.namesrv.simulation.failover.ModelGroup;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.ChangeFailoverGroup;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.Origin;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.namesrv.state.view.RouteViewHolder;
import io.github.raftns.rpc.message.RouteGroup;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.server.RequestHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** Runs real nodes on a simulated log. */
final class RaftnsServers implements Servers {
    /** A node that finds no leader opens its ports after {@code raft.maxStaleness}. */
    private static final long STALE_START_MILLIS = 10_000;

    private record KnownRoute(RouteView view, Map<String, Listing> brokers) {}

    final LossJudge losses;

    private final Side side;
    private final Tampering tampering;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final SimulatedRaft raft;
    private final Map<TopicName, KnownRoute> lastRoutes = new HashMap<>();
    private RouteView committed = new RouteViewHolder().view();
    private BiConsumer<Command, Map<String, Listing>> listener = (command, route) -> {};
    private long connections;

    RaftnsServers(Side side, Tampering tampering) {
        this.side = side;
        this.tampering = tampering;
        losses = new LossJudge(side);
        List<Member> members = IntStream.range(0, side.setup.nodes())
                .mapToObj(SimulatedNode::member)
                .toList();
        raft = new SimulatedRaft(
                side.scheduler,
                side.network,
                nodes,
                (node, command) -> {},
                entry -> side.tell(
                        () -> describe(entry.command()) + " " + entry.origin().reason()));
        for (int number = 0; number < members.size(); number++) {
            SimulatedNode node = new SimulatedNode(side.scheduler, side.network, number, members, 1, tampering);
            node.connect(
                    new PeerTrafficListener() {},
                    raft,
                    member -> nodes.get(members.indexOf(member)),
                    new BrokerDials(side),
                    this::applied);
            nodes.add(node);
        }
    }

    /** Passes each committed command to the listener, with the new route of the topic that all brokers have. */
    void follow(BiConsumer<Command, Map<String, Listing>> next) {
        listener = next;
    }

    @Override
    public void found() {
        IntStream.range(0, nodes.size()).forEach(this::start);
        raft.start();
        raiseFeatureLevel();
    }

    private void raiseFeatureLevel() {
        SimulatedNode leader = raft.judge();
        if (leader == null) {
            side.after(100, this::raiseFeatureLevel);
            return;
        }
        raft.proposer(leader)
                .propose(
                        new ChangeMembership(Membership.NONE.withFeatureLevel(Membership.NEWEST_FEATURE_LEVEL)),
                        Origin.NONE);
    }

    @Override
    public int leader() {
        return Math.max(0, raft.leader());
    }

    /** Returns whether a leader can commit without delay. */
    boolean canCommit() {
        return raft.judge() != null;
    }

    @Override
    public boolean listens(int server) {
        return nodes.get(server).arePortsOpen();
    }

    @Override
    public boolean answers(int server) {
        return listens(server) && nodes.get(server).isRunning();
    }

    @Override
    public boolean kill(int server) {
        boolean wasUp = nodes.get(server).isUp();
        nodes.get(server).crash();
        losses.restarted(server);
        return wasUp;
    }

    @Override
    public void start(int server) {
        SimulatedNode node = nodes.get(server);
        node.startWithClosedPorts(node.applied());
        openWhenCaughtUp(node, side.millis());
    }

    private void openWhenCaughtUp(SimulatedNode node, long startedMillis) {
        if ((node.belief().hasLeader() && node.applied() == raft.entries().size())
                || side.millis() - startedMillis >= STALE_START_MILLIS) {
            node.openPorts();
        } else {
            node.time().after(Duration.ofMillis(100), () -> openWhenCaughtUp(node, startedMillis));
        }
    }

    @Override
    public void pause(int server, long millis) {
        nodes.get(server).pause(millis * EventScheduler.MILLI);
    }

    @Override
    public void slowDownDisks(boolean onlyLeaders) {
        if (onlyLeaders) {
            nodes.get(leader()).stick();
        } else {
            raft.slipUpTo(4 * EventScheduler.SECOND);
        }
    }

    @Override
    public void restoreDisks() {
        nodes.forEach(SimulatedNode::unstick);
        raft.slipUpTo(4 * EventScheduler.MILLI);
    }

    @Override
    public Connection connect(BrokerClient broker, int server, Port port) {
        SimulatedNode node = nodes.get(server);
        RequestHandler handler = port == Port.CONTROLLER ? node.controllerPort() : node.remotingPort();
        return new RaftnsConnection(
                new Channel(connections++, side.network, broker, node, handler),
                broker.host().broker,
                tampering,
                losses);
    }

    @Override
    public Map<String, Listing> route(int server, TopicName topic) {
        RouteView view = nodes.get(server).viewFor(topic);
        return lastRoutes
                .compute(
                        topic,
                        (same, known) -> known != null && known.view() == view
                                ? known
                                : new KnownRoute(view, route(view, topic)))
                .brokers();
    }

    private static Map<String, Listing> route(RouteView view, TopicName topic) {
        TopicRoute route = view.describeRoute(topic, null);
        Map<String, Listing> brokers = new HashMap<>();
        for (RouteGroup group : route == null ? List.<RouteGroup>of() : route.groups()) {
            boolean writable = route.queues().stream()
                    .anyMatch(queues -> queues.broker().equals(group.name())
                            && queues.permission().isWritable());
            Listing ofMaster = writable ? Listing.WRITABLE_MASTER : Listing.READ_ONLY_MASTER;
            group.addresses()
                    .forEach((id, address) -> brokers.put(address.value(), id.isMaster() ? ofMaster : Listing.SLAVE));
        }
        return brokers;
    }

    @Override
    public Election election(BrokerName name) {
        FailoverGroup.Roles roles = committed.failoverGroup(name).roles();
        return new Election(roles.master(), roles.masterEpoch());
    }

    private void applied(SimulatedNode node) {
        if (node.views().view().at().index().compareTo(committed.at().index()) > 0) {
            FailoverGroup.Roles before =
                    committed.failoverGroup(side.group.name).roles();
            committed = node.views().view();
            FailoverGroup group = committed.failoverGroup(side.group.name);
            if (group.roles().masterEpoch() > before.masterEpoch()) {
                long ageMillis = node.time().millis() - group.status().sinceMillis();
                losses.elected(before, group.roles().master(), side.millis() - ageMillis);
            }
            listener.accept(raft.entries().get(node.applied() - 1).command(), route(committed, ModelGroup.TOPIC));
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
