package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.broker.probe.ProbeResult;
import io.github.raftns.namesrv.metrics.Transition;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.command.ChangeMembership;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.CompareState;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.Registration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Runs one seed: it starts a cluster and its brokers, injects faults for a while, heals them, and checks every
 * invariant throughout.
 */
final class Simulation {
    /** How long the effects of a fault may still appear after its end. */
    private static final long AFTERMATH = 30 * EventScheduler.SECOND;

    /** The seconds within which every broker registers again. */
    private static final int QUIET = 16;

    private static final int SETTLED = 90;

    /** In seconds, how often a stock broker registers. */
    private static final int PERIOD = 30;

    /** In seconds, by when a broker that has closed its connections is fenced at the latest. */
    private static final int CLOSED_GONE = 45;

    private final EventScheduler world;
    private final SimulatedNetwork links;
    private final SimulatedAddresses addresses;
    private final GroundTruth truth;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<Invariant> invariants;
    private final SimulatedRaft raft;
    private final Coverage coverage;
    private final Map<FaultKind, Long> felt = new EnumMap<>(FaultKind.class);
    private final FaultInjector faults;
    private final boolean nativeBrokers;
    private final boolean brokerGroups;
    private final SimulatedCluster scene;
    private final FinalRoutesInvariant routes;
    private long formerTableAppliedAt;
    private final boolean dropsTopics;

    private Simulation(long seed, int size, NodeOverrides overrides, Coverage coverage) {
        this.world = new EventScheduler(seed);
        this.coverage = coverage;
        this.nativeBrokers = overrides.nativeBrokers();
        this.brokerGroups = overrides.brokerGroups();
        links = new SimulatedNetwork(world);
        addresses = new SimulatedAddresses(links);
        truth = new GroundTruth(world, overrides);
        List<Member> members =
                IntStream.range(0, size).mapToObj(SimulatedNode::member).toList();
        for (int i = 0; i < size; i++) {
            double rate = 1 + (world.random().nextDouble() - 0.5) * 0.002;
            nodes.add(new SimulatedNode(world, links, i, members, rate, overrides));
        }
        raft = new SimulatedRaft(world, links, nodes, this::proposed, this::committed);
        scene = new SimulatedCluster(world, links, raft, nodes, truth);
        routes = new FinalRoutesInvariant(truth);
        invariants = new ArrayList<>(List.of(
                new JustifiedRemovalInvariant(scene),
                new UnregisterInvariant(truth),
                new StaleCommandInvariant(),
                new PeerQueryInvariant(scene),
                new JustifiedFenceInvariant(scene),
                new EpochOrderInvariant(),
                new NewMasterInvariant(truth),
                new TableOrderInvariant(truth),
                new StateDigestInvariant(truth),
                new TopicRetentionInvariant(truth),
                new SameProcessInvariant(scene),
                new LateRegistrationInvariant(truth),
                new SteadyStateInvariant(scene),
                routes));
        if (!brokerGroups) {
            // These assume that only a broker answers at its address, and that all its topics are stored.
            invariants.addAll(List.of(
                    new EvictionDeadlineInvariant(scene),
                    new DisconnectDeadlineInvariant(scene),
                    new AcknowledgementInvariant(scene)));
        }
        faults = new FaultInjector(scene, this::felt);
        dropsTopics = world.chance(0.25);
        for (SimulatedNode node : nodes) {
            node.connect(
                    truth,
                    raft,
                    member -> nodes.get(members.indexOf(member)),
                    addresses,
                    applied -> watch(each -> each.applied(applied)));
        }
    }

    /**
     * Runs one seed.
     *
     * @param seconds of faults
     * @return the last things that happened
     * @throws AssertionError when a promise is broken, with the seed and the last things that happened
     */
    static String run(long seed, int size, int seconds, NodeOverrides overrides, Coverage coverage, boolean trace) {
        Simulation simulation = new Simulation(seed, size, overrides, coverage);
        if (trace) {
            simulation.world.trace();
        }
        LoggedErrors.breakPromisesOf(simulation.world);
        boolean ended = false;
        try {
            simulation.go(seconds);
            ended = true;
            return simulation.world.story();
        } catch (Violation violation) {
            ended = true;
            throw new AssertionError(
                    "seed " + seed + ", " + size + " nodes: " + violation.getMessage() + "\n"
                            + simulation.world.story(),
                    violation);
        } finally {
            if (!ended) {
                System.err.println("seed " + seed + ", " + size + " nodes\n" + simulation.world.story());
            }
        }
    }

