package io.github.raftns.cli.command.brokers;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.github.raftns.cli.command.Ages;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Masks;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.rpc.inspect.FenceText;
import io.github.raftns.rpc.inspect.GroupReplica;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.LostBroker;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.SkippedTopicRow;
import io.github.raftns.rpc.wire.WriteMask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the rows of a list of brokers, as text or JSON. */
final class BrokerRows {
    private BrokerRows() {}

    static void print(NsContext ns, RegisteredBrokers brokers, List<LostBroker> lost, long now) {
        List<String> headers = new ArrayList<>(List.of(
                "CLUSTER",
                "BROKER",
                "ID",
                "REPLICA",
                "ADDRESS",
                "INDEX",
                "TOPICS",
                "LEASE LEFT",
                "HEARD",
                "BY",
                "PATH",
                "FENCE",
                "WRITE MASK",
                "WHY"));
        Map<BrokerRow, Long> replicaIds = GroupReplica.ids(brokers);
        List<Map<String, Object>> rows = new ArrayList<>();
        for (BrokerRow row : brokers.getBrokersList()) {
            Map<String, Object> cells = cells(row, brokers, now);
            cells.put("REPLICA", Objects.toString(replicaIds.get(row), ""));
            rows.add(cells);
        }
        GroupReplica.unregistered(brokers).forEach(replica -> rows.add(cells(replica)));
        for (LostBroker broker : lost) {
            String why = "lost " + Ages.ago(broker.getSinceMillis(), now) + ", when it left without unregistering";
            rows.add(Map.of(
                    "BROKER", broker.getName(), "ID", broker.getId(), "ADDRESS", broker.getAddress(), "WHY", why));
        }
        // The sort is stable, so the unregistered replicas of a name follow its registered brokers.
        rows.sort(Comparator.comparing(cells -> cells.get("BROKER").toString()));
        for (WriteMask mask : Masks.withoutBroker(brokers)) {
            rows.add(Map.of("BROKER", mask.getBrokerName(), "WRITE MASK", Masks.text(mask, now)));
        }
        if (brokers.getGroupsCount() == 0) {
            headers.remove("REPLICA");
        }
        Table table = new Table(headers);
        for (Map<String, Object> cells : rows) {
            table.row(headers.stream()
                    .map(header -> cells.getOrDefault(header, ""))
                    .toList());
        }
        table.printTo(ns.out());
        BrokerSkippedTopics.print(ns, brokers);
    }

    private static Map<String, Object> cells(BrokerRow row, RegisteredBrokers brokers, long now) {
        Map<String, Object> cells = new HashMap<>();
        cells.put("CLUSTER", row.getCluster());
        cells.put("BROKER", row.getName());
        cells.put("ID", row.getId());
        cells.put("ADDRESS", row.getAddress());
        cells.put("INDEX", row.getEpoch());
        cells.put("TOPICS", row.getTopics());
        cells.put("LEASE LEFT", row.getLeaseLeftMillis() < 0 ? "" : Ages.text(row.getLeaseLeftMillis()));
        cells.put("HEARD", Ages.text(row.getHeardAgeMillis()));
        cells.put("BY", row.getHeardBy());
        cells.put("PATH", path(row));
        cells.put("FENCE", fence(row, now));
        cells.put("WRITE MASK", Masks.text(Masks.of(row, brokers), now));
        cells.put("WHY", why(row));
        return cells;
    }

    private static Map<String, Object> cells(GroupReplica unregistered) {
        return Map.of(
                "CLUSTER", unregistered.group().getCluster(),
                "BROKER", unregistered.group().getName(),
                "REPLICA", unregistered.replica().getId(),
                "ADDRESS", unregistered.replica().getAddress(),
                "WHY", unregistered.state() + ", not registered");
    }

