package io.github.raftns.client.cli;

import com.fasterxml.jackson.core.JsonGenerator;
import io.github.raftns.rpc.wire.BrokerRow;
import io.github.raftns.rpc.wire.BrokerTable;
import io.github.raftns.rpc.wire.WriteMask;
import java.io.IOException;

/** Prints the rows of a broker table, as text or JSON. */
final class BrokerRows {
    private BrokerRows() {}

    static void print(NsMain ns, BrokerTable brokers, long now) {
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
                    Masks.text(Masks.of(row, brokers), now),
                    why(row));
        }
        for (WriteMask mask : Masks.withoutBroker(brokers)) {
            table.row("", mask.getBrokerName(), "", "", "", "", "", "", "", "", "", Masks.text(mask, now), "");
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
        return row.getFenced() ? row.getFenceCause() + " " + Ages.ago(row.getFencedSinceMillis(), now) : "-";
    }

    static void write(JsonGenerator json, BrokerTable brokers, long now) throws IOException {
        json.writeStartArray();
        for (BrokerRow row : brokers.getBrokersList()) {
            write(json, row, brokers, now);
        }
        for (WriteMask mask : Masks.withoutBroker(brokers)) {
            json.writeStartObject();
            json.writeStringField("name", mask.getBrokerName());
            writeMask(json, mask, now);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    static void write(JsonGenerator json, BrokerRow row, BrokerTable brokers, long now) throws IOException {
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
        writeMask(json, Masks.of(row, brokers), now);
        json.writeEndObject();
    }

    static void writeMask(JsonGenerator json, WriteMask mask, long now) throws IOException {
        long sinceMillis = mask.getSinceMillis();
        json.writeNumberField("maskSinceMillis", sinceMillis);
        if (sinceMillis != 0) {
            json.writeStringField("maskSince", Masks.since(sinceMillis));
            json.writeNumberField("maskAgeMillis", Ages.of(sinceMillis, now));
        }
        json.writeBooleanField("drained", mask.getDrained());
    }
}
