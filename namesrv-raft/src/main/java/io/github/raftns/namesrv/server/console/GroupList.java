package io.github.raftns.namesrv.server.console;

import io.github.raftns.rpc.codec.MessageJson;
import io.github.raftns.rpc.inspect.GroupFinding;
import io.github.raftns.rpc.inspect.GroupHealth;
import io.github.raftns.rpc.wire.FailoverStatus;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/** Selects the rows of {@code /api/groups} from a list of brokers. The groups with the gravest findings come first. */
final class GroupList {
    private final String search;
    private final int limit;

    private record Row(FailoverStatus group, Optional<GroupFinding> finding) {}

    GroupList(String search, int limit) {
        this.search = search.toLowerCase(Locale.ROOT);
        this.limit = limit;
    }

    void write(JsonGenerator json, RegisteredBrokers table) {
        List<Row> matches = GroupHealth.of(table.getGroupsList(), table).stream()
                .filter(health -> matches(health.group()))
                .map(health -> new Row(health.group(), health.finding()))
                .sorted(Comparator.comparing(
                                (Row row) ->
                                        row.finding().map(GroupFinding::kind).orElse(null),
                                Comparator.nullsLast(Comparator.naturalOrder()))
                        .thenComparing(row -> row.group().getName(), NaturalOrder::compare))
                .toList();
        json.writeNumberProperty("index", table.getIndex());
        json.writeNumberProperty("total", table.getGroupsCount());
        json.writeNumberProperty("matches", matches.size());
        json.writeArrayPropertyStart("rows");
        for (Row row : matches.subList(0, Math.min(limit, matches.size()))) {
            json.writeStartObject();
            MessageJson.writeFields(json, row.group());
            if (row.finding().isPresent()) {
                json.writeObjectPropertyStart("finding");
                json.writeStringProperty("kind", row.finding().get().kind().toString());
                json.writeStringProperty("detail", row.finding().get().detail());
                json.writeStringProperty("advice", row.finding().get().advice());
                json.writeEndObject();
            }
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private boolean matches(FailoverStatus group) {
        return Stream.concat(
                        Stream.of(group.getName(), group.getCluster()),
                        group.getReplicasList().stream().map(FailoverStatus.Replica::getAddress))
                .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(search));
    }
}
