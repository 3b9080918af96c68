package io.github.raftns.namesrv.state.machine;

import io.github.raftns.namesrv.state.command.Base;
import io.github.raftns.namesrv.state.command.BrokerProcess;
import io.github.raftns.namesrv.state.command.ExpireBroker;
import io.github.raftns.namesrv.state.command.IdClaim;
import io.github.raftns.namesrv.state.command.PurgeRows;
import io.github.raftns.namesrv.state.command.RegisterBroker;
import io.github.raftns.namesrv.state.command.UnregisterBroker;
import io.github.raftns.namesrv.state.outcome.Outcome;
import io.github.raftns.namesrv.state.outcome.Refusal;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.TopicTable;
import java.util.Optional;

/**
 * Applies the commands that register, unregister and expire a broker, and purge what it has left. It stores what
 * brokers report, unchanged; the route view derives the effects on routes (permission masks, acting masters, smallest
 * ids). Called by {@link CommandApplier}; stateless.
 */
final class BrokerRegistry {
    /** Entries of a lower feature level must replay as they were applied: no group followed its master then. */
    private static final int FOLLOWS_MASTER_FROM_LEVEL = 2;

    private BrokerRegistry() {}

    static Outcome register(Entry entry, RegisterBroker command) {
        Registration registration = command.registration();
        BrokerIdentity broker = registration.broker();
        if (UnregisterRows.hasOvertaken(entry, command)) {
            return Entry.refused(Refusal.OVERTAKEN, broker.key() + " at " + broker.address());
        }
        GroupEdit group = entry.edit(broker.name());
        Optional<ReplicaRecord> holder = group.replica(broker.id());

        Base found = new Base(holder.map(ReplicaRecord::epoch).orElse(Epoch.NONE), group.revision());
        if (command.base() != null && !command.base().equals(found)) {
            return baseMoved(broker.key(), command.base(), found);
        }
        IdClaim claim = new IdClaim(registration, group.cluster(), group.replicas());
        Optional<Outcome.Refused> refusal =
                claim.refusal(() -> SettingRows.isOn(entry.rows(), ClusterSetting.STRICT_BROKER_NAMES));
        if (refusal.isPresent()) {
            return refusal.get();
        }

        if (!group.hasLiveReplica()) {
            group.setCluster(broker.cluster()); // as if the fenced replicas had expired
        }
        claim.underAnotherId()
                .ifPresent(former -> group.removeReplica(former.key().id()));
        ReplicaRecord replica = record(entry, command, holder);
        group.put(replica);
        if (broker.id().isMaster()) {
            group.setMasterUnregistered(false);
            if (replica.epoch().index() == entry.index().value()
                    && MembershipRows.read(entry.rows()).featureLevel() >= FOLLOWS_MASTER_FROM_LEVEL) {
                group.followMaster();
            }
            if (command.process().isNew()) {
                group.endWipe();
                group.setHasFormerTopics(command.process() == BrokerProcess.NEW_LACKING_TOPICS);
            }
        }
        TopicReports.store(entry, group, registration, command.endedDeletions());
        entry.close(group);
        return entry.applied(0);
    }

    static Outcome unregister(Entry entry, UnregisterBroker command) {
        Outcome removal = remove(entry, command);
        if (!command.recorded()) {
            return removal;
        }
        UnregisterRows.add(entry, command);
        return entry.applied(0);
    }

    private static Outcome remove(Entry entry, UnregisterBroker command) {
        GroupEdit group = entry.edit(command.broker().name());
        Optional<ReplicaRecord> leaving = group.replicaAt(command.broker().address());
        if (leaving.isEmpty()) {
            return Entry.refused(
                    Refusal.UNKNOWN_BROKER,
                    "no member of " + command.broker().name() + " is at "
                            + command.broker().address());
        }
        if (!command.removes(leaving.get())) {
            return EvictionGuard.stale(leaving.get(), command.epoch());
        }
        leave(group, leaving.get());
        if (group.replicas().isEmpty()) {
            group.removeAllTombstones();
            group.endWipe();
        } else if (leaving.get().key().id().isMaster()) {
            group.setMasterUnregistered(true);
        }
        entry.close(group);
        return entry.applied(0);
    }

    static Outcome expire(Entry entry, ExpireBroker command) {
        GroupEdit group = entry.edit(command.broker().name());
        Optional<Outcome> refusal = new EvictionGuard(
                        command.broker(), command.epoch(), command.term(), command.expectedVersion())
                .refusal(entry, group);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        leave(group, group.replica(command.broker().id()).orElseThrow());
        entry.close(group);
        return entry.applied(0);
    }

    static Outcome purge(Entry entry, PurgeRows command) {
        GroupEdit group = entry.edit(command.broker());
        if (group.revision().value() != command.revision() || !group.replicas().isEmpty()) {
            return Entry.refused(Refusal.BASE_MOVED, command.broker() + " has changed or has members");
        }
        group.removeAllTombstones();
        entry.close(group);
        return entry.applied(0);
    }

    static Outcome baseMoved(BrokerKey broker, Base judged, Base found) {
        return Entry.refused(
                Refusal.BASE_MOVED,
                broker + ": judged at epoch " + judged.epoch() + " and revision " + judged.revision()
                        + ", now at epoch " + found.epoch() + " and revision " + found.revision());
    }

    /** Removes a replica. Topics belong to the broker name, so they are removed only with its last replica. */
    private static void leave(GroupEdit group, ReplicaRecord replica) {
        group.removeReplica(replica.key().id());
        if (group.replicas().isEmpty()) {
            group.topics().removeAll();
            group.setHasFormerTopics(false);
        }
    }

    /** Builds the replica's row. It is never fenced, since a broker that registers is alive. */
    private static ReplicaRecord record(Entry entry, RegisterBroker command, Optional<ReplicaRecord> holder) {
        Registration registration = command.registration();
        BrokerIdentity broker = registration.broker();
        TopicTable table = registration.table();
        Optional<ReplicaRecord> renewed =
                holder.filter(replica -> !command.process().isNew()
                        && replica.address().equals(broker.address())
                        && replica.cluster().equals(broker.cluster()));
        DataVersion storedVersion = renewed.map(ReplicaRecord::dataVersion).orElse(DataVersion.INITIAL);
        FilterServers storedServers = renewed.map(ReplicaRecord::filterServers).orElse(FilterServers.UNSAID);
        return new ReplicaRecord(
                broker.key(),
                broker.cluster(),
                broker.address(),
                renewed.map(ReplicaRecord::epoch).orElse(new Epoch(entry.index().value())),
                command.complete() ? table.version() : storedVersion,
                registration.haServerAddress(),
                registration.heartbeatTimeoutMillis(),
                registration.actingMaster(),
                registration.zone(),
                table.filterServers().said() ? table.filterServers() : storedServers,
                renewed.map(ReplicaRecord::registeredAtMillis).orElse(command.leaderTimeMillis()));
    }
}
