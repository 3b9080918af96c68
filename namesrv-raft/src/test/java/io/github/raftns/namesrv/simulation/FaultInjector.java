package io.github.raftns.namesrv.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;

/** Injects faults, one after the other and some at once, and heals them. */
final class FaultInjector {
    private static final FaultKind[] KINDS = FaultKind.values();

    /** Holds a node and a broker that can reach only each other. */
    private record Together(SimulatedNode node, SimulatedBroker broker, long until) {}

    /** By then a broker that unregisters has ended, and may start again. */
    private static final long LEFT = 4 * EventScheduler.SECOND;

    private final SimulatedCluster scene;
    private final EventScheduler world;
    private final SimulatedNetwork links;
    private final ObjLongConsumer<FaultKind> felt;
    private final List<Runnable> open = new ArrayList<>();
    private final long gapMillis;
    private boolean on;
    private long calmUntil;
    private Together together = new Together(null, null, 0);
    /**
     * The share of faults that may cost the leader its leadership. It is low in some runs, so that a leader lasts long
     * enough for long leases to expire.
     */
    private final double unrest;

    private final long[] aloneUntil;
    private boolean evictionCuts;
    private boolean evictionSlips;

    /** @param felt is told of each fault and its duration */
    FaultInjector(SimulatedCluster scene, ObjLongConsumer<FaultKind> felt) {
        this.scene = scene;
        this.world = scene.world();
        this.links = scene.links();
        this.felt = felt;
        this.aloneUntil = new long[scene.nodes().size()];
        this.unrest = new double[] {0.1, 0.3, 1}[world.random().nextInt(3)];
        this.gapMillis = new long[] {500, 900, 2_500}[world.random().nextInt(3)];
    }

    void begin() {
        on = true;
        next();
    }

    /** Heals everything, starts everything again. */
    void endAll() {
        on = false;
        List.copyOf(open).forEach(Runnable::run);
        links.lose(0);
        links.delayNoRegistration();
        links.delayUpTo(3 * EventScheduler.MILLI);
        scene.raft().slipUpTo(4 * EventScheduler.MILLI);
        for (SimulatedNode node : scene.nodes()) {
            node.unstick();
            if (!node.isUp()) {
                node.start(node.applied());
            }
        }
        for (SimulatedBroker broker : scene.truth().brokers()) {
            broker.goOn();
            broker.firewall(true);
            broker.start(false);
            world.after(LEFT, () -> broker.start(false)); // a broker that is unregistering has to end first
        }
    }

    private void next() {
        if (!on) {
            return;
        }
        FaultKind kind = KINDS[world.random().nextInt(KINDS.length)];
        SimulatedNode node =
                scene.nodes().get(world.random().nextInt(scene.nodes().size()));
        boolean isTime = sparesTheLeader(kind, node) || (world.now() >= calmUntil && world.chance(unrest));
        if (isTime && (!takesANode(kind) || leavesMajority(node) || world.chance(0.2))) {
            inject(kind, node);
        }
        world.after(world.between(50, gapMillis) * EventScheduler.MILLI, this::next);
    }

    private static boolean takesANode(FaultKind kind) {
        return switch (kind) {
            case PARTITION, CRASH, CRASH_LOSING_TAIL, SHORT_PAUSE, LONG_PAUSE, STUCK_WRITES, LEFT_TOGETHER -> true;
            default -> false;
        };
    }

    /** Returns whether a majority works without this node. A run without a leader would test little. */
    private boolean leavesMajority(SimulatedNode without) {
        int size = scene.nodes().size();
        long well = scene.nodes().stream()
                .filter(each -> each != without && each.isRunning() && !each.isStuck())
                .filter(each -> aloneUntil[each.number()] <= world.now())
                .count();
        return size == 1 || well * 2 > size;
    }

    /** Returns whether the leader keeps its leadership through this fault. */
    private boolean sparesTheLeader(FaultKind kind, SimulatedNode node) {
        return switch (kind) {
            case LOSS, DELAY, SLIP -> true;
            case CRASH, CRASH_LOSING_TAIL, SHORT_PAUSE, LONG_PAUSE, STUCK_WRITES ->
                node.number() != scene.raft().leader()
                        && scene.nodes().stream().allMatch(each -> each.isRunning() && !each.isStuck());
            default -> kind.isOfOneBroker();
        };
    }

