package io.github.raftns.namesrv.simulation.pairs;

import io.github.raftns.rpc.message.ControllerCode;
import io.github.raftns.rpc.message.IncomingRequest;
import io.github.raftns.rpc.message.RequestCode;
import io.github.raftns.rpc.message.Response;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.wire.FailoverHeartbeat;
import io.github.raftns.rpc.wire.FailoverReply;
import io.github.raftns.rpc.wire.FailoverRequest;
import io.github.raftns.rpc.wire.FailoverStatus;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Writes a broker's requests in the fields of RocketMQ's controller protocol, and reads the replies. */
final class ControllerProtocol {
    static final IncomingRequest FIND_LEADER =
            new IncomingRequest(ControllerCode.GET_METADATA_INFO, new TreeMap<>(), EncodedBody.EMPTY);

    private static final Pattern SET =
            Pattern.compile("\"syncStateSet\":\\[([\\d,]+)](?:,\"syncStateSetEpoch\":(\\d+))?");

    private ControllerProtocol() {}

    static boolean namesLeader(Response reply) {
        return reply.extFields().containsKey("controllerLeaderAddress");
    }

    static IncomingRequest encode(FailoverHeartbeat heartbeat) {
        SortedMap<String, String> fields = names(heartbeat.getCluster(), heartbeat.getBroker(), heartbeat.getId());
        fields.put("brokerAddr", heartbeat.getAddress());
        fields.put("epoch", Integer.toString(heartbeat.getEpoch()));
        fields.put("maxOffset", Long.toString(heartbeat.getMaxOffset()));
        fields.put("confirmOffset", Long.toString(heartbeat.getConfirmOffset()));
        fields.put("heartbeatTimeoutMills", Long.toString(heartbeat.getTimeoutMillis()));
        return new IncomingRequest(RequestCode.HEARTBEAT, fields, EncodedBody.EMPTY);
    }

    static IncomingRequest encode(FailoverRequest request) {
        SortedMap<String, String> fields = names(request.getCluster(), request.getBroker(), request.getId());
        EncodedBody body = EncodedBody.EMPTY;
        int code = switch (request.getKind()) {
            case NEXT_ID -> ControllerCode.GET_NEXT_BROKER_ID;
            case READ -> ControllerCode.GET_REPLICA_INFO;
            case ASK_FOR_ELECTION -> ControllerCode.ELECT_MASTER;
            case CLAIM_ID -> {
                fields.put("appliedBrokerId", fields.remove("brokerId"));
                fields.put("registerCheckCode", request.getCheckCode());
                yield ControllerCode.APPLY_BROKER_ID;
            }
            case REGISTER -> {
                fields.put("brokerAddress", request.getAddress());
                yield ControllerCode.REGISTER_BROKER;
            }
            case CHANGE_SET -> {
                fields.put("masterBrokerId", fields.remove("brokerId"));
                fields.put("masterEpoch", Integer.toString(request.getMasterEpoch()));
                body = EncodedBody.utf8("{\"syncStateSet\":" + request.getIdsList() + ",\"syncStateSetEpoch\":"
                        + request.getSyncStateSetEpoch() + "}");
                yield ControllerCode.ALTER_SYNC_STATE_SET;
            }
            default -> throw new AssertionError("no broker sends " + request.getKind());
        };
        return new IncomingRequest(code, fields, body);
    }

    /** The reply to a change of the SyncStateSet has no master epoch, so that is taken from the request. */
    static FailoverReply decode(FailoverRequest request, Response response) {
        FailoverReply.Builder reply = FailoverReply.newBuilder().setCode(response.code());
        Map<String, String> fields = response.extFields();
        if (fields == null) {
            return reply.build();
        }
        FailoverStatus.Builder group = FailoverStatus.newBuilder()
                .setNextId(number(fields.get("nextBrokerId"), 0))
                .setMasterId(number(fields.get("masterBrokerId"), 0))
                .setMasterEpoch(number(fields.get("masterEpoch"), request.getMasterEpoch()));
        Matcher set = SET.matcher(response.body().toString());
        if (set.find()) {
            group.setSyncStateSetEpoch(number(fields.getOrDefault("syncStateSetEpoch", set.group(2)), 0));
            Stream.of(set.group(1).split(","))
                    .forEach(id ->
                            group.addReplicasBuilder().setId(Long.parseLong(id)).setInSync(true));
        }
        return reply.addGroups(group).build();
    }

    private static SortedMap<String, String> names(String cluster, String broker, long id) {
        return new TreeMap<>(Map.of("clusterName", cluster, "brokerName", broker, "brokerId", Long.toString(id)));
    }

    private static int number(String text, int otherwise) {
        return text == null ? otherwise : Integer.parseInt(text);
    }
}
