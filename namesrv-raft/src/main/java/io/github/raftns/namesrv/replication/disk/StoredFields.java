package io.github.raftns.namesrv.replication.disk;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.github.raftns.namesrv.state.codec.CommandCodec;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.wire.CommandWire.CommandEnvelope;
import io.github.raftns.namesrv.wire.RowWire;
import io.github.raftns.namesrv.wire.ValueWire;
import io.github.raftns.rpc.model.ClusterSetting;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicMapping;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.rpc.offline.OfflineDirectory.Entry;
import io.github.raftns.rpc.offline.OfflineDirectory.Row;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Decodes log entries and rows into named fields. The names are those of the protobuf schemas, so they last as long as
 * the format, and a new field or command needs no code here.
 */
final class StoredFields {
    private StoredFields() {}

    /** @throws CommandFormatException when a node would refuse the command */
    static Entry entry(long index, long term, byte[] bytes) throws InvalidProtocolBufferException {
        CommandCodec.decode(ByteBuffer.wrap(bytes));
        CommandEnvelope envelope = CommandEnvelope.parseFrom(bytes);
        FieldDescriptor command = CommandEnvelope.getDescriptor()
                .findFieldByNumber(envelope.getCommandCase().getNumber());
        Map<String, Object> fields = fieldsOf((Message) envelope.getField(command));
        if (envelope.hasOrigin()) {
            fields.put("origin", fieldsOf(envelope.getOrigin()));
        }
        return new Entry(index, term, command.getJsonName(), fields);
    }

    /** Returns one row, or one for each topic of a packed bucket. */
    static List<Row> rows(String key, byte[] value) throws InvalidProtocolBufferException {
        String kind = key.split("/", 2)[0];
        if (!kind.equals("topics")) {
            return List.of(new Row(key, fieldsOf(parse(kind, value))));
        }
        return topicsOf(List.of(ByteString.copyFrom(value))).entrySet().stream()
                .map(topic -> new Row(key + "/" + topic.getKey(), topic.getValue()))
                .toList();
    }

    static Map<String, Object> undecoded(byte[] bytes) {
        return Map.of("hex", HexFormat.of().formatHex(bytes));
    }

    private static Message parse(String kind, byte[] value) throws InvalidProtocolBufferException {
        return switch (kind) {
            case "membership" -> ValueWire.Membership.parseFrom(value);
            case "event" -> RowWire.EventRow.parseFrom(value);
            case "event-range" -> RowWire.EventRangeRow.parseFrom(value);
            case "failover-group" -> ValueWire.FailoverGroup.parseFrom(value);
            case "group" -> RowWire.GroupRow.parseFrom(value);
            case "member" -> RowWire.MemberRow.parseFrom(value);
            case "topic" -> ValueWire.TopicSettings.parseFrom(value);
            case "tombstone" -> RowWire.TombstoneRow.parseFrom(value);
            case "namespace" -> RowWire.NamespaceRow.parseFrom(value);
            case "kv" -> RowWire.KvRow.parseFrom(value);
            case "setting" -> RowWire.SettingRow.parseFrom(value);
            case "unregister" -> RowWire.UnregisterRow.parseFrom(value);
            case "session" -> RowWire.SessionRow.parseFrom(value);
            default -> throw new IllegalArgumentException("no schema is known for rows of the kind " + kind);
        };
    }

    private static Map<String, Object> fieldsOf(Message message) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            if (!field.hasPresence() || message.hasField(field)) {
                fields.put(field.getJsonName(), valueOf(field, message.getField(field)));
            }
        }
        return fields;
    }

    /** Shows the topics of every format in one form. */
    private static Map<String, Object> fieldsOfRegistration(ValueWire.Registration registration) {
        Map<String, Map<String, Object>> topics = topicsOf(registration.getPackedBucketsList());
        registration.getTopicsList().forEach(topic -> topics.put(topic.getName(), fieldsOf(topic.getSettings())));
        Map<String, Object> fields = fieldsOf(
                registration.toBuilder().clearTopics().clearPackedBuckets().build());
        fields.remove("packedBuckets");
        fields.put("topics", topics);
        return fields;
    }

    private static Object valueOf(FieldDescriptor field, Object value) {
        return switch (value) {
            case List<?> list ->
                list.stream().map(element -> valueOf(field, element)).toList();
            case ValueWire.Registration registration -> fieldsOfRegistration(registration);
            case Message message -> fieldsOf(message);
            case ByteString bytes -> HexFormat.of().formatHex(bytes.toByteArray());
            case EnumValueDescriptor constant -> constant.getName();
            default ->
                switch (field.getFullName()) {
                    case "raftns.namesrv.EventRow.kind" ->
                        EventKind.of((Integer) value).label();
                    case "raftns.namesrv.SettingValue.setting" ->
                        ClusterSetting.of((Integer) value).key();
                    default -> value;
                };
        };
    }

    private static Map<String, Map<String, Object>> topicsOf(List<ByteString> packedBuckets) {
        TopicSet topics = TopicSet.ofPacked(packedBuckets.stream()
                .map(packed -> PackedBucket.parse(packed.toByteArray()))
                .toList());
        TopicSet unpinned = topics.withoutPinned();
        Map<String, Map<String, Object>> byName = new TreeMap<>();
        for (ReportedTopic topic : topics) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("readQueues", topic.config().readQueues());
            fields.put("writeQueues", topic.config().writeQueues());
            fields.put("permission", topic.config().permission().bits());
            fields.put("systemFlags", topic.config().systemFlags());
            if (topic.mapping() != null) {
                fields.put("mapping", fieldsOf(messageOf(topic.mapping())));
            }
            if (topic.mark() != null) {
                fields.put("orderMark", topic.mark().name());
            }
            if (!unpinned.contains(topic.name())) {
                fields.put("marked", true);
            }
            byName.put(topic.name().value(), fields);
        }
        return byName;
    }

    private static Message messageOf(TopicMapping mapping) {
        ValueWire.TopicMapping.Builder message = ValueWire.TopicMapping.newBuilder()
                .setTopic(mapping.topic().value())
                .setBroker(mapping.broker().value())
                .setTotalQueues(mapping.totalQueues())
                .setEpoch(mapping.epoch())
                .setDirty(mapping.dirty())
                .addAllLogical(mapping.logicalToPhysical().keySet())
                .addAllPhysical(mapping.logicalToPhysical().values());
        Optional.ofNullable(mapping.scope()).ifPresent(message::setScope);
        return message.build();
    }
}
