package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.state.command.FailoverGroup;
import io.github.raftns.namesrv.state.command.MemberRecord;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Holds all that the rules know of one broker name.
 *
 * @param heard by lasting id, whether the row has that id or not
 * @param registered the name's brokers in the routes
 * @param uncleanAllowed whether a replica that is not in sync may be elected
 * @param listenedLongEnough whether running brokers have had the time to show themselves since the node's start
 */
record GroupFacts(
        FailoverGroup row,
        SortedMap<Long, Contact> heard,
        Collection<MemberRecord> registered,
        boolean uncleanAllowed,
        boolean listenedLongEnough,
        long nowMillis) {

    /** Returns the contact of a replica, if it is from the address that the row has for it. */
    Optional<Contact> contact(long id) {
        FailoverGroup.Replica replica = row.replicas().get(id);
        return Optional.ofNullable(heard.get(id))
                .filter(contact -> replica != null && contact.address().equals(replica.address()));
    }

    boolean isCurrent(long id) {
        return contact(id).filter(Contact::isCurrent).isPresent();
    }

    boolean isAlive(long id) {
        return contact(id).filter(Contact::isAlive).isPresent();
    }

    /** Returns the highest master epoch that a broker has registered as its state version. */
    long registeredEpoch() {
        return registered.stream()
                .mapToLong(member -> member.dataVersion().stateVersion())
                .max()
                .orElse(0);
    }

    /** Returns the broker that has registered as id 0 and is not fenced. */
    Optional<MemberRecord> registeredMaster() {
        return registered.stream()
                .filter(member -> member.key().id().isMaster() && !member.isFenced())
                .findFirst();
    }

    /** Describes the row, or a later revision of it. */
    FailoverStatus status(FailoverGroup group) {
        FailoverStatus.Builder status = FailoverStatus.newBuilder()
                .setName(group.name().value())
                .setCluster(group.cluster().value())
                .setHeld(group.isHeld())
                .setMasterId(group.roles().master())
                .setMasterAddress(
                        group.masterAddress().map(BrokerAddress::value).orElse(""))
                .setMasterEpoch(group.roles().masterEpoch())
                .setSyncStateSetEpoch(group.roles().inSyncEpoch())
                .setNextId(group.nextId())
                .setReason(group.status().reason())
                .setSinceMillis(group.status().sinceMillis());
        group.replicas()
                .forEach((id, replica) -> status.addReplicasBuilder()
                        .setId(id)
                        .setAddress(replica.address().value())
                        .setInSync(group.roles().inSync().contains(id))
                        .setAlive(heard.containsKey(id)
                                && heard.get(id).isAlive()
                                && heard.get(id).address().equals(replica.address())));
        return status.build();
    }
}
