package io.github.raftns.namesrv.state.machine;

import com.google.protobuf.ByteString;
import io.github.raftns.namesrv.state.codec.OriginCodec;
import io.github.raftns.namesrv.state.row.Event;
import io.github.raftns.namesrv.state.row.EventKind;
import io.github.raftns.namesrv.state.row.TopicHashes;
import io.github.raftns.namesrv.wire.RowWire;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicName;
import java.util.List;

/** Encodes and decodes the rows of the history of events, by the same rules as {@link RowValues}. Stateless. */
final class EventValues {
    private EventValues() {}

    static byte[] of(EventRows.Range range) {
        return RowWire.EventRangeRow.newBuilder()
                .setOldest(range.oldest())
                .setNewest(range.newest())
                .setBytes(range.bytes())
                .build()
                .toByteArray();
    }

    static EventRows.Range range(byte[] value) {
        return RowValues.read(
                RowKeys.eventRange(),
                value,
                RowWire.EventRangeRow.parser(),
                wire -> new EventRows.Range(wire.getOldest(), wire.getNewest(), wire.getBytes()));
    }

    static byte[] of(Event event) {
        Event.Change change = event.change();
        RowWire.EventRow.Builder wire = RowWire.EventRow.newBuilder()
                .setIndex(event.index().value())
                .setOrigin(OriginCodec.toWire(event.origin()))
                .setKind(change.kind().number())
                .setTopicCount(change.topics().count())
                .setUnnamedTopics(change.topics().unnamed().bytes())
                .addAllNames(change.names());
        change.brokers().forEach(broker -> wire.addBrokers(broker.value()));
        change.topics().named().forEach(topic -> wire.addTopics(topic.value()));
        if (change.replica() != null) {
            wire.setMember(toWire(change.replica()));
        }
        if (change.former() != null) {
            wire.setFormer(toWire(change.former()));
        }
        return wire.build().toByteArray();
    }

    static Event event(long sequence, byte[] value) {
        return RowValues.read(RowKeys.event(sequence), value, RowWire.EventRow.parser(), wire -> {
            Event.Change change = new Event.Change(
                    EventKind.of(wire.getKind()),
                    wire.getBrokersList().stream().map(BrokerName::new).toList(),
                    wire.hasMember() ? fromWire(wire.getMember()) : null,
                    wire.hasFormer() ? fromWire(wire.getFormer()) : null,
                    new Event.Topics(
                            wire.getTopicCount(),
                            wire.getTopicsList().stream().map(TopicName::new).toList(),
                            new TopicHashes(wire.getUnnamedTopics())),
                    wire.getNamesList());
            return new Event(sequence, new LogIndex(wire.getIndex()), OriginCodec.fromWire(wire.getOrigin()), change);
        });
    }

    static byte[] ofDepartedTopics(List<PackedBucket> topics) {
        RowWire.DepartedTopicsRow.Builder wire = RowWire.DepartedTopicsRow.newBuilder();
        topics.forEach(packed -> wire.addPackedBuckets(ByteString.copyFrom(packed.toByteArray())));
        return wire.build().toByteArray();
    }

    static List<TopicName> departedTopics(byte[] key, byte[] value) {
        return RowValues.read(
                key,
                value,
                RowWire.DepartedTopicsRow.parser(),
                wire -> wire.getPackedBucketsList().stream()
                        .flatMap(bytes -> PackedBucket.parse(bytes.toByteArray()).stream())
                        .map(ReportedTopic::name)
                        .toList());
    }

    private static RowWire.EventMember toWire(Event.Replica replica) {
        return RowWire.EventMember.newBuilder()
                .setId(replica.id().value())
                .setAddress(replica.address().value())
                .build();
    }

    private static Event.Replica fromWire(RowWire.EventMember wire) {
        return new Event.Replica(new BrokerId(wire.getId()), new BrokerAddress(wire.getAddress()));
    }
}
