package io.github.raftns.rpc.inspect;

import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.BrokerTable;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Narrows a list of brokers to one RocketMQ cluster, for {@code ns} and the console. */
public final class BrokerTables {
    private BrokerTables() {}

    public static Stream<String> clusters(BrokerTable table) {
        return Stream.concat(
                table.getBrokersList().stream().map(BrokerRow::getCluster),
                table.getGroupsList().stream().map(FailoverStatus::getCluster));
    }

    /** A write mask names no cluster, so that of a name without brokers is left out. */
    public static BrokerTable ofCluster(BrokerTable table, Predicate<String> isWanted) {
        List<BrokerRow> brokers = table.getBrokersList().stream()
                .filter(row -> isWanted.test(row.getCluster()))
                .toList();
        Set<String> names = brokers.stream().map(BrokerRow::getName).collect(Collectors.toSet());
        return table.toBuilder()
                .clearBrokers()
                .addAllBrokers(brokers)
                .clearMasks()
                .addAllMasks(table.getMasksList().stream()
                        .filter(mask -> names.contains(mask.getBrokerName()))
                        .toList())
                .clearGroups()
                .addAllGroups(table.getGroupsList().stream()
                        .filter(group -> isWanted.test(group.getCluster()))
                        .toList())
                .build();
    }
}
