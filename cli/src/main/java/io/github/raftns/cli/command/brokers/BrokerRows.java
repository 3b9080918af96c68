package io.github.raftns.cli.command.brokers;

import io.github.raftns.cli.command.Ages;
import io.github.raftns.cli.command.Json;
import io.github.raftns.cli.command.Masks;
import io.github.raftns.cli.command.NsContext;
import io.github.raftns.cli.command.Table;
import io.github.raftns.rpc.codec.MessageJson;
import io.github.raftns.rpc.inspect.FenceText;
import io.github.raftns.rpc.inspect.GroupReplica;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.LostBroker;
import io.github.raftns.rpc.wire.RegisteredBrokers;
import io.github.raftns.rpc.wire.WriteMask;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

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

    static void write(JsonGenerator json, RegisteredBrokers brokers, List<LostBroker> lost, long now) {
        json.writeStartArray();
        writeReplicas(json, brokers, lost, now);
        for (WriteMask mask : Masks.withoutBroker(brokers)) {
            json.writeStartObject();
            json.writeStringProperty("name", mask.getBrokerName());
            writeMask(json, mask, now);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** Writes an object for each registered broker, and then one without {@code address} for each other replica. */
    static void writeReplicas(JsonGenerator json, RegisteredBrokers brokers, List<LostBroker> lost, long now) {
        Map<BrokerRow, Long> replicaIds = GroupReplica.ids(brokers);
        for (BrokerRow row : brokers.getBrokersList()) {
            json.writeStartObject();
            writeFields(json, row, brokers, now);
            if (replicaIds.containsKey(row)) {
                json.writeNumberProperty("replica", replicaIds.get(row));
            }
            json.writeEndObject();
        }
        for (GroupReplica unregistered : GroupReplica.unregistered(brokers)) {
            json.writeStartObject();
            json.writeStringProperty("cluster", unregistered.group().getCluster());
            json.writeStringProperty("name", unregistered.group().getName());
            json.writeStringProperty("replicaAddress", unregistered.replica().getAddress());
            json.writeNumberProperty("replica", unregistered.replica().getId());
            json.writeStringProperty("state", unregistered.state().toString());
            json.writeEndObject();
        }
        for (LostBroker broker : lost) {
            json.writeStartObject();
            json.writeStringProperty("name", broker.getName());
            json.writeStringProperty("state", "lost");
            json.writeName("lost");
            MessageJson.write(json, broker);
            json.writeEndObject();
        }
    }

    private static void writeFields(JsonGenerator json, BrokerRow row, RegisteredBrokers brokers, long now) {
        json.writeStringProperty("cluster", row.getCluster());
        json.writeStringProperty("name", row.getName());
        json.writeNumberProperty("id", row.getId());
        json.writeStringProperty("address", row.getAddress());
        json.writeNumberProperty("epoch", row.getEpoch());
        json.writeObjectPropertyStart("dataVersion");
        json.writeNumberProperty("stateVersion", row.getDataStateVersion());
        json.writeNumberProperty("timestamp", row.getDataTimestamp());
        json.writeNumberProperty("counter", row.getDataCounter());
        json.writeEndObject();
        json.writeStringProperty("haAddress", row.getHaAddress());
        json.writeNumberProperty("heartbeatTimeoutMillis", row.getHeartbeatTimeoutMillis());
        json.writeStringProperty("zone", row.getZone());
        json.writeBooleanProperty("actingMaster", row.getActingMaster());
        json.writeNumberProperty("topics", row.getTopics());
        BrokerSkippedTopics.write(json, row);
        json.writeNumberProperty("leaseLeftMillis", row.getLeaseLeftMillis());
        json.writeNumberProperty("heardAgeMillis", row.getHeardAgeMillis());
        json.writeStringProperty("heardBy", row.getHeardBy());
        json.writeBooleanProperty("pathProven", row.getPathProven());
        json.writeBooleanProperty("answersOnChannel", row.getAnswersOnChannel());
        json.writeStringProperty("notes", row.getNotes());
        json.writeBooleanProperty("fenced", row.getFenced());
        if (row.getFenced()) {
            json.writeNumberProperty("fencedSinceMillis", row.getFencedSinceMillis());
            json.writeStringProperty("fenceCause", row.getFenceCause());
            json.writeStringProperty("fenceReason", row.getFenceReason());
        }
        if (row.hasClosedTopics()) {
            json.writeNumberProperty("closedTopics", row.getClosedTopics());
            Json.texts(json, "closedTopicNames", row.getClosedTopicNamesList());
        }
        json.writeStringProperty("noFenceReason", row.getNoFenceReason());
        writeMask(json, Masks.of(row, brokers), now);
    }

    static void writeMask(JsonGenerator json, WriteMask mask, long now) {
        long sinceMillis = mask.getSinceMillis();
        json.writeNumberProperty("maskSinceMillis", sinceMillis);
        if (sinceMillis != 0) {
            json.writeStringProperty("maskSince", Masks.since(sinceMillis));
            json.writeNumberProperty("maskAgeMillis", Ages.of(sinceMillis, now));
        }
        json.writeBooleanProperty("drained", mask.getDrained());
    }
}
