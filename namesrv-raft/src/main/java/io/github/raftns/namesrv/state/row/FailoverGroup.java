package io.github.raftns.namesrv.state.row;

import io.github.raftns.namesrv.state.command.PurgeRows;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Holds the stored row of a broker name whose master is elected. It outlives the name's routes, and keeps its epochs
 * and its next id even without replicas, until {@link PurgeRows} removes it.
 *
 * @param revision counts the changes of the row; 0 if it is not stored
 * @param replicas by their lasting ids, which start at 1
 */
public record FailoverGroup(
        BrokerName name,
        ClusterName cluster,
        long revision,
        long nextId,
        SortedMap<Long, Replica> replicas,
        Roles roles,
        Status status) {
    public static final long NO_MASTER = 0;

    /** With this reason, {@link Status#held} only keeps the elected master out of the routes, and elections go on. */
    private static final String MASTER_SILENT = "its elected master sends no heartbeats";

    /** Release 0.3.0 stored an address followed by this text as the reason, for the same purpose. */
    private static final String WITHOUT_CONTROLLER = " runs as its master without a controller";

    /** @param checkCode what the broker sent when it claimed its id; empty if another controller gave that id */
    public record Replica(BrokerAddress address, String checkCode) {}

    /** Names the elected replica. */
    public record Master(long id, BrokerAddress address, int epoch) {
        /** Returns whether the replica shows a later election than this one. */
        public boolean isOlderThan(ReplicaRecord registered) {
            return registered.dataVersion().stateVersion() > epoch;
        }

        /** Compares the id as well, because a broker that has lost its disk returns at its address with a new id. */
        public boolean isRegisteredAs(ReplicaRecord registered) {
            return registered.address().equals(address)
                    && (registered.key().id().isMaster()
                            || registered.key().id().value() == id);
        }
    }

    /**
     * The master and the replicas that are in sync with it, which stock calls the SyncStateSet.
     *
     * @param confirmedOffset up to where a master that stayed away had confirmed messages; otherwise 0
     */
    public record Roles(long master, int masterEpoch, SortedSet<Long> inSync, int inSyncEpoch, long confirmedOffset) {
        public Roles {
            inSync = Collections.unmodifiableSortedSet(new TreeSet<>(inSync));
            if (masterEpoch < 0 || inSyncEpoch < 0 || (master != NO_MASTER && !inSync.contains(master))) {
                throw new IllegalArgumentException("an epoch is negative, or the master " + master + " is not in sync");
            }
        }

        public Roles(long master, int masterEpoch, SortedSet<Long> inSync, int inSyncEpoch) {
            this(master, masterEpoch, inSync, inSyncEpoch, 0);
        }

        public Roles confirmedUpTo(long offset) {
            return new Roles(master, masterEpoch, inSync, inSyncEpoch, offset);
        }

        /** Returns roles in which only the master is in sync. */
        public static Roles alone(long master, int masterEpoch, int inSyncEpoch) {
            return new Roles(master, masterEpoch, new TreeSet<>(List.of(master)), inSyncEpoch);
        }
    }

    /**
     * Says whether the roles can be trusted, and why the group was last elected, held or adopted.
     *
     * @param held whether routes ignore the election; see {@link #isHeld} and {@link #followsRegistrations}
     * @param adopted whether the row may lack ids that brokers have, because it was once built from the running brokers
     *     or a silent replica was removed to make room for another
     * @param sinceMillis 0 if unknown. For a group without replicas, it is when the last one was removed
     */
    public record Status(boolean held, boolean adopted, String reason, long sinceMillis) {}

    public FailoverGroup {
        replicas = Collections.unmodifiableSortedMap(new TreeMap<>(replicas));
        if (!replicas.keySet().containsAll(roles.inSync())
                || (!replicas.isEmpty() && (replicas.firstKey() < 1 || replicas.lastKey() >= nextId))) {
            throw new IllegalArgumentException(
                    "the ids " + replicas.keySet() + " must be positive, and include those in sync, " + roles.inSync());
        }
    }

    /** Returns the group of a name that has no row. */
    public static FailoverGroup absent(BrokerName name) {
        return new FailoverGroup(
                name,
                new ClusterName("unknown"),
                0,
                1,
                new TreeMap<>(),
                new Roles(NO_MASTER, 0, new TreeSet<>(), 0),
                new Status(false, false, "", 0));
    }

    /** Returns false before the first id was claimed, and once the group is <em>cleaned</em> of all replicas. */
    public boolean exists() {
        return !replicas.isEmpty();
    }

    /** Returns whether the roles may be out of date, so that nothing is elected. */
    public boolean isHeld() {
        return status.held() && !followsRegistrations();
    }

    /** Returns whether routes show the registered ids, because the elected master is silent. Elections go on. */
    public boolean followsRegistrations() {
        return status.held()
                && (status.reason().equals(MASTER_SILENT) || status.reason().endsWith(WITHOUT_CONTROLLER));
    }

    public Optional<BrokerAddress> masterAddress() {
        return Optional.ofNullable(replicas.get(roles.master())).map(Replica::address);
    }

    /** Returns the replica that routes are to show as the master, even before it has registered as such. */
    public Optional<Master> routedMaster() {
        return status.held()
                ? Optional.empty()
                : masterAddress().map(address -> new Master(roles.master(), address, roles.masterEpoch()));
    }

    public FailoverGroup with(Roles other) {
        return new FailoverGroup(name, cluster, revision, nextId, replicas, other, status);
    }

    public FailoverGroup with(Status other) {
        return new FailoverGroup(name, cluster, revision, nextId, replicas, roles, other);
    }

    public FailoverGroup with(long id, Replica replica) {
        SortedMap<Long, Replica> more = new TreeMap<>(replicas);
        more.put(id, replica);
        return new FailoverGroup(name, cluster, revision, Math.max(nextId, id + 1), more, roles, status);
    }

    /** Adds a replica, or changes its address. */
    public FailoverGroup withAddress(long id, BrokerAddress address) {
        return with(
                id,
                new Replica(address, replicas.containsKey(id) ? replicas.get(id).checkCode() : ""));
    }

    public FailoverGroup in(ClusterName other) {
        return new FailoverGroup(name, other, revision, nextId, replicas, roles, status);
    }

    /** Removes replicas, also from their roles. The master learns of a smaller set by its higher epoch. */
    public FailoverGroup without(Collection<Long> ids) {
        SortedMap<Long, Replica> rest = new TreeMap<>(replicas);
        rest.keySet().removeAll(ids);
        SortedSet<Long> inSync = new TreeSet<>(roles.inSync());
        int inSyncEpoch = roles.inSyncEpoch() + (inSync.removeAll(ids) ? 1 : 0);
        long master = ids.contains(roles.master()) ? NO_MASTER : roles.master();
        return new FailoverGroup(
                name,
                cluster,
                revision,
                nextId,
                rest,
                new Roles(master, roles.masterEpoch(), inSync, inSyncEpoch, roles.confirmedOffset()),
                status);
    }

    /** Removes a replica that may return, and marks the group as one that may lack ids. */
    public FailoverGroup displacing(long id) {
        return without(List.of(id)).with(new Status(status.held(), true, status.reason(), status.sinceMillis()));
    }

    /** Returns the group as held for this reason. A group without replicas is never held. */
    public FailoverGroup held(String reason, long nowMillis) {
        return with(new Status(exists(), status.adopted(), reason, nowMillis));
    }

    public FailoverGroup followingRegistrations() {
        return held(MASTER_SILENT, status.sinceMillis());
    }

    /** Ends {@link #isHeld} or {@link #followsRegistrations}, and keeps the roles. */
    public FailoverGroup released(String reason) {
        return with(new Status(false, status.adopted(), reason, status.sinceMillis()));
    }

    public FailoverGroup nextRevision() {
        return new FailoverGroup(name, cluster, revision + 1, nextId, replicas, roles, status);
    }
}
