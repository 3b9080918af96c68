package io.github.raftns.namesrv.state.codec;

import io.github.raftns.namesrv.state.row.FailoverGroup;
import io.github.raftns.namesrv.wire.ValueWire;
import io.github.raftns.rpc.model.BrokerAddress;
import io.github.raftns.rpc.model.BrokerName;
import io.github.raftns.rpc.model.ClusterName;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Converts a {@link FailoverGroup} to and from the message that both its command and its row hold. Stateless. */
public final class FailoverGroupCodec {
    private FailoverGroupCodec() {}

    public static ValueWire.FailoverGroup toWire(FailoverGroup group) {
        ValueWire.FailoverGroup.Builder wire = ValueWire.FailoverGroup.newBuilder()
                .setName(StrictWire.text(group.name().value()))
                .setCluster(StrictWire.text(group.cluster().value()))
                .setRevision(group.revision())
                .setNextId(group.nextId())
                .setMaster(group.roles().master())
                .setMasterEpoch(group.roles().masterEpoch())
                .addAllInSync(group.roles().inSync())
                .setInSyncEpoch(group.roles().inSyncEpoch())
                .setConfirmedOffset(group.roles().confirmedOffset())
                .setHeld(group.status().held())
                .setAdopted(group.status().adopted())
                .setReason(group.status().reason())
                .setSinceMillis(group.status().sinceMillis());
        group.replicas()
                .forEach((id, replica) -> wire.addReplicasBuilder()
                        .setId(id)
                        .setAddress(StrictWire.text(replica.address().value()))
                        .setCheckCode(StrictWire.text(replica.checkCode())));
        return wire.build();
    }

    public static FailoverGroup fromWire(ValueWire.FailoverGroup wire) {
        SortedMap<Long, FailoverGroup.Replica> replicas = new TreeMap<>();
        wire.getReplicasList()
                .forEach(replica -> replicas.put(
                        replica.getId(),
                        new FailoverGroup.Replica(new BrokerAddress(replica.getAddress()), replica.getCheckCode())));
        FailoverGroup group = new FailoverGroup(
                new BrokerName(wire.getName()),
                new ClusterName(wire.getCluster()),
                wire.getRevision(),
                wire.getNextId(),
                replicas,
                new FailoverGroup.Roles(
                        wire.getMaster(),
                        wire.getMasterEpoch(),
                        new TreeSet<>(wire.getInSyncList()),
                        wire.getInSyncEpoch(),
                        wire.getConfirmedOffset()),
                new FailoverGroup.Status(wire.getHeld(), wire.getAdopted(), wire.getReason(), wire.getSinceMillis()));
        if (!toWire(group).equals(wire)) {
            throw new CommandFormatException("FailoverGroup has ids that are repeated or out of order");
        }
        return group;
    }
}
