package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.broker.address.Sender;
import io.github.raftns.namesrv.broker.failover.StartingReplicas.Start;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.codec.ControllerRequests;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Holds all that the rules know of one broker name.
 *
 * @param heard the last heartbeats by replica id, whether the stored group ({@code row}) has that id or not
 * @param starts the brokers of the name that are asking for a role
 * @param senders for each of the name's addresses, the broker that was last heard from it, which may have another name
 * @param registered the name's brokers in the routes
 * @param uncleanAllowed whether a replica that is not in sync may be elected
 * @param storesConfirmedOffset whether the feature level lets the row hold that offset
 * @param listenedMillis how long this node's ports have been open
 */
record GroupFacts(
        FailoverGroup row,
        SortedMap<Long, ReplicaContact> heard,
        Map<BrokerAddress, Start> starts,
        Map<BrokerAddress, Sender> senders,
        Collection<ReplicaRecord> registered,
        boolean uncleanAllowed,
        boolean storesConfirmedOffset,
        long listenedMillis,
        long nowMillis) {

    /** A larger number is not accepted as an epoch, because later epochs could overflow. */
    private static final long EPOCH_MAX = Integer.MAX_VALUE / 2;

    /** Brokers look for controllers every 3 s. */
    private static final long RECONNECT_MILLIS = 5_000;

    /** Returns whether running brokers have had the time to find this node since its start. */
    boolean listenedLongEnough() {
        return listenedMillis >= RECONNECT_MILLIS;
    }

    long master() {
        return row.roles().master();
    }

    /** Returns the contact of a replica, if it is from the address that the row has for it. */
    Optional<ReplicaContact> contact(long id) {
        return address(id)
                .flatMap(address -> Optional.ofNullable(heard.get(id))
                        .filter(contact -> contact.address().equals(address)));
    }

    /** Returns the requests of a replica that has no role, unless its process has disconnected since. */
    Optional<Start> start(long id) {
        long disconnectedMillis = contact(id)
                .map(contact -> contact.disconnectedMillis().orElse(Long.MAX_VALUE))
                .orElse(Long.MAX_VALUE);
        return address(id)
                .map(starts::get)
                .filter(start -> start.id() == id && start.ageMillis() < disconnectedMillis && !hasLostAddress(id));
    }

    boolean isStarting(long id) {
        return start(id).isPresent();
    }

    /** Returns whether another broker has been heard from the replica's address after it. */
    boolean hasLostAddress(long id) {
        return address(id)
                .map(senders::get)
                .filter(sender -> sender.isOtherThan(row.name(), id))
                .isPresent();
    }

    /** Returns whether the replica has sent a heartbeat within its timeout, and is still at that address. */
    boolean isAlive(long id) {
        return address(id).filter(address -> isAliveAt(id, address)).isPresent();
    }

    /** Returns whether the replica is alive and has a role, so that slaves may copy from it and it may get notices. */
    boolean isRunning(long id) {
        return isAlive(id) && !isStarting(id);
    }

    /** Returns the slaves of the SyncStateSet that run. */
    Stream<Long> runningSlaves() {
        return row.roles().inSync().stream().filter(id -> id != master() && isRunning(id));
    }

    boolean isRegistered(long id) {
        return address(id).flatMap(this::registeredAt).isPresent();
    }

    /** Returns whether the replica runs and shows no sign of a hang or a shutdown, in which it would unregister. */
    boolean isInService(long id) {
        return isRunning(id) && contact(id).orElseThrow().isCurrent() && isRegistered(id);
    }

    /** Returns whether the replica is alive or asks for a role. */
    boolean isPresent(long id) {
        return isAlive(id) || isStarting(id);
    }

    /** Returns for how long a replica has been heard without a break, by heartbeats or by requests. */
    long presentMillis(long id) {
        return Math.max(
                contact(id)
                        .filter(ReplicaContact::isAlive)
                        .map(ReplicaContact::steadyMillis)
                        .orElse(0L),
                start(id).map(start -> start.sinceMillis() - start.ageMillis()).orElse(0L));
    }

    /** Returns the timeout that a replica has announced, or else the longest one in its group. */
    long timeoutMillis(long id) {
        return contact(id)
                .map(ReplicaContact::timeoutMillis)
                .or(() -> heard.values().stream()
                        .map(ReplicaContact::timeoutMillis)
                        .max(Long::compare))
                .orElse(ControllerRequests.DEFAULT_TIMEOUT_MILLIS);
    }

    /** Returns whether the replica at an address has asked for a role more than once. Only the leader knows that. */
    boolean lacksRoleAt(BrokerAddress address) {
        return Optional.ofNullable(starts.get(address))
                .filter(start -> start.repeated() && isStarting(start.id()))
                .isPresent();
    }

    /** Returns whether the elected master is not heard, although this node has had the time to hear it. */
    boolean isMasterMissing() {
        return !isPresent(master()) && (contact(master()).isPresent() || listenedMillis >= timeoutMillis(master()));
    }

    /**
     * Returns the highest epoch that a broker shows, in a heartbeat or as its registered state version. Each can be lower
     * than the broker's real one: a slave's log lags, and some settings make the state version 0.
     */
    int epochShownAt(BrokerAddress address) {
        LongStream ofLogs = heard.values().stream()
                .filter(contact -> contact.isAlive() && contact.address().equals(address))
                .mapToLong(contact -> contact.heartbeat().getEpoch());
        LongStream ofRegistrations = registeredAt(address).stream()
                .mapToLong(registration -> registration.dataVersion().stateVersion());
        return (int) LongStream.concat(ofLogs, ofRegistrations)
                .filter(epoch -> epoch > 0 && epoch <= EPOCH_MAX)
                .max()
                .orElse(0);
    }

    /** Returns the highest epoch that any broker of the name shows. */
    int epochShown() {
        return Stream.concat(
                        heard.values().stream().map(ReplicaContact::address),
                        registered.stream().map(ReplicaRecord::address))
                .mapToInt(this::epochShownAt)
                .max()
                .orElse(0);
    }

    Optional<ReplicaRecord> registeredAt(BrokerAddress address) {
        return registered.stream()
                .filter(registration -> registration.address().equals(address))
                .findFirst();
    }

    /** Returns the broker that has registered as id 0 and is not fenced. */
    Optional<ReplicaRecord> registeredMaster() {
        return registered.stream()
                .filter(registration -> registration.key().id().isMaster() && !registration.isFenced())
                .findFirst();
    }

    /** Describes the row, or a later revision of it. */
    FailoverStatus status(FailoverGroup group) {
        long master = group.roles().master();
        FailoverStatus.Builder status = FailoverStatus.newBuilder()
                .setName(group.name().value())
                .setCluster(group.cluster().value())
                .setHeld(group.isHeld())
                .setMasterId(master)
                .setMasterAddress(
                        group.masterAddress().map(BrokerAddress::value).orElse(""))
                .setMasterEpoch(group.roles().masterEpoch())
                .setSyncStateSetEpoch(group.roles().inSyncEpoch())
                .setNextId(group.nextId())
                .setReason(group.followsRegistrations() ? "" : group.status().reason())
                .setSinceMillis(group.status().sinceMillis())
                .setLacksMaster(!group.isHeld() && master == master() && (isMasterMissing() || isStarting(master)));
        status.setMasterReplicates(
                status.getLacksMaster() && !isStarting(master) && UnheardMasterRules.replicatesToASlave(this));
        boolean awaitsElection = !group.isHeld() && group.roles().equals(row.roles()) && !isRunning(master);
        group.replicas().forEach((id, replica) -> {
            FailoverStatus.Replica.Builder described = status.addReplicasBuilder()
                    .setId(id)
                    .setAddress(replica.address().value())
                    .setInSync(group.roles().inSync().contains(id))
                    .setAlive(isAliveAt(id, replica.address()))
                    .setStarting(isStarting(id));
            if (awaitsElection && described.getInSync() && isPresent(id)) {
                long missingBytes = ConfirmedRules.missingBytes(this, id);
                described.setLogShrunk(missingBytes > 0).setLostBytes(missingBytes);
            }
            if (isAlive(id) && isAlive(master)) {
                described.setLagBytes(Math.max(0, offset(master) - offset(id)));
            }
        });
        return status.build();
    }

    /** Like {@link #isAlive}, but for an id or an address that the stored group may not have yet. */
    boolean isAliveAt(long id, BrokerAddress address) {
        ReplicaContact contact = heard.get(id);
        Sender sender = senders.get(address);
        return contact != null
                && contact.isAlive()
                && contact.address().equals(address)
                && (sender == null || !sender.isOtherThan(row.name(), id));
    }

    /** Returns the length of the commit log of a replica that has been heard. */
    long offset(long id) {
        return heard.get(id).heartbeat().getMaxOffset();
    }

    private Optional<BrokerAddress> address(long id) {
        return Optional.ofNullable(row.replicas().get(id)).map(FailoverGroup.Replica::address);
    }
}
