package io.github.raftns.namesrv.state.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.github.raftns.namesrv.wire.ValueWire;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.Registration;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import io.github.raftns.rpc.model.TopicSet;
import io.github.raftns.rpc.model.TopicTable;
import java.util.ArrayList;
import java.util.List;

/** Encodes a registration as a protobuf value, for log entries and forwarded requests. Stateless; any thread. */
final class RegistrationCodec {
    private RegistrationCodec() {}

    static ValueWire.Registration toWire(Registration registration) {
        ValueWire.Registration.Builder wire = ValueWire.Registration.newBuilder()
                .setBroker(ValueCodec.toWire(registration.broker()))
                .setHeartbeatTimeoutMillis(registration.heartbeatTimeoutMillis())
                .setActingMaster(ValueCodec.toWire(registration.actingMaster()))
                .setVersion(ValueCodec.toWire(registration.table().version()));
        if (registration.haServerAddress() != null) {
            wire.setHaServerAddress(StrictWire.text(registration.haServerAddress()));
        }
        if (registration.zone() != null) {
            wire.setZone(StrictWire.text(registration.zone()));
        }
        for (PackedBucket packed : registration.table().topics().packedBuckets()) {
            wire.addPackedBuckets(UnsafeByteOperations.unsafeWrap(packed.toByteArray()));
        }
        if (registration.table().filterServers().said()) {
            wire.setFilterServers(ValueCodec.toWire(registration.table().filterServers()));
        }
        return wire.build();
    }

    static Registration fromWire(ValueWire.Registration wire) {
        return new Registration(
                ValueCodec.fromWire(wire.getBroker()),
                wire.hasHaServerAddress() ? wire.getHaServerAddress() : null,
                wire.getHeartbeatTimeoutMillis(),
                ValueCodec.fromWire(wire.getActingMaster()),
                wire.hasZone() ? wire.getZone() : null,
                new TopicTable(
                        ValueCodec.fromWire(wire.getVersion()),
                        topics(wire),
                        ValueCodec.fromWire(wire.hasFilterServers(), wire.getFilterServers())));
    }

    private static TopicSet topics(ValueWire.Registration wire) {
        if (wire.getPackedBucketsCount() == 0) {
            return TopicSet.of(formatOneTopics(wire));
        }
        if (wire.getTopicsCount() > 0) {
            throw new CommandFormatException("Registration has both topics and packed_buckets");
        }
        return TopicSet.ofPacked(wire.getPackedBucketsList().stream()
                .map(ByteString::toByteArray)
                .map(PackedBucket::parse)
                .toList());
    }

    private static List<ReportedTopic> formatOneTopics(ValueWire.Registration wire) {
        List<ReportedTopic> topics = new ArrayList<>(wire.getTopicsCount());
        TopicName previous = null;
        for (ValueWire.Topic topic : wire.getTopicsList()) {
            TopicName name = new TopicName(topic.getName());
            if (previous != null && previous.compareTo(name) >= 0) {
                throw new CommandFormatException("Registration.topics are not ascending at " + name);
            }
            topics.add(ValueCodec.fromWire(name, topic.getSettings()));
            previous = name;
        }
        return topics;
    }
}
