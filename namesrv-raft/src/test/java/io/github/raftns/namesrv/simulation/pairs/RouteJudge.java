package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.failover.ModelGroup;
import io.github.raftns.namesrv.simulation.pairs.Finding.Circumstance;
import io.github.raftns.namesrv.simulation.pairs.Finding.Kind;
import io.github.raftns.rpc.message.TopicRoute;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.StockTiming;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;

/**
 * Judges what the routes say of one broker. A dead one leaves them in time. A live one stays while it is heard, and
 * otherwise returns at its next registration. A master with a fixed role stays readable while it hangs
 * with an open connection.
 */
final class RouteJudge {
    private static final long DEAD_LEAVES_WITHIN_MILLIS = 15_000;

    /** The same if its port refuses the nodes' connections, and nothing has happened to the servers. */
    private static final long KILLED_LEAVES_WITHIN_MILLIS = 500;

    private static final long LIVE_RETURNS_WITHIN_MILLIS = 35_000;

    private final PairSimulation run;
    private final BrokerHost host;
    private final BrokerAddress address;
    private final Deadline deadAndListed;
    private final Deadline refusingAndListed;
    private final Deadline liveAndMissing;
    private boolean listed;
    private boolean listedAsMaster;
    private boolean usable;
    private long fencedMillis = -1;
    private long listedSinceMillis;

    RouteJudge(PairSimulation run, BrokerHost host) {
        this.run = run;
        this.host = host;
        this.address = new BrokerAddress(host.broker.address);
        deadAndListed = run.deadline(DEAD_LEAVES_WITHIN_MILLIS, millis -> report(Kind.DEAD_BROKER_LISTED, millis));
        refusingAndListed =
                run.deadline(KILLED_LEAVES_WITHIN_MILLIS, millis -> report(Kind.KILLED_BROKER_LEFT_LATE, millis));
        liveAndMissing =
                run.deadline(LIVE_RETURNS_WITHIN_MILLIS, millis -> report(Kind.LIVE_BROKER_NOT_LISTED, millis));
        readRoute();
    }

    void committed() {
        boolean wasListed = listed;
        boolean wasUsable = usable;
        readRoute();
        if (listed && !wasListed) {
            listedSinceMillis = run.millis();
        }
        if (listed && !usable) {
            fencedMillis = run.millis();
        }
        boolean dropped = host.works()
                ? wasUsable && !usable && hasCurrentRole() && host.client.registeredMillis() > host.changedMillis
                : wasListed && !listed && isHungMasterWithinLease();
        if (dropped && host.client.isHeard()) {
            report(Kind.HEARD_BROKER_DROPPED, 0);
        }
    }

    void observe() {
        long from = run.servedSinceMillis();
        boolean refuses = host.isDead() && !host.hasLostAddress && run.addresses.dials == Setup.Dials.DIRECT;
        deadAndListed.observe(host.isDead() && listed, from, run.millis());
        refusingAndListed.observe(refuses && listed && run.servers.lastEventEndsMillis() == 0, from, run.millis());
        liveAndMissing.observe(
                host.works() && hasCurrentRole() && !(usable && listedAsMaster == host.broker.isMaster()),
                from,
                run.millis());
    }

    /** A master that was deposed must leave the routes, whether it knows or not. */
    private boolean hasCurrentRole() {
        return host.broker.isMaster() ? host.broker.isElectedMaster() : host.broker.hasRole();
    }

    private boolean isHungMasterWithinLease() {
        return run.group.hasFixedRoles
                && host.broker.isMaster()
                && !host.broker.shutsDown()
                && run.millis() - host.client.registeredMillis() < StockTiming.LEASE.toMillis();
    }

    private void readRoute() {
        TopicRoute route = run.view().describeRoute(ModelGroup.TOPIC, null);
        Map<BrokerId, BrokerAddress> addresses = route == null || route.groups().isEmpty()
                ? Map.of()
                : route.groups().get(0).addresses();
        listed = addresses.containsValue(address);
        listedAsMaster = address.equals(addresses.get(BrokerId.MASTER));
        usable = listed && !run.view().replicaByAddress(run.group.name, address).isFenced();
    }

    private void report(Kind kind, long millis) {
        Set<Circumstance> circumstances = EnumSet.noneOf(Circumstance.class);
        if (host.failedMillis >= 0 && host.works()) {
            circumstances.add(Circumstance.RETURNED);
        }
        long listedMillis = host.changedMillis - listedSinceMillis;
        if (host.endedHung || Math.abs(listedMillis) < 1_000) {
            circumstances.add(Circumstance.ENDED_HUNG_OR_NEW);
        }
        if (host.endedWithoutConnection) {
            circumstances.add(Circumstance.ENDED_WITHOUT_CONNECTION);
        }
        if (fencedMillis >= host.changedMillis) {
            circumstances.add(Circumstance.FENCED);
        }
        run.report(new Finding(kind, millis, circumstances));
    }
}