    private void inject(FaultKind kind, SimulatedNode node) {
        long lasts = world.between(500, 9_000) * EventScheduler.MILLI;
        SimulatedBroker broker = scene.truth()
                .brokers()
                .get(world.random().nextInt(scene.truth().brokers().size()));
        if (world.now() < together.until()
                && (kind.isOfOneBroker() ? broker == together.broker() : node == together.node())) {
            return;
        }
        switch (kind) {
            case LOSS ->
                during(kind, lasts, () -> links.lose(0.05 + world.random().nextDouble() * 0.3), () -> links.lose(0));
            case DELAY ->
                during(
                        kind,
                        lasts,
                        () -> links.delayUpTo(world.between(30, 200) * EventScheduler.MILLI),
                        () -> links.delayUpTo(3 * EventScheduler.MILLI));
            case ONE_WAY_CUT -> {
                int to = another(node);
                during(kind, lasts, () -> links.cut(node.number(), to), () -> links.heal(node.number(), to));
            }
            case NON_TRANSITIVE_CUT -> cutBoth(kind, lasts, node.number(), another(node));
            case PARTITION -> partition(kind, lasts, node);
            case CRASH, CRASH_LOSING_TAIL -> crash(kind, lasts, node);
            case ALL_CRASH -> {
                if (world.chance(0.6)) {
                    if (world.chance(0.9)) {
                        stopped(
                                FaultKind.BROKER_KILLED,
                                broker,
                                broker::kill,
                                world.between(22_000, 45_000) * EventScheduler.MILLI);
                        calm(0.8, 19 * EventScheduler.SECOND); // an address must refuse for ten seconds
                    }
                    scene.nodes().forEach(each -> crash(kind, world.between(500, 4_000) * EventScheduler.MILLI, each));
                }
            }
            case SHORT_PAUSE -> pause(kind, node, world.between(1_000, 5_000) * EventScheduler.MILLI);
            case LONG_PAUSE -> {
                if (world.chance(0.6)) {
                    long longest = world.chance(0.04) ? 300_000 : 60_000;
                    pause(kind, node, world.between(5_000, longest) * EventScheduler.MILLI);
                }
            }
            case STUCK_WRITES -> {
                if (!node.isStuck() && node.isUp()) {
                    during(kind, lasts, node::stick, node::unstick);
                }
            }
            case TRANSFER -> {
                felt.accept(kind, 0);
                scene.raft().transfer();
            }
            case CUT_AT_EVICTION -> {
                felt.accept(kind, lasts);
                evictionCuts = true;
                healAfter(lasts, () -> evictionCuts = false);
            }
            case EVICTION_SLIPS -> {
                felt.accept(kind, lasts);
                evictionSlips = true;
                healAfter(lasts, () -> evictionSlips = false);
            }
            case SLIP ->
                during(
                        kind,
                        lasts,
                        () -> scene.raft().slipUpTo(world.between(200, 3_000) * EventScheduler.MILLI),
                        () -> scene.raft().slipUpTo(4 * EventScheduler.MILLI));
            case BROKER_KILLED -> {
                stopped(kind, broker, broker::kill, world.between(1_000, 40_000) * EventScheduler.MILLI);
                if (world.chance(0.1)) { // transfers the leadership before the eviction
                    world.after(world.between(10, 2_500) * EventScheduler.MILLI, () -> {
                        felt.accept(FaultKind.TRANSFER, 0);
                        scene.raft().transfer();
                    });
                }
            }
            case BROKER_LOSES_POWER ->
                stopped(kind, broker, broker::powerOff, world.between(1_000, 40_000) * EventScheduler.MILLI);
            case BROKER_UNREGISTERS -> {
                if (world.chance(0.4)) {
                    stopped(
                            kind,
                            broker,
                            () -> overtakeRegistration(broker),
                            world.between(9_000, 20_000) * EventScheduler.MILLI);
                } else {
                    stopped(kind, broker, broker::sendUnregister, world.between(1_500, 20_000) * EventScheduler.MILLI);
                }
            }
            case BROKER_HANGS -> {
                if (broker.state() == SimulatedBroker.State.RUNNING) {
                    during(kind, world.between(1_000, 30_000) * EventScheduler.MILLI, broker::hang, broker::goOn);
                }
            }
            case BROKER_MOVES_LATE -> {
                if (broker.state() == SimulatedBroker.State.RUNNING) {
                    felt.accept(kind, 4 * EventScheduler.SECOND);
                    broker.kill();
                    world.after(1_300 * EventScheduler.MILLI, () -> {
                        if (on) {
                            scene.raft().slipUpTo(world.between(1_500, 3_000) * EventScheduler.MILLI);
                        }
                    });
                    world.after(world.between(1_400, 2_500) * EventScheduler.MILLI, () -> broker.start(true));
                    healAfter(4 * EventScheduler.SECOND, () -> scene.raft().slipUpTo(4 * EventScheduler.MILLI));
                }
            }
            case BROKER_COMES_BACK_AT_ONCE, BROKER_MOVES -> {
                if (broker.state() == SimulatedBroker.State.RUNNING) {
                    felt.accept(kind, 0);
                    broker.kill();
                    boolean moves = kind == FaultKind.BROKER_MOVES;
                    world.after(world.between(1, 300) * EventScheduler.MILLI, () -> broker.start(moves));
                }
            }
            case BROKER_CLOSES_CHANNELS -> {
                felt.accept(kind, 0);
                broker.closeChannels();
            }
            case BROKER_CUT_FROM_ONE -> cutBoth(kind, lasts, node.number(), broker.place());
            case BROKER_CUT_FROM_ALL ->
                cutFromAll(kind, world.between(2_000, 25_000) * EventScheduler.MILLI, List.of(broker));
            case BROKER_CANNOT_BE_DIALLED -> {
                if (broker.isDialable()) {
                    during(kind, lasts, () -> broker.firewall(false), () -> broker.firewall(true));
                }
            }
            case BROKER_CHANGES_TOPICS -> {
                felt.accept(kind, 0);
                broker.changeTopics();
            }
            case LEFT_TOGETHER -> {
                if (world.chance(0.9)) {
                    leftTogether(kind, world.between(15_000, 40_000) * EventScheduler.MILLI, node, broker);
                }
            }
            case ALL_BROKERS_CUT -> {
                if (world.chance(0.9)) {
                    long cut = world.between(5_000, 25_000) * EventScheduler.MILLI;
                    cutFromAll(kind, cut, scene.truth().brokers());
                    // spares the leader, which postpones the evictions, until it hears the brokers again
                    calm(0.2, cut + 8 * EventScheduler.SECOND);
                }
            }
        }
    }

