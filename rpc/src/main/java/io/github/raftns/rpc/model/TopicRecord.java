package io.github.raftns.rpc.model;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes and reads one topic of a {@link TopicChunk}, in protobuf's encodings but without tags. These bytes are stored,
 * and docs/reference/log-format.md describes them. Stateless.
 */
final class TopicRecord {
    private TopicRecord() {}

    static void write(ReportedTopic topic, CodedOutputStream out) throws IOException {
        TopicConfig config = topic.config();
        out.writeStringNoTag(config.topic().value());
        out.writeSInt32NoTag(config.readQueues());
        out.writeSInt32NoTag(config.writeQueues());
        out.writeSInt32NoTag(config.permission().bits());
        out.writeSInt32NoTag(config.systemFlags());
        out.writeBoolNoTag(topic.mapping() != null);
        if (topic.mapping() != null) {
            write(topic.mapping(), out);
        }
    }

    private static void write(TopicMapping mapping, CodedOutputStream out) throws IOException {
        out.writeStringNoTag(mapping.topic().value());
        out.writeStringNoTag(mapping.broker().value());
        out.writeBoolNoTag(mapping.scope() != null);
        if (mapping.scope() != null) {
            out.writeStringNoTag(mapping.scope());
        }
        out.writeSInt32NoTag(mapping.totalQueues());
        out.writeSInt64NoTag(mapping.epoch());
        out.writeBoolNoTag(mapping.dirty());
        out.writeUInt32NoTag(mapping.logicalToPhysical().size());
        for (Map.Entry<Integer, Integer> queue : mapping.logicalToPhysical().entrySet()) {
            out.writeSInt32NoTag(queue.getKey());
            out.writeSInt32NoTag(queue.getValue());
        }
    }

    /** @throws IllegalArgumentException when the record holds a value that is not valid */
    static ReportedTopic read(CodedInputStream in) throws IOException {
        TopicConfig config = new TopicConfig(
                new TopicName(in.readStringRequireUtf8()),
                in.readSInt32(),
                in.readSInt32(),
                Permission.of(in.readSInt32()),
                in.readSInt32());
        return new ReportedTopic(config, in.readBool() ? readMapping(in) : null);
    }

    private static TopicMapping readMapping(CodedInputStream in) throws IOException {
        return new TopicMapping(
                new TopicName(in.readStringRequireUtf8()),
                new BrokerName(in.readStringRequireUtf8()),
                in.readBool() ? in.readStringRequireUtf8() : null,
                in.readSInt32(),
                in.readSInt64(),
                in.readBool(),
                readQueues(in));
    }

    private static SortedMap<Integer, Integer> readQueues(CodedInputStream in) throws IOException {
        SortedMap<Integer, Integer> queues = new TreeMap<>();
        for (long left = Integer.toUnsignedLong(in.readUInt32()); left > 0; left--) {
            int logical = in.readSInt32();
            if (!queues.isEmpty() && logical <= queues.lastKey()) {
                throw new IllegalArgumentException("the logical queues of a mapping are not ascending");
            }
            queues.put(logical, in.readSInt32());
        }
        return queues;
    }
}