    private void go(int seconds) {
        nodes.forEach(node -> node.start(0));
        raft.start();
        commit(new ChangeMembership(Membership.NONE.withFeatureLevel(Membership.NEWEST_FEATURE_LEVEL)));
        if (dropsTopics) {
            commit(new ChangeSettings(
                    new TreeMap<>(Map.of(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION, true)), false));
        }
        addBrokers();
        everySecond();
        passSeconds(8);
        faults.begin();
        if (brokerGroups) {
            new RouteChanges(scene).runUntil(world.now() + seconds * EventScheduler.SECOND);
        }
        passSeconds(seconds);
        faults.endAll();
        if (brokerGroups) {
            requireRoutesToConverge();
        }
        settle();
        watch(Invariant::quiet);
        passSeconds(QUIET);
        watch(Invariant::quiet);
        if (brokerGroups) {
            requireKilledBrokersToLeave();
        }
        passSeconds(0); // reports what the last step has broken
        coverage.run(raft.entries().size(), (double) world.now() / EventScheduler.SECOND);
    }

    private void watch(Consumer<Invariant> hook) {
        try {
            invariants.forEach(hook);
        } catch (Violation violation) {
            world.broken(violation);
        }
    }

    /**
     * Waits until the cluster and its routes are correct. They must be after two leases, since self-preservation can
     * grant a second one. Some runs wait that long in any case.
     */
    private void settle() {
        while (!nodes.stream().allMatch(SimulatedNode::isRunning)) {
            passSeconds(1); // a pause cannot be ended early
        }
        passSeconds(nativeBrokers ? QUIET : 3 * QUIET);
        boolean patient = world.chance(0.1);
        for (int waited = 0;
                waited < SETTLED
                        && (patient || !scene.isWell() || !routes.differences().isEmpty());
                waited += 5) {
            passSeconds(5);
        }
        passSeconds(1); // other nodes may just be sending the write that has made all well
    }

    private void passSeconds(int seconds) {
        world.runUntil(world.now() + seconds * EventScheduler.SECOND);
    }

    private void commit(Command command) {
        while (raft.judge() == null) {
            passSeconds(1);
        }
        scene.propose(command);
        passSeconds(1);
    }

    /**
     * The periods count from when there is a leader, every broker has started, and no request of the faults is left.
     */
    private void requireRoutesToConverge() {
        while (raft.judge() == null || !nodes.stream().allMatch(SimulatedNode::isRunning)) {
            passSeconds(1);
        }
        passSeconds(5);
        truth.brokers().forEach(SimulatedBroker::resetBrokenChannels);
        long began = world.now();
        passSeconds(2 * PERIOD + 1);
        if (formerTableAppliedAt > began) {
            // The network has delayed a former process's table. Later tables look older for as long as a registration
            // can be in flight.
            world.runUntil(formerTableAppliedAt
                    + Registration.REPLY_TIMEOUT.toNanos()
                    + (2 * PERIOD + 1) * EventScheduler.SECOND);
        }
        routes.requireNothingMissing();
        passSeconds(PERIOD);
        routes.quiet();
    }

    /** Some brokers are killed together, perhaps while a node is down, and anything may happen at their addresses. */
    private void requireKilledBrokersToLeave() {
        if (nodes.size() > 1 && world.chance(0.5)) {
            SimulatedNode down = nodes.get(world.random().nextInt(nodes.size()));
            down.crash();
            truth.brokers().forEach(each -> each.nodeEnded(down));
            passSeconds(QUIET);
        }
        List<ProbeResult> results =
                List.of(ProbeResult.SILENT, ProbeResult.REFUSED, ProbeResult.CLOSED, ProbeResult.ANSWERED);
        List<BrokerIdentity> seenToClose = new ArrayList<>();
        for (SimulatedBroker broker : truth.brokers()) {
            if (world.chance(0.7)) {
                BrokerIdentity identity = broker.identities().get(0);
                broker.kill();
                addresses.isTakenOver(
                        identity.address(), results.get(world.random().nextInt(results.size())));
                if (broker.wasConnectedAtItsEnd(identity)) {
                    seenToClose.add(identity);
                }
            }
        }
        passSeconds(CLOSED_GONE);
        for (BrokerIdentity identity : seenToClose) {
            ReplicaRecord replica = truth.view().replica(identity.key());
            if (replica != null && !replica.isFenced()) {
                throw new Violation("a broker that closed its connections leaves", identity + " is still routed");
            }
        }
    }

