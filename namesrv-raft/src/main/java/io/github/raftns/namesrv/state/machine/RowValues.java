package io.github.raftns.namesrv.state.machine;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.github.raftns.namesrv.state.cluster.Membership;
import io.github.raftns.namesrv.state.codec.CommandFormatException;
import io.github.raftns.namesrv.state.codec.FailoverGroupCodec;
import io.github.raftns.namesrv.state.codec.MembershipCodec;
import io.github.raftns.namesrv.state.codec.StrictWire;
import io.github.raftns.namesrv.state.codec.ValueCodec;
import io.github.raftns.namesrv.state.row.AppliedPoint;
import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.state.row.FenceCause;
import io.github.raftns.namesrv.state.row.GroupRecord;
import io.github.raftns.namesrv.state.row.ReplicaRecord;
import io.github.raftns.namesrv.state.row.RouteChange;
import io.github.raftns.namesrv.state.row.StateDigest;
import io.github.raftns.namesrv.state.row.Tombstone;
import io.github.raftns.namesrv.wire.RowWire;
import io.github.raftns.namesrv.wire.ValueWire;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerId;
import io.github.raftns.rpc.model.ClusterName;
import io.github.raftns.rpc.model.DataVersion;
import io.github.raftns.rpc.model.Epoch;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.LogIndex;
import io.github.raftns.rpc.model.PackedBucket;
import io.github.raftns.rpc.model.ReportedTopic;
import io.github.raftns.rpc.model.Term;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Encodes and decodes the values of the state's rows. Equal rows have equal bytes, because both the digest and the
 * check whether a row changes compare bytes. Reading throws {@link StateFault} that names the row.
 */
final class RowValues {
    /** The format version of all rows; it is stored in the row of the applied index. */
    static final int FORMAT = 1;

    private RowValues() {}

    static byte[] of(AppliedPoint point) {
        return RowWire.AppliedRow.newBuilder()
                .setFormat(FORMAT)
                .setIndex(point.index().value())
                .setTerm(point.term().number())
                .setDigestHigh(point.digest().high())
                .setDigestLow(point.digest().low())
                .build()
                .toByteArray();
    }

    static AppliedPoint applied(byte[] value) {
        return read(
                RowKeys.applied(),
                value,
                RowWire.AppliedRow.parser(),
                wire -> new AppliedPoint(
                        new LogIndex(wire.getIndex()),
                        new Term(wire.getTerm()),
                        new StateDigest(wire.getDigestHigh(), wire.getDigestLow())));
    }

    static byte[] of(GroupRecord group) {
        RowWire.GroupRow.Builder wire = RowWire.GroupRow.newBuilder()
                .setCluster(StrictWire.text(group.cluster().value()))
                .setRevision(group.revision().value());
        if (group.mask() != null) {
            wire.setMask(toWire(group.mask()));
        }
        if (group.masterUnregistered()) {
            wire.setMasterUnregistered(true);
        }
        if (group.hasFormerTopics()) {
            wire.setFormerTopics(true);
        }
        if (group.followsMaster()) {
            wire.setFollowsMaster(true);
        }
        return wire.build().toByteArray();
    }

    static GroupRecord group(byte[] key, byte[] value) {
        return read(
                key,
                value,
                RowWire.GroupRow.parser(),
                wire -> new GroupRecord(
                        RowKeys.groupName(key),
                        new ClusterName(wire.getCluster()),
                        new LogIndex(wire.getRevision()),
                        wire.hasMask() ? mask(wire.getMask()) : null,
                        StrictWire.flag(
                                wire.hasMasterUnregistered(),
                                wire.getMasterUnregistered(),
                                "GroupRow.master_unregistered"),
                        StrictWire.flag(wire.hasFormerTopics(), wire.getFormerTopics(), "GroupRow.former_topics"),
                        StrictWire.flag(wire.hasFollowsMaster(), wire.getFollowsMaster(), "GroupRow.follows_master")));
    }

