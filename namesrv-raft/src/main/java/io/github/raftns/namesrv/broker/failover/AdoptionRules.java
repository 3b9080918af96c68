package io.github.raftns.namesrv.broker.failover;

import static io.github.raftns.namesrv.broker.failover.RequestResult.changed;
import static io.github.raftns.namesrv.broker.failover.RequestResult.refused;

import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.FailoverGroup.Roles;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.inspect.GroupHealth;
import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.ShellText;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Adopts a held group by taking its roles from its running brokers. A stored group from a backup or from another
 * controller may be out of date, and could then elect a replica that lacks messages. Stateless.
 *
 * <p>A broker registers the master epoch as its state version, or 0 with the RocksDB store or split registration. So an
 * adoption takes the higher of that and the heartbeat's epoch. The epoch of the adopted SyncStateSet is at least the
 * number of seconds since 2020.
 */
final class AdoptionRules {
    private static final long START_OF_2020_MILLIS = 1_577_836_800_000L;

    private AdoptionRules() {}

    /**
     * Returns whether a name without a group may have a master that some other controller has elected. A broker that is
     * itself asking for an id cannot be that master, whatever state version its files have.
     */
    static boolean mayRunAlready(GroupFacts facts) {
        return !facts.listenedLongEnough()
                || facts.heard().values().stream().anyMatch(ReplicaContact::isAlive)
                || facts.registered().stream()
                        .map(ReplicaRecord::address)
                        .anyMatch(address -> !facts.starts().containsKey(address) && facts.epochShownAt(address) > 0);
    }

    /** Returns the adoption of a held group that is due without an operator. */
    static Optional<FailoverChange> due(GroupFacts facts) {
        // Without known roles there may be replicas that no node has heard, and one of them may be the real master.
        boolean allAgree = !facts.row().roles().inSync().isEmpty()
                && withHeard(facts).replicas().keySet().stream().allMatch(id -> runsInNewestEpoch(facts, id));
        return runningMaster(facts)
                .filter(master -> allAgree)
                .map(master -> adoptRunning(facts, master, "all its brokers agreed on it"));
    }

    /** @param chosen the replica to elect, or {@code NO_MASTER} to keep the running master */
    static RequestResult adopt(GroupFacts facts, long chosen) {
        FailoverGroup row = facts.row();
        if (!row.exists()) {
            return RequestRules.unknown(ControllerCode.BROKER_METADATA_NOT_EXIST, facts);
        }
        if (!row.isHeld()) {
            return notHeld(facts, chosen);
        }
        Optional<Long> running = runningMaster(facts);
        if (running.isPresent()) {
            if (chosen != FailoverGroup.NO_MASTER && chosen != running.get()) {
                return refused(
                        ControllerCode.ELECT_MASTER_FAILED,
                        "replica " + running.get() + " is the master of " + row.name()
                                + "; leave --master out, or stop it first if it was deposed");
            }
            return changed(facts, adoptRunning(facts, running.get(), "an operator adopted it"));
        }
        if (chosen == FailoverGroup.NO_MASTER) {
            return refused(
                    ControllerCode.ELECT_MASTER_FAILED,
                    "no master of " + row.name()
                            + " sends heartbeats here and has registered in the newest epoch. Check its"
                            + " controllerAddr and wait for 30 s. If no master runs, name the replica with the newest"
                            + " messages by --master; those that it lacks are lost");
        }
        FailoverGroup known = withHeard(facts);
        if (!known.replicas().containsKey(chosen)) {
            return refused(ControllerCode.ELECT_MASTER_FAILED, RequestRules.noSuchId(known, chosen));
        }
        int epoch = aboveAnyEarlier(facts, Math.max(row.roles().masterEpoch(), facts.epochShown()));
        return changed(
                facts,
                new FailoverChange(
                        EventKind.MASTER_ELECTED,
                        adopted(facts, chosen, epoch, "an operator chose it for the held group")));
    }

    private static RequestResult notHeld(GroupFacts facts, long chosen) {
        FailoverGroup row = facts.row();
        if (chosen == FailoverGroup.NO_MASTER || chosen == row.roles().master()) {
            return RequestResult.unchanged(facts)
                    .withCode(ResponseCode.SUCCESS, row.name() + " is not held, so nothing has changed");
        }
        return refused(
                ControllerCode.ELECT_MASTER_FAILED,
                row.name() + " is not held; use \""
                        + ShellText.command("ns failover elect", row.name().value()) + " " + chosen
                        + "\". If all replicas in sync are lost for good, remove them with \""
                        + GroupHealth.cleanCommand(
                                row.cluster().value(), row.name().value()) + " -b <REPLICAS>\" and repeat this command,"
                        + " which loses the messages that only they had");
    }

