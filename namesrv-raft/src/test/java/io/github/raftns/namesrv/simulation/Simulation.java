package io.github.raftns.namesrv.simulation;

import io.github.raftns.namesrv.metrics.Transition;
import io.github.raftns.namesrv.state.cluster.Member;
import io.github.raftns.namesrv.state.command.ChangeSettings;
import io.github.raftns.namesrv.state.command.ClusterSetting;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.FenceBroker;
import io.github.raftns.namesrv.state.command.MarkState;
import io.github.raftns.namesrv.state.command.Origin;
import io.github.raftns.namesrv.state.command.Outcome;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Runs one seed: it starts a cluster and its brokers, injects faults for a while, heals them, and checks every
 * invariant throughout.
 */
final class Simulation {
    /** A fault is over, and its consequences may still come. */
    private static final long AFTERMATH = 30 * EventScheduler.SECOND;

    /** In seconds: every broker has registered since. */
    private static final int QUIET = 16;

    private static final int SETTLED = 90;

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
    private final SimulatedCluster scene;
    private final FinalRoutesInvariant routes;
    private final boolean dropsTopics;

    private Simulation(long seed, int size, NodeOverrides overrides, Coverage coverage) {
        this.world = new EventScheduler(seed);
        this.coverage = coverage;
        this.nativeBrokers = overrides.nativeBrokers();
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
        invariants = List.of(
                new JustifiedRemovalInvariant(scene),
                new UnregisterInvariant(truth),
                new StaleCommandInvariant(),
                new PeerQueryInvariant(scene),
                new JustifiedFenceInvariant(scene),
                new EvictionDeadlineInvariant(scene),
                new DisconnectDeadlineInvariant(scene),
                new EpochOrderInvariant(),
                new TableOrderInvariant(truth),
                new StateDigestInvariant(truth),
                new AcknowledgementInvariant(scene),
                new TopicRetentionInvariant(truth),
                new SameProcessInvariant(scene),
                new LateRegistrationInvariant(truth),
                new SteadyStateInvariant(scene),
                routes);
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
        addBrokers();
        everySecond();
        if (dropsTopics) {
            dropTopics();
        }
        passSeconds(8);
        faults.begin();
        passSeconds(seconds);
        faults.endAll();
        settle();
        watch(Invariant::quiet);
        passSeconds(QUIET);
        watch(Invariant::quiet);
        passSeconds(0); // tells what broke last
        coverage.run(raft.entries().size(), (double) world.now() / EventScheduler.SECOND);
    }

    private void watch(Consumer<Invariant> hook) {
        try {
            invariants.forEach(hook);
        } catch (Violation violation) {
            world.broken(violation);
        }
    }

    /** Until all is well, which it must be once a lease that the guard spared could have run twice; now and then so long anyway. */
    private void settle() {
        while (!nodes.stream().allMatch(SimulatedNode::isRunning)) {
            passSeconds(1); // a pause lasts as long as it lasts
        }
        passSeconds(dropsTopics ? 3 * QUIET : QUIET);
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

    /** Topics that a whole registration lacks are to go, as soon as somebody leads. */
    private void dropTopics() {
        world.after(EventScheduler.SECOND, () -> {
            if (raft.leader() < 0 || !nodes.get(raft.leader()).belief().isLeader()) {
                dropTopics();
                return;
            }
            SortedMap<ClusterSetting, Boolean> on =
                    new TreeMap<>(Map.of(ClusterSetting.DELETE_TOPIC_WITH_BROKER_REGISTRATION, true));
            raft.proposer(nodes.get(raft.leader())).propose(new ChangeSettings(on, false), Origin.NONE);
        });
    }

    private void addBrokers() {
        int count = 5 + world.random().nextInt(4);
        for (int i = 0; i < count; i++) {
            SimulatedBroker.Manner manner = manner();
            SimulatedBroker broker =
                    new SimulatedBroker(world, links, addresses, nodes, truth, i, manner, world.chance(0.85));
            truth.add(broker);
            world.after(world.between(0, 3_000) * EventScheduler.MILLI, () -> broker.start(false));
        }
    }

    /** As 5.x with heartbeats, as 5.x without, or as 4.9 which is silent for long. */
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
                nativeBrokers);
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
        if (!(command instanceof MarkState)) {
            int index = truth.applied();
            world.tell(() -> index + " " + command.getClass().getSimpleName() + " " + brief(command) + " -> "
                    + outcome.getClass().getSimpleName());
        }
        if (outcome instanceof Outcome.Refused refused) {
            coverage.refusal(command, refused.reason());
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
