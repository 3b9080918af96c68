package io.github.raftns.namesrv.server.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.github.raftns.rpc.inspect.GroupFinding;
import io.github.raftns.rpc.inspect.GroupHealth;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Selects the rows of {@code /api/groups} from a list of brokers. The groups with the gravest findings come first. */
final class GroupList {
    private final String search;
    private final int limit;

    record Page(long index, int total, int matches, List<Row> rows) {}

    @JsonInclude(Include.NON_ABSENT)
    record Row(@JsonUnwrapped FailoverStatus group, Optional<Finding> finding) {}

    record Finding(GroupFinding.Kind kind, String detail, String advice) {
        static Finding of(GroupFinding found) {
            return new Finding(found.kind(), found.detail(), found.advice());
        }
    }

    GroupList(String search, int limit) {
        this.search = search.toLowerCase(Locale.ROOT);
        this.limit = limit;
    }

    Page page(RegisteredBrokers table) {
        List<Row> matches = GroupHealth.of(table.getGroupsList(), table).stream()
                .filter(health -> matches(health.group()))
                .map(health -> new Row(health.group(), health.finding().map(Finding::of)))
                .sorted(Comparator.comparing(
                                (Row row) -> row.finding().map(Finding::kind).orElse(null),
                                Comparator.nullsLast(Comparator.naturalOrder()))
                        .thenComparing(row -> row.group().getName(), NaturalOrder::compare))
                .toList();
        return new Page(
                table.getIndex(),
                table.getGroupsCount(),
                matches.size(),
                matches.stream().limit(limit).toList());
    }

    private boolean matches(FailoverStatus group) {
        return Stream.concat(
                        Stream.of(group.getName(), group.getCluster()),
                        group.getReplicasList().stream().map(FailoverStatus.Replica::getAddress))
                .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(search));
    }
}
