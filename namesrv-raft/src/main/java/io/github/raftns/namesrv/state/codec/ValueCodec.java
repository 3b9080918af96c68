package io.github.raftns.namesrv.state.codec;

import io.github.raftns.namesrv.wire.ValueWire;
import io.github.raftns.rpc.model.ActingMaster;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.BrokerIdentity;
import io.github.raftns.rpc.model.BrokerKey;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.FilterServers;
import io.github.raftns.rpc.model.Permission;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.TopicConfig;
import io.github.raftns.rpc.model.TopicMapping;
import io.github.raftns.rpc.model.TopicName;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encodes the value types that log entries, forwarded requests and stored rows share as protobuf. Equal values give
 * equal bytes. Stateless; any thread. Reading throws {@link CommandFormatException}, or
 * {@link IllegalArgumentException} from the constructors of the value types.
 */
public final class ValueCodec {
    private ValueCodec() {}

    public static ValueWire.DataVersion toWire(DataVersion version) {
        return ValueWire.DataVersion.newBuilder()
                .setStateVersion(version.stateVersion())
                .setTimestamp(version.timestamp())
                .setCounter(version.counter())
                .build();
    }

    public static DataVersion fromWire(ValueWire.DataVersion wire) {
        return new DataVersion(wire.getStateVersion(), wire.getTimestamp(), wire.getCounter());
    }

    static BrokerKey key(String name, long id) {
        return new BrokerKey(new BrokerName(name), new BrokerId(id));
    }

    static ValueWire.BrokerIdentity toWire(BrokerIdentity broker) {
        return ValueWire.BrokerIdentity.newBuilder()
                .setCluster(StrictWire.text(broker.cluster().value()))
                .setName(StrictWire.text(broker.name().value()))
                .setId(broker.id().value())
                .setAddress(StrictWire.text(broker.address().value()))
                .build();
    }

    static BrokerIdentity fromWire(ValueWire.BrokerIdentity wire) {
        return new BrokerIdentity(
                new ClusterName(wire.getCluster()),
                new BrokerName(wire.getName()),
                new BrokerId(wire.getId()),
                new BrokerAddress(wire.getAddress()));
    }

    /** Encodes filter servers that were reported. If they were not, the caller must omit the field. */
    public static ValueWire.FilterServers toWire(FilterServers servers) {
        ValueWire.FilterServers.Builder wire = ValueWire.FilterServers.newBuilder();
        for (String address : servers.addresses()) {
            wire.addAddresses(StrictWire.text(address));
        }
        return wire.build();
    }

    public static FilterServers fromWire(boolean reported, ValueWire.FilterServers wire) {
        return reported ? FilterServers.of(wire.getAddressesList()) : FilterServers.UNSAID;
    }

    public static ValueWire.ActingMaster toWire(ActingMaster actingMaster) {
        return switch (actingMaster) {
            case UNSAID -> ValueWire.ActingMaster.ACTING_MASTER_NOT_REPORTED;
            case DISABLED -> ValueWire.ActingMaster.ACTING_MASTER_DISABLED;
            case ENABLED -> ValueWire.ActingMaster.ACTING_MASTER_ENABLED;
        };
    }

    public static ActingMaster fromWire(ValueWire.ActingMaster wire) {
        return switch (wire) {
            case ACTING_MASTER_NOT_REPORTED -> ActingMaster.UNSAID;
            case ACTING_MASTER_DISABLED -> ActingMaster.DISABLED;
            case ACTING_MASTER_ENABLED -> ActingMaster.ENABLED;
            case ACTING_MASTER_MISSING, UNRECOGNIZED ->
                throw new CommandFormatException("acting_master has an unknown value");
        };
    }

    /** Writes all but the topic's name. */
    static ValueWire.TopicSettings toWire(TopicConfig config) {
        return ValueWire.TopicSettings.newBuilder()
                .setReadQueues(config.readQueues())
                .setWriteQueues(config.writeQueues())
                .setPermission(config.permission().bits())
                .setSystemFlags(config.systemFlags())
                .build();
    }

    public static ReportedTopic fromWire(TopicName name, ValueWire.TopicSettings wire) {
        return new ReportedTopic(
                new TopicConfig(
                        name,
                        wire.getReadQueues(),
                        wire.getWriteQueues(),
                        Permission.of(wire.getPermission()),
                        wire.getSystemFlags()),
                wire.hasMapping() ? fromWire(wire.getMapping()) : null);
    }

    private static TopicMapping fromWire(ValueWire.TopicMapping wire) {
        if (wire.getLogicalCount() != wire.getPhysicalCount()) {
            throw new CommandFormatException("TopicMapping has " + wire.getLogicalCount() + " logical and "
                    + wire.getPhysicalCount() + " physical queues");
        }
        SortedMap<Integer, Integer> queues = new TreeMap<>();
        for (int i = 0; i < wire.getLogicalCount(); i++) {
            if (i > 0 && wire.getLogical(i) <= wire.getLogical(i - 1)) {
                throw new CommandFormatException("TopicMapping.logical is not ascending");
            }
            queues.put(wire.getLogical(i), wire.getPhysical(i));
        }
        return new TopicMapping(
                new TopicName(wire.getTopic()),
                new BrokerName(wire.getBroker()),
                wire.hasScope() ? wire.getScope() : null,
                wire.getTotalQueues(),
                wire.getEpoch(),
                wire.getDirty(),
                queues);
    }
}