    /**
     * The broker restarts and soon unregisters, while its first registration is delayed before or behind a node. After a
     * kill that registration is a difference, which its base protects too. After a clean stop it is a whole table.
     */
    private void overtakeRegistration(SimulatedBroker broker) {
        if (world.chance(0.5)) {
            broker.kill();
            startAndUnregister(broker, 9_000);
        } else {
            broker.sendUnregister();
            world.after(3_100 * EventScheduler.MILLI, () -> startAndUnregister(broker, 6_000));
        }
    }

    private void startAndUnregister(SimulatedBroker broker, int delayMillisMax) {
        if (!on) {
            return;
        }
        long delay = world.between(1_000, delayMillisMax) * EventScheduler.MILLI;
        if (broker.manner().isNative() && world.chance(0.5)) {
            broker.stallNextChannel(delay);
            broker.start(false);
        } else {
            broker.start(false);
            broker.identities().forEach(each -> links.delayNextRegistration(each.name(), delay));
        }
        world.after(world.between(EventScheduler.MILLI, delay * 3 / 4), () -> {
            if (on) {
                broker.sendUnregister();
            }
        });
    }

    /** With this chance, spares the leader for a while, because some effects of a fault take time. */
    private void calm(double chance, long nanos) {
        if (world.chance(chance)) {
            calmUntil = world.now() + nanos;
        }
    }

    /** Called when a node proposes an eviction. Injects the faults that were waiting for that. */
    void evictionProposed(SimulatedNode proposer) {
        if (evictionSlips) {
            evictionSlips = false;
            scene.raft().leaveAndReturn(proposer);
        }
        if (evictionCuts) {
            evictionCuts = false;
            partition(FaultKind.PARTITION, world.between(3_000, 6_000) * EventScheduler.MILLI, proposer);
        }
    }

