package io.github.raftns.rpc.codec;

import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.message.OutgoingRequest;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.message.ResponseCode;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Encodes the replies and the role notice of RocketMQ's controller protocol. Stateless. */
public final class ControllerReplies {
    private ControllerReplies() {}

    public static Response encode(FailoverRequest request, FailoverReply reply) {
        if (reply.getCode() != ResponseCode.SUCCESS && reply.getCode() != ControllerCode.MASTER_STILL_EXIST) {
            return Response.error(reply.getCode(), reply.getRemark());
        }
        if (request.getKind() == FailoverRequest.Kind.LIST) {
            return Response.ok(ReplicasInfoBody.encode(reply.getGroupsList()));
        }
        FailoverStatus group = reply.getGroups(0);
        SortedMap<String, String> fields = new TreeMap<>();
        if (!request.getCluster().isEmpty()) {
            fields.put("clusterName", request.getCluster());
            fields.put("brokerName", request.getBroker());
        }
        EncodedBody body = EncodedBody.EMPTY;
        switch (request.getKind()) {
            case NEXT_ID -> fields.put("nextBrokerId", Long.toString(group.getNextId()));
            case READ -> {
                fields.putAll(master(group));
                body = setWithEpoch(group);
            }
            case REGISTER -> {
                if (group.getMasterId() != 0) {
                    fields.putAll(roles(group));
                }
                body = setWithEpoch(group);
            }
            case ASK_FOR_ELECTION, DESIGNATE -> {
                fields.putAll(roles(group));
                // Stock adds brokerMemberGroup, which no broker needs and on whose keys its own mqadmin fails.
                body = EncodedBody.utf8("{" + set(group) + "}");
            }
            case CHANGE_SET -> {
                fields.put("newSyncStateSetEpoch", Integer.toString(group.getSyncStateSetEpoch()));
                body = setWithEpoch(group);
            }
            default -> {}
        }
        return new Response(reply.getCode(), reply.getRemark().isEmpty() ? null : reply.getRemark(), fields, body);
    }

    /** Answers {@code GET_METADATA_INFO} (code 1005). The node names itself as leader if available, or no leader. */
    public static Response leader(String nodeId, HostPort address, boolean available) {
        SortedMap<String, String> fields = new TreeMap<>();
        fields.put("group", "raftns");
        fields.put("isLeader", Boolean.toString(available));
        fields.put("peers", nodeId + ":" + address + ";");
        if (available) {
            fields.put("controllerLeaderId", nodeId);
            fields.put("controllerLeaderAddress", address.toString());
        }
        return Response.ok(fields, EncodedBody.EMPTY);
    }

    public static OutgoingRequest roleNotice(FailoverStatus group) {
        return OutgoingRequest.of(ControllerCode.NOTIFY_BROKER_ROLE_CHANGED, roles(group), setWithEpoch(group));
    }

    private static SortedMap<String, String> master(FailoverStatus group) {
        SortedMap<String, String> fields = new TreeMap<>();
        fields.put("masterEpoch", Integer.toString(group.getMasterEpoch()));
        if (group.getMasterId() != 0) {
            fields.put("masterBrokerId", Long.toString(group.getMasterId()));
            fields.put("masterAddress", group.getMasterAddress());
        }
        return fields;
    }

    private static SortedMap<String, String> roles(FailoverStatus group) {
        SortedMap<String, String> fields = master(group);
        fields.put("syncStateSetEpoch", Integer.toString(group.getSyncStateSetEpoch()));
        return fields;
    }

    private static EncodedBody setWithEpoch(FailoverStatus group) {
        return EncodedBody.utf8("{" + set(group) + ",\"syncStateSetEpoch\":" + group.getSyncStateSetEpoch() + "}");
    }

    private static String set(FailoverStatus group) {
        return group.getReplicasList().stream()
                .filter(FailoverStatus.Replica::getInSync)
                .map(replica -> Long.toString(replica.getId()))
                .collect(Collectors.joining(",", "\"syncStateSet\":[", "]"));
    }
}