    static RequestResult importGroup(GroupFacts facts, ClusterName cluster, FailoverStatus stock) {
        FailoverGroup row = facts.row();
        if (row.exists() && !row.isHeld()) {
            return refused(
                    ControllerCode.INVALID_REQUEST, "this cluster elects the master of " + row.name() + " already");
        }
        if (stock.getMasterEpoch() < row.roles().masterEpoch()) {
            return refused(
                    ControllerCode.FENCED_MASTER_EPOCH,
                    row.name() + " has had the epoch " + row.roles().masterEpoch()
                            + " here, and that controller knows only " + stock.getMasterEpoch());
        }
        FailoverGroup next = row.in(cluster);
        SortedSet<Long> inSync = new TreeSet<>();
        for (FailoverStatus.Replica replica : stock.getReplicasList()) {
            next = next.withAddress(replica.getId(), new BrokerAddress(replica.getAddress()));
            if (replica.getInSync()) {
                inSync.add(replica.getId());
            }
        }
        next = next.with(new Roles(
                stock.getMasterId(),
                stock.getMasterEpoch(),
                inSync,
                Math.max(stock.getSyncStateSetEpoch(), row.roles().inSyncEpoch())));
        return next.equals(row)
                ? RequestResult.unchanged(facts).withCode(ResponseCode.SUCCESS, row.name() + " is imported already")
                : changed(
                        facts,
                        new FailoverChange(
                                EventKind.GROUP_HELD,
                                next.held("it was imported from another controller", facts.nowMillis())));
    }

    /** Returns the id of the broker that sends heartbeats and has registered as the master of the newest known epoch. */
    private static Optional<Long> runningMaster(GroupFacts facts) {
        Roles roles = facts.row().roles();
        int epoch = facts.epochShown();
        if (epoch < Math.max(1, roles.masterEpoch())) {
            return Optional.empty();
        }
        return facts.registeredMaster()
                .flatMap(master -> withHeard(facts).replicas().keySet().stream()
                        .filter(id -> runsInNewestEpoch(facts, id)
                                && facts.heard().get(id).address().equals(master.address()))
                        .filter(id -> epoch > roles.masterEpoch()
                                || roles.master() == FailoverGroup.NO_MASTER
                                || roles.master() == id)
                        .findFirst());
    }

    /**
     * Returns whether the replica is alive, has a role, is registered, and shows the newest epoch. A registration that
     * was restored from a backup does not count; a new history has reset its data version.
     */
    private static boolean runsInNewestEpoch(GroupFacts facts, long id) {
        ReplicaContact contact = facts.heard().get(id);
        return contact != null
                && facts.isAliveAt(id, contact.address())
                && !facts.starts().containsKey(contact.address())
                && facts.epochShownAt(contact.address()) == facts.epochShown()
                && facts.registeredAt(contact.address())
                        .filter(registered -> !registered.dataVersion().equals(DataVersion.INITIAL))
                        .isPresent();
    }

    private static FailoverChange adoptRunning(GroupFacts facts, long master, String why) {
        return new FailoverChange(EventKind.GROUP_ADOPTED, adopted(facts, master, facts.epochShown(), why));
    }

    /**
     * Returns the adopted group, with only the master in its SyncStateSet. The nodes do not know which slaves are in
     * sync, so the master has to add them again.
     */
    private static FailoverGroup adopted(GroupFacts facts, long master, int epoch, String why) {
        return withHeard(facts)
                .with(Roles.alone(
                        master,
                        epoch,
                        aboveAnyEarlier(facts, facts.row().roles().inSyncEpoch())))
                .with(new FailoverGroup.Status(false, true, why, facts.nowMillis()));
    }

    /**
     * Returns an epoch above both the known one and any that the brokers may have had from an earlier controller.
     * Brokers ignore an epoch that is not above their own, and their heartbeats do not reliably show it. So the result
     * is at least the number of seconds since 2020, which an epoch that rises by one at each change does not reach.
     */
    private static int aboveAnyEarlier(GroupFacts facts, long known) {
        return (int) Math.max(known + 1, (facts.nowMillis() - START_OF_2020_MILLIS) / 1_000);
    }

    /** Returns the row with the ids and addresses of all brokers that send heartbeats. */
    private static FailoverGroup withHeard(GroupFacts facts) {
        FailoverGroup row = facts.row();
        for (ReplicaContact contact : facts.heard().values()) {
            if (facts.isAliveAt(contact.heartbeat().getId(), contact.address())) {
                row = row.withAddress(contact.heartbeat().getId(), contact.address());
            }
        }
        return row;
    }
}
