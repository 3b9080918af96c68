package io.github.raftns.client.cli;

import com.fasterxml.jackson.core.JsonGenerator;
import io.github.raftns.client.node.NodeConnection;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.BrokerTable;
import io.github.raftns.rpc.wire.WriteMask;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParentCommand;

/** Implements {@code ns brokers}, which lists all brokers with their liveness. */
@Command(
        name = "brokers",
        description = "Lists every broker with its epoch, lease, fence and write mask, as the leader knows them.")
final class BrokersCommand implements Callable<Integer> {
    @ParentCommand
    private NsMain ns;

    BrokersCommand() {}

    @Override
    public Integer call() throws CliFailure {
        Answer<BrokerTable> answer;
        BrokerTable brokers;
        long now;
        try (Nodes nodes = ns.connect()) {
            Survey survey = Survey.take(nodes, ns.addresses());
            Optional<Survey.Present> leader = survey.leader();
            List<HostPort> order = new ArrayList<>();
            leader.ifPresent(node -> order.add(node.address()));
            survey.addresses().stream()
                    .filter(address -> !order.contains(address))
                    .forEach(order::add);
            if (order.isEmpty()) {
                // none says what it is; let the failure name every reason
                order.addAll(ns.addresses());
            }
            answer = FirstAnswer.of(ns, nodes, order, NodeConnection::brokers);
            List<HostPort> others = new ArrayList<>(survey.addresses());
            others.remove(answer.address());
            brokers = BrokerSkippedTopics.merge(answer.value(), nodes.askAll(others, NodeConnection::brokers));
            now = nodes.wallMillis();
            if (leader.isEmpty() || !leader.get().address().equals(answer.address())) {
                ns.note("leases are not shown, because the answer is not from a leader but from " + answer.address());
            }
        }
        if (ns.json()) {
            Json.print(ns.out(), json -> write(json, brokers, now));
        } else {
            print(brokers, now);
        }
        return 0;
    }

    private void print(BrokerTable brokers, long now) {
        Table table = new Table(
                "CLUSTER",
                "BROKER",
                "ID",
                "ADDRESS",
                "EPOCH",
                "TOPICS",
                "LEASE LEFT",
                "HEARD",
                "BY",
                "PATH",
                "FENCE",
                "WRITE MASK",
                "WHY");
        for (BrokerRow row : brokers.getBrokersList()) {
            table.row(
                    row.getCluster(),
                    row.getName(),
                    row.getId(),
                    row.getAddress(),
                    row.getEpoch(),
                    row.getTopics(),
                    row.getLeaseLeftMillis() < 0 ? "" : Ages.text(row.getLeaseLeftMillis()),
                    Ages.text(row.getHeardAgeMillis()),
                    row.getHeardBy(),
                    path(row),
                    fence(row, now),
                    Masks.text(row.getMaskSinceMillis(), now),
                    why(row));
        }
        for (WriteMask mask : Masks.withoutBroker(brokers)) {
            table.row(
                    "",
                    mask.getBrokerName(),
                    "",
                    "",
                    "",
                    "",
                    "",
                    "",
                    "",
                    "",
                    "",
                    Masks.text(mask.getSinceMillis(), now),
                    "");
        }
        table.printTo(ns.out());
        BrokerSkippedTopics.print(ns, brokers);
    }

    /** What the leader suspects, and then why it could not fence the broker. */
    private static String why(BrokerRow row) {
        if (row.getNoFenceReason().isEmpty()) {
            return row.getNotes();
        }
        return (row.getNotes().isEmpty() ? "" : row.getNotes() + "; ") + "cannot be fenced early: "
                + row.getNoFenceReason();
    }

    /** Where the broker answers probes. */
    private static String path(BrokerRow row) {
        if (row.getPathProven()) {
            return "proven";
        }
        return row.getAnswersOnChannel() ? "channel" : "-";
    }

    /** {@code -} for a broker that routes show. */
    private static String fence(BrokerRow row, long now) {
        return row.getFenced()
                ? row.getFenceCause() + " " + Ages.text(Math.max(0, now - row.getFencedSinceMillis())) + " ago"
                : "-";
    }

    private static void write(JsonGenerator json, BrokerTable brokers, long now) throws IOException {
        json.writeStartArray();
        for (BrokerRow row : brokers.getBrokersList()) {
            json.writeStartObject();
            json.writeStringField("cluster", row.getCluster());
            json.writeStringField("name", row.getName());
            json.writeNumberField("id", row.getId());
            json.writeStringField("address", row.getAddress());
            json.writeNumberField("epoch", row.getEpoch());
            json.writeObjectFieldStart("dataVersion");
            json.writeNumberField("stateVersion", row.getDataStateVersion());
            json.writeNumberField("timestamp", row.getDataTimestamp());
            json.writeNumberField("counter", row.getDataCounter());
            json.writeEndObject();
            json.writeStringField("haAddress", row.getHaAddress());
            json.writeNumberField("heartbeatTimeoutMillis", row.getHeartbeatTimeoutMillis());
            json.writeStringField("zone", row.getZone());
            json.writeBooleanField("actingMaster", row.getActingMaster());
            json.writeNumberField("topics", row.getTopics());
            BrokerSkippedTopics.write(json, row);
            json.writeNumberField("leaseLeftMillis", row.getLeaseLeftMillis());
            json.writeNumberField("heardAgeMillis", row.getHeardAgeMillis());
            json.writeStringField("heardBy", row.getHeardBy());
            json.writeBooleanField("pathProven", row.getPathProven());
            json.writeBooleanField("answersOnChannel", row.getAnswersOnChannel());
            json.writeStringField("notes", row.getNotes());
            json.writeBooleanField("fenced", row.getFenced());
            if (row.getFenced()) {
                json.writeNumberField("fencedSinceMillis", row.getFencedSinceMillis());
                json.writeStringField("fenceCause", row.getFenceCause());
            }
            json.writeStringField("noFenceReason", row.getNoFenceReason());
            writeMask(json, row.getMaskSinceMillis(), now);
            json.writeEndObject();
        }
        for (WriteMask mask : Masks.withoutBroker(brokers)) {
            json.writeStartObject();
            json.writeStringField("name", mask.getBrokerName());
            writeMask(json, mask.getSinceMillis(), now);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void writeMask(JsonGenerator json, long sinceMillis, long now) throws IOException {
        json.writeNumberField("maskSinceMillis", sinceMillis);
        if (sinceMillis != 0) {
            json.writeStringField("maskSince", Masks.since(sinceMillis));
            json.writeNumberField("maskAgeMillis", Masks.age(sinceMillis, now));
        }
    }
}
