package io.github.raftns.namesrv.broker.failover;

import io.github.raftns.namesrv.broker.address.Sender;
import io.github.raftns.namesrv.broker.failover.StartingReplicas.Start;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.FailoverGroup.Roles;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Builds the {@link GroupFacts} of a healthy pair, in which replica 1 is the master of epoch 5. A test changes the
 * fields that it is about.
 */
final class Facts {
    static final BrokerName NAME = new BrokerName("a");
    static final ClusterName CLUSTER = new ClusterName("c");
    static final int EPOCH = 5;
    static final int SET_EPOCH = 7;
    static final long NOW = 1_000_000;

    private final List<Replica> replicas = new ArrayList<>();

    final Replica master = add(1);
    final Replica slave = add(2);
    long masterId = 1;
    long storedOffset;
    FailoverGroup.Status status = new FailoverGroup.Status(false, false, "", 0);
    boolean unclean;
    boolean storesOffset = true;
    long listenedMillis = 60_000;

    /** Describes one broker. Times are in milliseconds before now. */
    static final class Replica {
        final long id;
        boolean stored = true;
        boolean inSync = true;

        boolean heard = true;
        long age = 100;
        long steady = 60_000;
        long closed = -1;
        long idleUnregistered;
        int epoch = EPOCH;
        long offset = 1_000;
        LogGrowth growth = LogGrowth.NONE;
        ConfirmedOffset confirmed = ConfirmedOffset.NONE;
        Start start;

        /** The name that was last heard from its address, or null. */
        BrokerName sender = NAME;

        boolean registered = true;
        long registeredId;
        DataVersion version = new DataVersion(EPOCH, 1, 1);
        boolean fenced;

        private Replica(long id) {
            this.id = id;
            registeredId = id == 1 ? 0 : id;
        }

        BrokerAddress address() {
            return new BrokerAddress("replica-" + id + ":10911");
        }

        void closedAgo(long millis) {
            age = millis;
            closed = millis;
        }

        void asksForARole() {
            start = new Start(id, 6_000, 100, true);
        }

        void losesItsAddress() {
            sender = new BrokerName("other");
        }

        void hasConfirmed(long length) {
            confirmed = new ConfirmedOffset(EPOCH, length, length, 0);
        }

        void shows(int otherEpoch) {
            epoch = otherEpoch;
            version = new DataVersion(otherEpoch, 1, 1);
        }

        /** Removes all traces of it but its id in the row. */
        void isUnknown() {
            heard = false;
            registered = false;
            sender = null;
        }

        ReplicaContact contact() {
            FailoverHeartbeat heartbeat = FailoverHeartbeat.newBuilder()
                    .setId(id)
                    .setAddress(address().value())
                    .setEpoch(epoch)
                    .setMaxOffset(offset)
                    .setTimeoutMillis(10_000)
                    .build();
            return new ReplicaContact(
                    heartbeat,
                    age,
                    steady,
                    closed < 0 ? OptionalLong.empty() : OptionalLong.of(closed),
                    new HeartbeatHistory(1_000, false, idleUnregistered, growth),
                    confirmed);
        }

        private ReplicaRecord record() {
            return new ReplicaRecord(
                    new BrokerKey(NAME, new BrokerId(registeredId)),
                    CLUSTER,
                    address(),
                    new Epoch(1),
                    version,
                    null,
                    0,
                    ActingMaster.UNSAID,
                    null,
                    FilterServers.UNSAID,
                    0,
                    fenced ? new ReplicaRecord.Fence(new LogIndex(1), 0, FenceCause.MERELY_SILENT) : null);
        }
    }

    static GroupFacts after(Consumer<Facts> change) {
        Facts facts = new Facts();
        change.accept(facts);
        return facts.build();
    }

    Replica add(long id) {
        Replica replica = new Replica(id);
        replicas.add(replica);
        return replica;
    }

    void hold(String reason) {
        status = new FailoverGroup.Status(true, false, reason, 0);
    }

    void mayLackIds() {
        status = new FailoverGroup.Status(false, true, "", 0);
    }

    /** Leaves the ids in the row, as before the first election. */
    void hasNoRoles() {
        masterId = FailoverGroup.NO_MASTER;
        replicas.forEach(replica -> replica.inSync = false);
    }

    /** Leaves the name without a row, and without a broker that any node knows. */
    void isNew() {
        hasNoRoles();
        replicas.forEach(replica -> {
            replica.stored = false;
            replica.isUnknown();
        });
    }

    private GroupFacts build() {
        FailoverGroup row = FailoverGroup.absent(NAME);
        SortedSet<Long> inSync = new TreeSet<>();
        SortedMap<Long, ReplicaContact> heard = new TreeMap<>();
        Map<BrokerAddress, Start> starts = new HashMap<>();
        Map<BrokerAddress, Sender> senders = new HashMap<>();
        List<ReplicaRecord> registered = new ArrayList<>();
        for (Replica replica : replicas) {
            if (replica.stored) {
                row = row.in(CLUSTER)
                        .with(replica.id, new FailoverGroup.Replica(replica.address(), "code-" + replica.id));
            }
            if (replica.stored && replica.inSync) {
                inSync.add(replica.id);
            }
            if (replica.heard) {
                heard.put(replica.id, replica.contact());
            }
            if (replica.start != null) {
                starts.put(replica.address(), replica.start);
            }
            if (replica.sender != null) {
                senders.put(replica.address(), new Sender(replica.sender, replica.id, OptionalLong.of(0), true));
            }
            if (replica.registered) {
                registered.add(replica.record());
            }
        }
        if (row.exists()) {
            row = row.with(new Roles(masterId, EPOCH, inSync, SET_EPOCH, storedOffset));
        }
        return new GroupFacts(
                row.with(status), heard, starts, senders, registered, unclean, storesOffset, listenedMillis, NOW);
    }
}
