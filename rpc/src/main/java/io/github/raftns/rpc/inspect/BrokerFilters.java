package io.github.raftns.rpc.inspect;

import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Narrows a list of brokers to one RocketMQ cluster, for {@code ns} and the console. */
public final class BrokerFilters {
    private BrokerFilters() {}

    public static Stream<String> clusters(RegisteredBrokers table) {
        return Stream.concat(
                table.getBrokersList().stream().map(BrokerRow::getCluster),
                table.getGroupsList().stream().map(FailoverStatus::getCluster));
    }

    public static boolean isUnderFailover(RegisteredBrokers table, String name) {
        return table.getGroupsList().stream().anyMatch(group -> group.getName().equals(name));
    }

    /** Keeps the wanted clusters. A write mask of a name without brokers has no cluster, so it is always kept. */
    public static RegisteredBrokers ofCluster(RegisteredBrokers table, Predicate<String> isWanted) {
        List<BrokerRow> brokers = table.getBrokersList().stream()
                .filter(row -> isWanted.test(row.getCluster()))
                .toList();
        Set<String> elsewhere =
                table.getBrokersList().stream().map(BrokerRow::getName).collect(Collectors.toCollection(HashSet::new));
        brokers.forEach(row -> elsewhere.remove(row.getName()));
        return table.toBuilder()
                .clearBrokers()
                .addAllBrokers(brokers)
                .clearMasks()
                .addAllMasks(table.getMasksList().stream()
                        .filter(mask -> !elsewhere.contains(mask.getBrokerName()))
                        .toList())
                .clearGroups()
                .addAllGroups(table.getGroupsList().stream()
                        .filter(group -> isWanted.test(group.getCluster()))
                        .toList())
                .build();
    }
}
