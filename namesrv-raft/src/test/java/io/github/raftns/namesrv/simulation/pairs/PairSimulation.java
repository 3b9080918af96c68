package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.EventScheduler;
import io.github.raftns.namesrv.simulation.LoggedErrors;
import io.github.raftns.namesrv.simulation.NodeTime;
import io.github.raftns.namesrv.simulation.SimulatedNetwork;
import io.github.raftns.namesrv.simulation.failover.BrokerSettings;
import io.github.raftns.namesrv.simulation.failover.ModelBroker;
import io.github.raftns.namesrv.simulation.failover.ModelGroup;
import io.github.raftns.namesrv.simulation.failover.ModelWorld;
import io.github.raftns.namesrv.simulation.failover.NodeClient;
import io.github.raftns.namesrv.state.view.RouteView;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.StockTiming;
import io.github.raftns.rpc.time.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * Plays one {@link Case}: it brings the brokers in sync, inflicts both events, and watches until their effects have
 * ended. It then repairs the brokers and watches again, since a returning replica can still lose messages.
 */
final class PairSimulation extends ModelWorld {
    private static final long STEP_MILLIS = 100;

    /** Longer than twice the heartbeat timeout, so that an election that is wrongly due has come. */
    private static final long CALM_MILLIS = 22_000;

    /** A repaired broker has asked for its role by then. */
    private static final long REPAIR_MILLIS = 8_000;

    /** Longer than two leases. What is wrong for this long stays so. */
    private static final long GIVE_UP_MILLIS = 260_000;

    final EventScheduler scheduler;
    final SimulatedNetwork network;
    final BrokerAddresses addresses;
    final Servers servers;
    final List<BrokerHost> hosts = new ArrayList<>();
    final ModelGroup group;

    private final Case played;
    private final NodeTime timers;
    private final List<Finding> findings = new ArrayList<>();
    private final List<Deadline> deadlines = new ArrayList<>();
    private final List<RouteJudge> routeJudges = new ArrayList<>();
    private MasterJudge masterJudge; // null until the brokers are in sync
    private int slaveEvents;
    private long servedSinceMillis;

    PairSimulation(Case played) {
        super(new Random(played.seed()));
        this.played = played;
        Setup setup = played.setup();
        scheduler = new EventScheduler(played.seed());
        timers = new NodeTime(scheduler, 1);
        network = new SimulatedNetwork(scheduler);
        addresses = new BrokerAddresses(this, setup.dials());
        servers = new Servers(this, setup.nodes());
        group = add("a", BrokerSettings.defaults(setup.replicas().count));
        group.hasFixedRoles = setup.replicas() == Setup.Replicas.PLAIN_PAIR;
        group.registrationSeconds = (int) StockTiming.DEFAULT_PERIOD.toSeconds();
    }

    List<Finding> play() {
        LoggedErrors.breakPromisesOf(scheduler);
        prepare();
        inflict(played.first());
        watch(played.gapMillis());
        inflict(played.second());
        watchUntilCalmFor(CALM_MILLIS);

        group.isIdle = false;
        hosts.forEach(BrokerHost::repair);
        watchUntilCalmFor(REPAIR_MILLIS);
        masterJudge.finish();
        return findings;
    }

    /** The brokers start one by one, the master first, and end up with acknowledged messages. */
    private void prepare() {
        group.brokers.forEach(ModelBroker::kill);
        servers.found();
        pass(STEP_MILLIS);
        hosts.get(0).repair();
        prepareUntil(() -> group.routedMaster().isPresent());
        hosts.forEach(BrokerHost::repair);
        prepareUntil(() -> group.acknowledgedMessages() > 0
                && (group.hasFixedRoles || group.row().roles().inSync().size() == hosts.size()));
        pass(3_000);
        group.isIdle = !played.setup().busy();
        pass(random.nextInt(3_000, 6_000));
        masterJudge = new MasterJudge(this);
        hosts.forEach(host -> routeJudges.add(new RouteJudge(this, host)));
    }

    void prepareUntil(BooleanSupplier ready) {
        while (!ready.getAsBoolean()) {
            if (millis() > GIVE_UP_MILLIS) {
                throw new AssertionError(played + " did not get ready for its events:\n" + scheduler.story());
            }
            pass(STEP_MILLIS);
        }
    }

    private void inflict(Event event) {
        scheduler.tell("event " + event);
        event.action.accept(this);
        observe();
    }

    private void watchUntilCalmFor(long calmMillis) {
        long begunMillis = millis();
        while (millis() - calmSinceMillis()
                        < (deadlines.stream().anyMatch(Deadline::isRunning) ? GIVE_UP_MILLIS : calmMillis)
                || millis() < servers.lastEventEndsMillis()) {
            if (millis() - begunMillis > 2 * GIVE_UP_MILLIS) {
                throw new AssertionError("the servers of " + played + " did not come back:\n" + scheduler.story());
            }
            watch(1_000);
        }
        deadlines.forEach(Deadline::end);
    }

    private void watch(long millis) {
        for (long left = millis; left > 0; left -= STEP_MILLIS) {
            pass(Math.min(left, STEP_MILLIS));
            observe();
        }
    }

    private void observe() {
        if (!servers.serveBrokers()) {
            servedSinceMillis = millis();
        }
        masterJudge.observe();
        routeJudges.forEach(RouteJudge::observe);
    }

    private void pass(long millis) {
        scheduler.runUntil(scheduler.now() + millis * EventScheduler.MILLI);
    }

    void after(long millis, Runnable task) {
        scheduler.after(millis * EventScheduler.MILLI, task);
    }

    /** Returns when the quorum, and the brokers' way to it, last returned. */
    long servedSinceMillis() {
        return servedSinceMillis;
    }

    /** Returns the same, or when something last happened to a broker. */
    long calmSinceMillis() {
        long since = servedSinceMillis;
        for (BrokerHost host : hosts) {
            since = Math.max(since, host.changedMillis);
        }
        return since;
    }

    BrokerHost firstMaster() {
        return hosts.get(0);
    }

    /** Where there are two slaves, each event of a slave happens to another one. */
    BrokerHost nextSlave() {
        return hosts.get(1 + slaveEvents++ % (hosts.size() - 1));
    }

    BrokerHost hostAt(BrokerAddress address) {
        for (BrokerHost host : hosts) {
            if (host.broker.address.equals(address.value())) {
                return host;
            }
        }
        throw new AssertionError("no broker has the address " + address);
    }

    void committed(RouteView before) {
        if (masterJudge != null) {
            masterJudge.committed(before);
            routeJudges.forEach(RouteJudge::committed);
        }
    }

    void storeEmptied() {
        masterJudge.storeEmptied();
    }

    /** Returns a deadline that keeps the run going while it runs. */
    Deadline deadline(long limitMillis, LongConsumer missed) {
        Deadline deadline = new Deadline(limitMillis, missed);
        deadlines.add(deadline);
        return deadline;
    }

    void report(Finding finding) {
        scheduler.tell(finding::toString);
        findings.add(finding);
    }

    @Override
    protected Timers timers() {
        return timers;
    }

    @Override
    public long millis() {
        return scheduler.now() / EventScheduler.MILLI;
    }

    @Override
    public RouteView view() {
        return servers.committed();
    }

    @Override
    protected NodeClient clientOf(ModelBroker broker) {
        BrokerHost host = new BrokerHost(this, broker, SimulatedNetwork.BROKERS + hosts.size());
        hosts.add(host);
        return host.client;
    }
}
