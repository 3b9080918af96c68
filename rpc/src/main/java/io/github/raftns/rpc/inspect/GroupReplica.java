package io.github.raftns.rpc.inspect;

import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Pairs a replica of a failover group with its registration. A replica that dies loses its registration, but stays in
 * its group, and so in the lists of brokers.
 */
public record GroupReplica(FailoverStatus group, FailoverStatus.Replica replica, Optional<BrokerRow> registration) {
    /** Returns the replicas of all groups of the list. */
    public static List<GroupReplica> of(RegisteredBrokers table) {
        Map<String, List<BrokerRow>> byName =
                table.getBrokersList().stream().collect(Collectors.groupingBy(BrokerRow::getName));
        List<GroupReplica> replicas = new ArrayList<>();
        for (FailoverStatus group : table.getGroupsList()) {
            Map<Long, BrokerRow> registrations = new HashMap<>();
            for (BrokerRow row : byName.getOrDefault(group.getName(), List.of())) {
                at(group, row.getAddress()).ifPresent(replica -> registrations.putIfAbsent(replica.getId(), row));
            }
            for (FailoverStatus.Replica replica : group.getReplicasList()) {
                replicas.add(new GroupReplica(group, replica, Optional.ofNullable(registrations.get(replica.getId()))));
            }
        }
        return replicas;
    }

    /** Returns the replica id, which a failover does not change, of each registered broker in a failover group. */
    public static Map<BrokerRow, Long> ids(RegisteredBrokers table) {
        Map<BrokerRow, Long> ids = new HashMap<>();
        for (GroupReplica each : of(table)) {
            each.registration.ifPresent(row -> ids.put(row, each.replica.getId()));
        }
        return ids;
    }

    public static List<GroupReplica> unregistered(RegisteredBrokers table) {
        return of(table).stream().filter(each -> each.registration.isEmpty()).toList();
    }

    /** Returns the state of a replica that is not registered. */
    public BrokerState state() {
        return runs(replica) ? BrokerState.STARTING : BrokerState.DOWN;
    }

    /** A broker that has lost its disk returns at its address with a new id, so two replicas may have one address. */
    static Optional<FailoverStatus.Replica> at(FailoverStatus group, String address) {
        return group.getReplicasList().stream()
                .filter(replica -> replica.getAddress().equals(address))
                .max(Comparator.comparing(GroupReplica::runs).thenComparingLong(FailoverStatus.Replica::getId));
    }

    static boolean runs(FailoverStatus.Replica replica) {
        return replica.getAlive() || replica.getStarting();
    }
}
