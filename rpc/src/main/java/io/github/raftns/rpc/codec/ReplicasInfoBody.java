package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Encodes and decodes the JSON of a controller's {@code GET_SYNC_STATE_DATA} (code 1006). Stateless. */
public final class ReplicasInfoBody {
    private static final JsonFactory JSON = new JsonFactory();
    private static final String TABLE = "replicasInfoTable";
    private static final String IN_SYNC = "inSyncReplicas";
    private static final String NOT_IN_SYNC = "notInSyncReplicas";

    private ReplicasInfoBody() {}

    private interface Writing {
        void to(JsonGenerator json);
    }

    /** Returns the body of the request. */
    public static EncodedBody names(List<String> names) {
        return written(json -> json.writeArray(names.toArray(String[]::new), 0, names.size()));
    }

    static EncodedBody encode(List<FailoverStatus> groups) {
        return written(json -> {
            json.writeStartObject();
            json.writeObjectPropertyStart(TABLE);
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
        });
    }

    private static void writeReplicas(JsonGenerator json, FailoverStatus group, boolean inSync) {
        json.writeArrayPropertyStart(inSync ? IN_SYNC : NOT_IN_SYNC);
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

    private static EncodedBody written(Writing writing) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            writing.to(json);
        }
        return EncodedBody.utf8(text.toString());
    }

    public static List<FailoverStatus> decode(EncodedBody body) throws BodyException {
        return JsonBody.read(body.buffer(), "the list of groups", parser -> {
            List<FailoverStatus> groups = new ArrayList<>();
            for (String field = parser.nextName(); field != null; field = parser.nextName()) {
                parser.nextToken();
                if (field.equals(TABLE) && JsonValues.startsObject(parser, TABLE)) {
                    for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                        parser.nextToken();
                        if (JsonValues.startsObject(parser, TABLE)) {
                            groups.add(group(parser).setName(name).build());
                        }
                    }
                } else {
                    parser.skipChildren();
                }
            }
            return groups;
        });
    }

    private static FailoverStatus.Builder group(JsonParser parser) throws BodyException {
        FailoverStatus.Builder group = FailoverStatus.newBuilder();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            switch (name) {
                case "masterBrokerId" -> group.setMasterId(JsonValues.number(parser, name, 0));
                case "masterAddress" -> group.setMasterAddress(Objects.toString(JsonValues.text(parser, name), ""));
                case "masterEpoch" -> group.setMasterEpoch(JsonValues.integer(parser, name, 0));
                case "syncStateSetEpoch" -> group.setSyncStateSetEpoch(JsonValues.integer(parser, name, 0));
                case IN_SYNC, NOT_IN_SYNC -> {
                    boolean listed = JsonValues.startsArray(parser, name);
                    while (listed
                            && parser.nextToken() != JsonToken.END_ARRAY
                            && JsonValues.startsObject(parser, name)) {
                        group.addReplicas(replica(parser).setInSync(name.equals(IN_SYNC)));
                    }
                }
                default -> parser.skipChildren();
            }
        }
        return group;
    }

    private static FailoverStatus.Replica.Builder replica(JsonParser parser) throws BodyException {
        FailoverStatus.Replica.Builder replica = FailoverStatus.Replica.newBuilder();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
            parser.nextToken();
            switch (name) {
                case "brokerId" -> replica.setId(JsonValues.number(parser, name, 0));
                case "brokerAddress" -> replica.setAddress(Objects.toString(JsonValues.text(parser, name), ""));
                case "alive" -> replica.setAlive(Boolean.parseBoolean(JsonValues.text(parser, name)));
                default -> parser.skipChildren();
            }
        }
        return replica;
    }
}