    private int another(SimulatedNode node) {
        int size = scene.nodes().size();
        return size == 1
                ? SimulatedNetwork.BROKERS - 1
                : (node.number() + 1 + world.random().nextInt(size - 1)) % size;
    }

    private void cutBoth(FaultKind kind, long lasts, int one, int other) {
        during(
                kind,
                lasts,
                () -> {
                    links.cut(one, other);
                    links.cut(other, one);
                },
                () -> {
                    links.heal(one, other);
                    links.heal(other, one);
                });
    }

    /** Cuts the links so that the broker reaches only this node, and this node reaches no other. */
    private void leftTogether(FaultKind kind, long lasts, SimulatedNode alone, SimulatedBroker broker) {
        partition(kind, lasts, alone);
        if (world.chance(0.5)) { // no other fault hits these two meanwhile
            together = new Together(alone, broker, world.now() + lasts);
            calm(1, lasts);
        }
        for (SimulatedNode node : scene.nodes()) {
            if (node != alone) {
                links.cut(node.number(), broker.place());
                links.cut(broker.place(), node.number());
                healAfter(lasts, () -> {
                    links.heal(node.number(), broker.place());
                    links.heal(broker.place(), node.number());
                });
            }
        }
    }

    private void partition(FaultKind kind, long lasts, SimulatedNode alone) {
        aloneUntil[alone.number()] = Math.max(aloneUntil[alone.number()], world.now() + lasts);
        List<SimulatedNode> others =
                scene.nodes().stream().filter(each -> each != alone).toList();
        during(
                kind,
                lasts,
                () -> others.forEach(each -> {
                    links.cut(alone.number(), each.number());
                    links.cut(each.number(), alone.number());
                }),
                () -> others.forEach(each -> {
                    links.heal(alone.number(), each.number());
                    links.heal(each.number(), alone.number());
                }));
    }

    private void cutFromAll(FaultKind kind, long lasts, List<SimulatedBroker> cutOff) {
        felt.accept(kind, lasts);
        for (SimulatedNode node : scene.nodes()) {
            for (SimulatedBroker each : cutOff) {
                links.cut(node.number(), each.place());
                links.cut(each.place(), node.number());
            }
        }
        healAfter(lasts, () -> {
            for (SimulatedNode node : scene.nodes()) {
                for (SimulatedBroker each : cutOff) {
                    links.heal(node.number(), each.place());
                    links.heal(each.place(), node.number());
                }
            }
        });
    }

    private void crash(FaultKind kind, long lasts, SimulatedNode node) {
        if (!node.isUp()) {
            return;
        }
        felt.accept(kind, lasts);
        int applied = node.applied();
        int kept = kind == FaultKind.CRASH_LOSING_TAIL && applied > 0
                ? world.random().nextInt(applied + 1)
                : applied;
        world.tell("n" + node.number() + " crashes at " + applied + ", keeps " + kept);
        node.crash();
        scene.truth().brokers().forEach(each -> each.nodeEnded(node));
        world.after(lasts, () -> {
            if (!node.isUp()) {
                node.start(kept);
            }
        });
    }

    private void pause(FaultKind kind, SimulatedNode node, long lasts) {
        if (node.isUp()) {
            felt.accept(kind, lasts);
            world.tell("n" + node.number() + " pauses");
            node.pause(lasts);
        }
    }

    private void stopped(FaultKind kind, SimulatedBroker broker, Runnable how, long lasts) {
        if (broker.state() == SimulatedBroker.State.RUNNING) {
            felt.accept(kind, lasts);
            how.run();
            world.after(lasts, () -> broker.start(false));
        }
    }

    private void during(FaultKind kind, long lasts, Runnable begin, Runnable end) {
        felt.accept(kind, lasts);
        begin.run();
        healAfter(lasts, end);
    }

    private void healAfter(long lasts, Runnable heal) {
        Runnable[] once = new Runnable[1];
        once[0] = () -> {
            if (open.remove(once[0])) {
                heal.run();
            }
        };
        open.add(once[0]);
        world.after(lasts, once[0]);
    }
}
