package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.failover.ModelGroup;
import io.github.raftns.namesrv.simulation.pairs.Finding.Kind;
import io.github.raftns.namesrv.state.command.Command;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.rpc.model.StockTiming;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Judges each committed entry of raftns by the promises that hold whatever stock does:
 *
 * <ul>
 *   <li>A master that works and can reach a running node is not deposed.
 *   <li>A working broker stays in the routes while a node hears it, unless its own unregistration arrives late.
 *   <li>A master with a fixed role stays readable while it hangs with an open connection.
 * </ul>
 */
final class PromiseJudge {
    private final Side side;
    private final Consumer<Finding> findings;
    private Map<String, Servers.Listing> route;
    private Servers.Election election;
    private BrokerHost elected;
    private final Set<Circumstance> ofElections = EnumSet.noneOf(Circumstance.class);

    PromiseJudge(Side side, Consumer<Finding> findings) {
        this.side = side;
        this.findings = findings;
        this.election = side.servers.election(side.group.name);
        this.route = side.servers.route(side.servers.leader(), ModelGroup.TOPIC);
        this.elected = side.firstMaster();
    }

    /** Returns the reasons for which masters were replaced so far. */
    Set<Circumstance> circumstancesOfElections() {
        return EnumSet.copyOf(ofElections);
    }

    void committed(Command command, Map<String, Servers.Listing> nextRoute) {
        Servers.Election nextElection = side.servers.election(side.group.name);
        if (!nextElection.equals(election)) {
            elected(nextElection.winner());
        }
        for (BrokerHost host : side.hosts) {
            String address = host.broker.address;
            if (!(command instanceof UnregisterBroker)
                    && isDropped(host, route.get(address), nextRoute.get(address))
                    && host.client.isHeard()) {
                report(Kind.HEARD_BROKER_DROPPED, host);
            }
        }
        route = nextRoute;
        election = nextElection;
    }

    private void elected(long id) {
        BrokerHost former = elected;
        elected = side.replicas().stream()
                .filter(host -> host.broker.id == id)
                .findFirst()
                .orElse(former);
        if (isLiveMaster(former)) {
            report(Kind.LIVE_MASTER_DEPOSED, former);
        }
        Circumstance.ofElection(side, former, elected).ifPresent(ofElections::add);
        if (former.hangs() && !side.links.reachesAServer(former)) {
            ofElections.add(Circumstance.REPLACED_WHILE_HUNG_AND_CUT_OFF);
        }
    }

    private boolean isLiveMaster(BrokerHost host) {
        return host.works()
                && host.broker.isMaster()
                && host.broker.epoch() == election.epoch()
                && side.links.reachesAServer(host);
    }

    private boolean isDropped(BrokerHost host, Servers.Listing before, Servers.Listing after) {
        if (host.works()) {
            return Servers.Listing.isUsable(before)
                    && !Servers.Listing.isUsable(after)
                    && host.hasCurrentRole()
                    && host.client.registeredMillis() > host.changedMillis;
        }
        return before != null && after == null && isHungMasterWithinLease(host);
    }

    private boolean isHungMasterWithinLease(BrokerHost host) {
        return host.broker.group.hasFixedRoles
                && host.broker.isMaster()
                && !host.broker.shutsDown()
                && side.millis() - host.client.registeredMillis() < StockTiming.LEASE.toMillis();
    }

    private void report(Kind kind, BrokerHost host) {
        Set<Circumstance> circumstances = EnumSet.noneOf(Circumstance.class);
        Circumstance.collect(side, host, circumstances);
        findings.accept(Finding.ofPromise(kind, host, circumstances));
    }
}