    private void addBrokers() {
        int count = 5 + world.random().nextInt(4);
        for (int i = 0; i < count; i++) {
            SimulatedBroker broker = new SimulatedBroker(
                    world,
                    links,
                    addresses,
                    nodes,
                    truth,
                    i,
                    brokerGroups ? i - i % 2 : i,
                    brokerGroups ? stockManner() : manner(),
                    world.chance(0.85));
            truth.add(broker);
            world.after(world.between(0, 3_000) * EventScheduler.MILLI, () -> broker.start(false));
        }
    }

    /** With stock's period and lease. It sends its table whole, in chunks, or only when it is asked to. */
    private SimulatedBroker.Manner stockManner() {
        int kind = world.random().nextInt(3);
        return new SimulatedBroker.Manner(1, false, PERIOD * 1_000L, 0, kind == 1 ? 2 : 1, 6_000, false, kind == 2);
    }

    /** Chooses how a broker behaves: as 5.x with heartbeats, as 5.x without, or as 4.9, which is silent for long. */
    private SimulatedBroker.Manner manner() {
        int kind = world.random().nextInt(4);
        boolean beats = kind < 2;
        boolean seldom = kind == 2;
        long every = beats
                ? 5_000
                : seldom
                        ? 12_000 + world.random().nextInt(4) * 1_000L
                        : 2_000 + world.random().nextInt(4) * 1_000L;
        return new SimulatedBroker.Manner(
                world.chance(0.15) ? 2 : 1,
                beats,
                every,
                beats ? 10_000 : seldom ? 40_000 : 20_000,
                world.chance(0.2) ? 2 : 1,
                3_000 + world.random().nextInt(4) * 1_000L,
                nativeBrokers,
                false);
    }

    private void proposed(SimulatedNode node, Command command) {
        if (command instanceof ExpireBroker || command instanceof FenceBroker) {
            world.tell(() -> "n" + node.number() + " judges: " + command);
        }
        watch(each -> each.proposed(node, command));
        if (command instanceof ExpireBroker || command instanceof FenceBroker) {
            faults.evictionProposed(node);
        }
    }

    private void committed(SimulatedRaft.Entry entry) {
        CommittedEntry applied = truth.apply(entry);
        Command command = applied.command();
        Outcome outcome = applied.outcome();
        if (!(command instanceof CompareState)) {
            int index = truth.applied();
            world.tell(() -> index + " " + command.getClass().getSimpleName() + " " + brief(command) + " -> "
                    + outcome.getClass().getSimpleName());
        }
        if (outcome instanceof Outcome.Refused refused) {
            coverage.refusal(command, refused.reason());
        }
        if (command instanceof RegisterBroker register
                && outcome.isSuccess()
                && truth.isOfFormerProcess(register.registration())) {
            formerTableAppliedAt = world.now();
        }
        watch(each -> each.committed(applied));
    }

    private static String brief(Command command) {
        String text = command.toString();
        return text.length() <= 140 ? text : text.substring(0, 140);
    }

    private void everySecond() {
        world.after(EventScheduler.SECOND, () -> {
            count();
            watch(Invariant::second);
            everySecond();
        });
    }

    private void count() {
        felt.values().removeIf(until -> until < world.now());
        for (Transition transition : Transition.values()) {
            long times = 0;
            for (SimulatedNode node : nodes) {
                times += node.newTransitions(transition);
            }
            if (times > 0) {
                coverage.transition(transition, times);
                for (FaultKind fault : felt.keySet()) {
                    coverage.pair(fault, transition, times);
                }
            }
        }
    }

    private void felt(FaultKind kind, long lasts) {
        coverage.fault(kind);
        felt.merge(kind, world.now() + lasts + AFTERMATH, Math::max);
        world.tell("fault " + kind + " for " + lasts / EventScheduler.MILLI + " ms");
    }
}