    /** Returns why the broker is fenced, what the leader suspects, and why it could not fence the broker early. */
    private static String why(BrokerRow row) {
        return Stream.of(
                        row.getFenceReason().isEmpty() ? "" : "fenced because " + FenceText.of(row),
                        row.getNotes(),
                        row.getNoFenceReason().isEmpty() ? "" : "cannot be fenced early: " + row.getNoFenceReason())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** Returns where the broker answers probes: at its proven address, only on its channel, or nowhere. */
    private static String path(BrokerRow row) {
        if (row.getPathProven()) {
            return "proven";
        }
        return row.getAnswersOnChannel() ? "channel" : "-";
    }

    /** Returns the cause and the age of the fence, or a dash if the broker is not fenced. */
    private static String fence(BrokerRow row, long now) {
        return row.getFenced() ? row.getFenceCause() + " " + Ages.ago(row.getFencedSinceMillis(), now) : "-";
    }

    static void printJson(NsContext ns, RegisteredBrokers brokers, List<LostBroker> lost, long now) {
        List<RowJson> rows = replicas(brokers, lost, now);
        Masks.withoutBroker(brokers)
                .forEach(mask -> rows.add(new OnlyMaskJson(mask.getBrokerName(), MaskJson.of(mask, now))));
        Json.print(ns.out(), rows);
    }

    /** Returns an object for each registered broker, and then one without {@code address} for each other replica. */
    static List<RowJson> replicas(RegisteredBrokers brokers, List<LostBroker> lost, long now) {
        Map<BrokerRow, Long> replicaIds = GroupReplica.ids(brokers);
        List<RowJson> rows = new ArrayList<>();
        for (BrokerRow row : brokers.getBrokersList()) {
            rows.add(new RegisteredJson(row, MaskJson.of(Masks.of(row, brokers), now), replicaIds.get(row)));
        }
        for (GroupReplica each : GroupReplica.unregistered(brokers)) {
            rows.add(new UnregisteredJson(
                    each.group().getCluster(),
                    each.group().getName(),
                    each.replica().getAddress(),
                    each.replica().getId(),
                    each.state().toString()));
        }
        lost.forEach(broker -> rows.add(new LostJson(broker.getName(), "lost", broker)));
        return rows;
    }

    /** Lists the kinds of object in the JSON of a list of brokers. */
    sealed interface RowJson {}

    @JsonInclude(Include.NON_NULL)
    private record RegisteredJson(
            String cluster,
            String name,
            long id,
            String address,
            long epoch,
            DataVersionJson dataVersion,
            String haAddress,
            long heartbeatTimeoutMillis,
            String zone,
            boolean actingMaster,
            int topics,
            List<SkippedTopicRow> skippedTopics,
            long leaseLeftMillis,
            long heardAgeMillis,
            String heardBy,
            boolean pathProven,
            boolean answersOnChannel,
            String notes,
            boolean fenced,
            Long fencedSinceMillis,
            String fenceCause,
            String fenceReason,
            Integer closedTopics,
            List<String> closedTopicNames,
            String noFenceReason,
            @JsonUnwrapped MaskJson mask,
            Long replica)
            implements RowJson {
        RegisteredJson(BrokerRow row, MaskJson mask, Long replica) {
            this(
                    row.getCluster(),
                    row.getName(),
                    row.getId(),
                    row.getAddress(),
                    row.getEpoch(),
                    new DataVersionJson(row.getDataStateVersion(), row.getDataTimestamp(), row.getDataCounter()),
                    row.getHaAddress(),
                    row.getHeartbeatTimeoutMillis(),
                    row.getZone(),
                    row.getActingMaster(),
                    row.getTopics(),
                    row.getSkippedTopicsList(),
                    row.getLeaseLeftMillis(),
                    row.getHeardAgeMillis(),
                    row.getHeardBy(),
                    row.getPathProven(),
                    row.getAnswersOnChannel(),
                    row.getNotes(),
                    row.getFenced(),
                    row.getFenced() ? row.getFencedSinceMillis() : null,
                    row.getFenced() ? row.getFenceCause() : null,
                    row.getFenced() ? row.getFenceReason() : null,
                    row.hasClosedTopics() ? row.getClosedTopics() : null,
                    row.hasClosedTopics() ? row.getClosedTopicNamesList() : null,
                    row.getNoFenceReason(),
                    mask,
                    replica);
        }
    }

    private record DataVersionJson(long stateVersion, long timestamp, long counter) {}

    private record UnregisteredJson(String cluster, String name, String replicaAddress, long replica, String state)
            implements RowJson {}

    private record LostJson(String name, String state, LostBroker lost) implements RowJson {}

    private record OnlyMaskJson(String name, @JsonUnwrapped MaskJson mask) implements RowJson {}

    @JsonInclude(Include.NON_NULL)
    record MaskJson(long maskSinceMillis, String maskSince, Long maskAgeMillis, boolean drained) {
        static MaskJson of(WriteMask mask, long now) {
            long sinceMillis = mask.getSinceMillis();
            return sinceMillis == 0
                    ? new MaskJson(0, null, null, mask.getDrained())
                    : new MaskJson(sinceMillis, Masks.since(sinceMillis), Ages.of(sinceMillis, now), mask.getDrained());
        }
    }
}
