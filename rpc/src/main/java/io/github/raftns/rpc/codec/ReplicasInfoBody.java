package io.github.raftns.rpc.codec;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Encodes and decodes the JSON of a controller's {@code GET_SYNC_STATE_DATA} (code 1006). Stateless. */
public final class ReplicasInfoBody {
    private static final JsonFactory JSON = new JsonFactory();

    record Table(
            @JsonSetter(nulls = Nulls.AS_EMPTY, contentNulls = Nulls.SKIP)
            Map<String, Group> replicasInfoTable) {
        List<FailoverStatus> toStatuses() {
            return replicasInfoTable.entrySet().stream()
                    .map(row -> row.getValue().toStatus(row.getKey()))
                    .toList();
        }
    }

    record Group(
            long masterBrokerId,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String masterAddress,
            int masterEpoch,
            int syncStateSetEpoch,

            @JsonSetter(nulls = Nulls.AS_EMPTY, contentNulls = Nulls.SKIP)
            List<Replica> inSyncReplicas,

            @JsonSetter(nulls = Nulls.AS_EMPTY, contentNulls = Nulls.SKIP)
            List<Replica> notInSyncReplicas) {
        FailoverStatus toStatus(String name) {
            FailoverStatus.Builder group = FailoverStatus.newBuilder()
                    .setName(name)
                    .setMasterId(masterBrokerId)
                    .setMasterAddress(masterAddress)
                    .setMasterEpoch(masterEpoch)
                    .setSyncStateSetEpoch(syncStateSetEpoch);
            inSyncReplicas.forEach(
                    replica -> group.addReplicas(replica.toBuilder().setInSync(true)));
            notInSyncReplicas.forEach(replica -> group.addReplicas(replica.toBuilder()));
            return group.build();
        }
    }

    record Replica(
            long brokerId,
            @JsonSetter(nulls = Nulls.AS_EMPTY) String brokerAddress,
            boolean alive) {
        FailoverStatus.Replica.Builder toBuilder() {
            return FailoverStatus.Replica.newBuilder()
                    .setId(brokerId)
                    .setAddress(brokerAddress)
                    .setAlive(alive);
        }
    }

    private ReplicasInfoBody() {}

    /** Returns the body of the request. */
    public static EncodedBody names(List<String> names) {
        return EncodedBody.utf8(JsonRecords.MAPPER.writeValueAsString(names));
    }

    public static List<FailoverStatus> decode(EncodedBody body) throws BodyException {
        try {
            return JsonRecords.read(body, Table.class).toStatuses();
        } catch (IOException unreadable) {
            throw new BodyException(
                    BodyException.Kind.MALFORMED, "the list of groups: " + unreadable.getMessage(), unreadable);
        }
    }

    /**
     * Writes the reply without the mapper. Operators ask for it during a failover, and the mapper's first use would
     * hold up the thread that elects masters for up to half a second.
     */
    static EncodedBody encode(List<FailoverStatus> groups) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            json.writeStartObject();
            json.writeObjectPropertyStart("replicasInfoTable");
            for (FailoverStatus group : groups) {
                json.writeObjectPropertyStart(group.getName());
                writeReplicas(json, group, true);
                if (group.getMasterId() != 0) {
                    json.writeStringProperty("masterAddress", group.getMasterAddress());
                    json.writeNumberProperty("masterBrokerId", group.getMasterId());
                }
                json.writeNumberProperty("masterEpoch", group.getMasterEpoch());
                writeReplicas(json, group, false);
                json.writeNumberProperty("syncStateSetEpoch", group.getSyncStateSetEpoch());
                json.writeEndObject();
            }
            json.writeEndObject();
            json.writeEndObject();
        }
        return EncodedBody.utf8(text.toString());
    }

    private static void writeReplicas(JsonGenerator json, FailoverStatus group, boolean inSync) {
        json.writeArrayPropertyStart(inSync ? "inSyncReplicas" : "notInSyncReplicas");
        for (FailoverStatus.Replica replica : group.getReplicasList()) {
            if (replica.getInSync() == inSync) {
                json.writeStartObject();
                json.writeBooleanProperty("alive", replica.getAlive());
                json.writeStringProperty("brokerAddress", replica.getAddress());
                json.writeNumberProperty("brokerId", replica.getId());
                json.writeStringProperty("brokerName", group.getName());
                json.writeEndObject();
            }
        }
        json.writeEndArray();
    }
}
