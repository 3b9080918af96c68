package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.namesrv.simulation.failover.ModelBroker;
import io.github.raftns.namesrv.simulation.failover.ModelGroup;
import io.github.raftns.namesrv.simulation.pairs.Finding.Circumstance;
import io.github.raftns.namesrv.simulation.pairs.Finding.Kind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.view.RouteView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Judges the messages and the masters of a run:
 *
 * <ol>
 *   <li>No acknowledged message is lost, unless the events have deleted it from every replica in sync.
 *   <li>A master that ran throughout is not deposed. Every event of the servers affects all brokers alike, so the nodes
 *       can hear it whenever they can hear its slave, but for the seconds that each takes to reconnect.
 *   <li>A group has a routed master within {@link #MASTER_WITHIN_MILLIS} if a member of its SyncStateSet runs with all
 *       messages.
 * </ol>
 */
final class MasterJudge {
    /** A heartbeat timeout of 10 s, and then 10 s for a broker to find a controller, and two requests 5 s apart. */
    private static final long MASTER_WITHIN_MILLIS = 30_000;

    private static final long JUST_BEFORE_ELECTION_MILLIS = 4_000;

    private final PairSimulation run;
    private final ModelGroup group;

    /** Each circumstance has its own deadline, so that it explains only the time in which it held. */
    private final Map<Set<Circumstance>, Deadline> withoutMaster = new LinkedHashMap<>();

    /** The SyncStateSet under the last master that took its role, since electing a dead replica is no excuse. */
    private Set<Long> inSync;

    private long electedMillis;
    private boolean winnerShutsDown;

    MasterJudge(PairSimulation run) {
        this.run = run;
        this.group = run.group;
        this.inSync = group.row().roles().inSync();
        for (Set<Circumstance> each : List.of(
                Set.<Circumstance>of(), Set.of(Circumstance.WINNER_IS_DOWN), Set.of(Circumstance.WINNER_IS_EMPTY))) {
            withoutMaster.put(
                    each,
                    run.deadline(
                            MASTER_WITHIN_MILLIS, millis -> run.report(new Finding(Kind.NO_MASTER, millis, each))));
        }
    }

    void committed(RouteView before) {
        FailoverGroup former = before.failoverGroup(group.name);
        if (group.row().roles().masterEpoch() > former.roles().masterEpoch()) {
            electedMillis = run.millis();
            // A winner that is elected again before it has heard of its election has lost nothing.
            boolean losesRole = group.masterEpochs.contains(former.roles().masterEpoch())
                    || masterOf(former) != masterOf(group.row());
            if (losesRole && masterOf(former).failedMillis < 0) {
                report(Kind.LIVE_MASTER_DEPOSED);
            }
            winnerShutsDown = masterOf(group.row()).broker.shutsDown();
        }
    }

    void observe() {
        if (group.hasFixedRoles) {
            return;
        }
        FailoverGroup row = group.row();
        BrokerHost master = masterOf(row);
        boolean tookRole = group.masterEpochs.contains(row.roles().masterEpoch());
        if (tookRole) {
            inSync = row.roles().inSync();
        }
        boolean serves = master.works() && master.broker.isElectedMaster();
        boolean wrong = !serves && run.hosts.stream().anyMatch(this::couldBeMaster);
        Set<Circumstance> present = tookRole ? Set.of() : circumstancesOf(master);
        withoutMaster.forEach((circumstances, deadline) ->
                deadline.observe(wrong && circumstances.equals(present), run.calmSinceMillis(), run.millis()));
    }

    private Set<Circumstance> circumstancesOf(BrokerHost winner) {
        if (!winner.broker.hasMessages()) {
            return Set.of(Circumstance.WINNER_IS_EMPTY);
        }
        boolean failedAtElection = winnerShutsDown || winner.failedMillis > electedMillis - JUST_BEFORE_ELECTION_MILLIS;
        return failedAtElection && !winner.works() ? Set.of(Circumstance.WINNER_IS_DOWN) : Set.of();
    }

    void storeEmptied() {
        group.expectOnlyMessagesOf(group.brokers.stream()
                .filter(broker -> group.hasFixedRoles || inSync.contains(broker.id))
                .toList());
    }

    /** Call it after the brokers were repaired. An elected master must have all messages, as its slaves follow it. */
    void finish() {
        List<ModelBroker> masters =
                group.brokers.stream().filter(ModelBroker::isElectedMaster).toList();
        if (group.messagesMissingAt(group.hasFixedRoles || masters.isEmpty() ? group.brokers : masters) > 0) {
            report(Kind.MESSAGES_LOST);
        }
        if (run.violations.contains(ModelGroup.ONE_PROCESS_PER_EPOCH)) {
            report(Kind.EPOCH_GIVEN_TWICE);
        }
    }

    private boolean couldBeMaster(BrokerHost host) {
        return host.works()
                && inSync.contains(host.broker.id)
                && host.broker.hasMessages()
                && group.messagesMissingAt(List.of(host.broker)) == 0;
    }

    private BrokerHost masterOf(FailoverGroup row) {
        return run.hostAt(row.masterAddress().orElseThrow());
    }

    private void report(Kind kind) {
        run.report(new Finding(kind, 0, Set.of()));
    }
}