    private static RowWire.MaskValue toWire(GroupRecord.Mask mask) {
        RowWire.MaskValue.Builder wire =
                RowWire.MaskValue.newBuilder().setSince(mask.since().value()).setSinceMillis(mask.sinceMillis());
        if (mask.drained()) {
            wire.setDrained(true);
        }
        return wire.build();
    }

    private static GroupRecord.Mask mask(RowWire.MaskValue wire) {
        return new GroupRecord.Mask(
                new LogIndex(wire.getSince()),
                wire.getSinceMillis(),
                StrictWire.flag(wire.hasDrained(), wire.getDrained(), "MaskValue.drained"));
    }

    static byte[] of(ReplicaRecord replica) {
        RowWire.MemberRow.Builder wire = RowWire.MemberRow.newBuilder()
                .setCluster(StrictWire.text(replica.cluster().value()))
                .setAddress(StrictWire.text(replica.address().value()))
                .setEpoch(replica.epoch().index())
                .setVersion(ValueCodec.toWire(replica.dataVersion()))
                .setHeartbeatTimeoutMillis(replica.heartbeatTimeoutMillis())
                .setActingMaster(ValueCodec.toWire(replica.actingMaster()))
                .setRegisteredAtMillis(replica.registeredAtMillis());
        if (replica.haServerAddress() != null) {
            wire.setHaServerAddress(StrictWire.text(replica.haServerAddress()));
        }
        if (replica.zone() != null) {
            wire.setZone(StrictWire.text(replica.zone()));
        }
        if (replica.filterServers().said()) {
            wire.setFilterServers(ValueCodec.toWire(replica.filterServers()));
        }
        if (replica.fence() != null) {
            wire.setFence(RowWire.FenceValue.newBuilder()
                    .setSince(replica.fence().since().value())
                    .setSinceMillis(replica.fence().sinceMillis())
                    .setCause(replica.fence().cause().number()));
        }
        return wire.build().toByteArray();
    }

    static ReplicaRecord replica(byte[] key, byte[] value) {
        return read(
                key,
                value,
                RowWire.MemberRow.parser(),
                wire -> new ReplicaRecord(
                        RowKeys.replicaKey(key),
                        new ClusterName(wire.getCluster()),
                        new BrokerAddress(wire.getAddress()),
                        new Epoch(wire.getEpoch()),
                        ValueCodec.fromWire(wire.getVersion()),
                        wire.hasHaServerAddress() ? wire.getHaServerAddress() : null,
                        wire.getHeartbeatTimeoutMillis(),
                        ValueCodec.fromWire(wire.getActingMaster()),
                        wire.hasZone() ? wire.getZone() : null,
                        ValueCodec.fromWire(wire.hasFilterServers(), wire.getFilterServers()),
                        wire.getRegisteredAtMillis(),
                        wire.hasFence() ? fence(wire.getFence()) : null));
    }

    private static ReplicaRecord.Fence fence(RowWire.FenceValue wire) {
        return new ReplicaRecord.Fence(
                new LogIndex(wire.getSince()), wire.getSinceMillis(), FenceCause.of(wire.getCause()));
    }

    /** Returns null for an empty packed bucket, which has no row. */
    static byte[] of(PackedBucket packed) {
        return packed.isEmpty() ? null : packed.toByteArray();
    }

    static PackedBucket topics(byte[] key, byte[] value) {
        int bucket = RowKeys.brokerBucket(key).bucket();
        try {
            PackedBucket packed = PackedBucket.parse(value);
            if (packed.bucket() != bucket) {
                throw new IllegalArgumentException("its topics are of bucket " + packed.bucket());
            }
            return packed;
        } catch (IllegalArgumentException unreadable) {
            throw unreadable(key, unreadable);
        }
    }

    static ReportedTopic formatOneTopic(byte[] key, byte[] value) {
        return read(
                key,
                value,
                ValueWire.TopicSettings.parser(),
                wire -> ValueCodec.fromWire(RowKeys.brokerTopic(key).topic(), wire));
    }

    static byte[] of(Tombstone tombstone) {
        RowWire.TombstoneRow.Builder wire =
                RowWire.TombstoneRow.newBuilder().setSince(tombstone.since().value());
        for (Map.Entry<BrokerId, DataVersion> judged : tombstone.versions().entrySet()) {
            wire.addVersions(RowWire.MemberVersion.newBuilder()
                    .setId(judged.getKey().value())
                    .setVersion(ValueCodec.toWire(judged.getValue())));
        }
        return wire.build().toByteArray();
    }

    static Tombstone tombstone(byte[] key, byte[] value) {
        return read(key, value, RowWire.TombstoneRow.parser(), wire -> {
            RowKeys.BrokerTopic what = RowKeys.brokerTopic(key);
            return new Tombstone(what.broker(), what.topic(), new LogIndex(wire.getSince()), judged(wire));
        });
    }

    /** Returns an empty value, since a namespace's row only records that the namespace exists. */
    static byte[] of(KvNamespace namespace) {
        return RowWire.NamespaceRow.getDefaultInstance().toByteArray();
    }

    static KvNamespace namespace(byte[] key, byte[] value) {
        return read(key, value, RowWire.NamespaceRow.parser(), wire -> RowKeys.namespace(key));
    }

    static byte[] of(KvValue value) {
        return RowWire.KvRow.newBuilder()
                .setValue(StrictWire.text(value.text()))
                .build()
                .toByteArray();
    }

    static KvValue kv(byte[] key, byte[] value) {
        return read(key, value, RowWire.KvRow.parser(), wire -> new KvValue(wire.getValue()));
    }

    static byte[] ofSetting(boolean on) {
        return RowWire.SettingRow.newBuilder().setOn(on).build().toByteArray();
    }

    static byte[] of(Membership membership) {
        return MembershipCodec.toWire(membership).toByteArray();
    }

    static Membership membership(byte[] key, byte[] value) {
        return read(key, value, ValueWire.Membership.parser(), MembershipCodec::fromWire);
    }

    static FailoverGroup failoverGroup(byte[] key, byte[] value) {
        return read(key, value, ValueWire.FailoverGroup.parser(), FailoverGroupCodec::fromWire);
    }

    static byte[] ofFailoverGroup(FailoverGroup group) {
        return FailoverGroupCodec.toWire(group).toByteArray();
    }

    static RouteChange.SettingPut setting(byte[] key, byte[] value) {
        return read(
                key,
                value,
                RowWire.SettingRow.parser(),
                wire -> new RouteChange.SettingPut(RowKeys.setting(key), wire.getOn()));
    }

    private static SortedMap<BrokerId, DataVersion> judged(RowWire.TombstoneRow wire) {
        TreeMap<BrokerId, DataVersion> judged = new TreeMap<>();
        for (RowWire.MemberVersion replica : wire.getVersionsList()) {
            BrokerId id = new BrokerId(replica.getId());
            if (!judged.isEmpty() && judged.lastKey().compareTo(id) >= 0) {
                throw new CommandFormatException("TombstoneRow.versions is not ascending");
            }
            judged.put(id, ValueCodec.fromWire(replica.getVersion()));
        }
        return judged;
    }

    static <M extends Message, R> R read(byte[] key, byte[] value, Parser<M> parser, Function<M, R> reading) {
        try {
            return reading.apply(StrictWire.parse(parser, ByteBuffer.wrap(value), "row"));
        } catch (CommandFormatException | IllegalArgumentException unreadable) {
            throw unreadable(key, unreadable);
        }
    }

    private static StateFault unreadable(byte[] key, RuntimeException cause) {
        return new StateFault("row " + RowKeys.text(key) + " is not readable: " + cause.getMessage(), cause);
    }
}
